package io.quorumwatch.incident.summary;

import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.IncidentFact.Kind;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.state.Serving;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The clauses that state an incident's {@link IncidentFact}s. A clause is empty if there is no such fact.
 *
 * @param leader the system's term for its leader
 */
record FactText(Incident incident, String leader) {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** A time of day is ambiguous after this long. */
    private static final Duration RECENT = Duration.ofHours(12);

    private static final Set<Kind> OF_NODES = EnumSet.of(Kind.NODE_NOT_READY, Kind.NODE_DELETED);
    private static final Set<Kind> OF_ABSENCE =
            EnumSet.of(Kind.REFUSING, Kind.SILENT, Kind.SCRAPE_FAILING, Kind.POD_NOT_RUNNING);

    boolean has(Kind kind) {
        return facts(Set.of(kind)).findAny().isPresent();
    }

    /** The members that {@link #nodes}, {@link #absences} and {@link #links} are about. */
    Set<String> members() {
        return Stream.of(OF_NODES, OF_ABSENCE, Set.of(Kind.LINK_DOWN))
                .flatMap(this::facts)
                .flatMap(fact -> fact.members().stream())
                .collect(Collectors.toSet());
    }

    Stream<String> nodes() {
        return facts(OF_NODES)
                .map(fact -> "the Kubernetes node " + fact.detail() + " of " + Prose.list(fact.members())
                        + (fact.kind() == Kind.NODE_DELETED ? " was deleted" : " is not ready"));
    }

    /** One clause for each group of members that do not respond, without the excepted ones. */
    Stream<String> absences(Set<String> except) {
        return facts(OF_ABSENCE)
                .map(fact -> new IncidentFact(
                        fact.kind(),
                        fact.members().stream()
                                .filter(member -> !except.contains(member))
                                .toList(),
                        fact.peers(),
                        fact.since(),
                        fact.detail()))
                .filter(fact -> !fact.members().isEmpty())
                .map(this::absence);
    }

    private String absence(IncidentFact fact) {
        String names = Prose.list(fact.members());
        boolean one = fact.members().size() == 1;
        boolean lost = holdsForAll(Kind.LOST_BY_PEERS, fact);
        String have = one ? " has " : " have ";
        String observed = switch (fact.kind()) {
            case REFUSING -> names + have + "refused the agent's connections" + since(fact);
            case SILENT ->
                lost
                        ? names + have + "not responded" + since(fact)
                        : "the agent cannot see " + names + " (no response" + since(fact) + ")";
            case POD_NOT_RUNNING ->
                (one ? "the pod of " + names + " is" : "the pods of " + names + " are") + " not running"
                        + quoted(fact.detail());
            default -> "the agent cannot scrape " + names + quoted(fact.detail());
        };
        if (holdsForAll(Kind.RUNNING, fact)) {
            return observed + (one ? ", although it is running" : ", although they are running");
        }
        return lost && fact.kind() != Kind.POD_NOT_RUNNING
                ? observed + (one ? ", and its peers have lost it too" : ", and their peers have lost them too")
                : observed;
    }

    Stream<String> links(Set<String> except) {
        return facts(Set.of(Kind.LINK_DOWN))
                .filter(fact -> !except.containsAll(fact.members()))
                .map(fact ->
                        Prose.list(fact.members()) + " has had no working connection to " + Prose.list(fact.peers())
                                + since(fact) + (isCutOff(fact) ? ", and does not serve its clients" : ""));
    }

    boolean lacksLinks(@Nullable String member) {
        return member != null
                && facts(Set.of(Kind.LINK_DOWN)).anyMatch(fact -> fact.members().contains(member));
    }

    /** In an outage no member serves, so it is not worth saying. */
    private boolean isCutOff(IncidentFact fact) {
        Impact impact = incident.impact();
        return impact != null
                && impact.service() != Impact.Service.NOT_SERVING
                && fact.members().stream()
                        .allMatch(member -> Serving.Reason.CUT_OFF
                                .word()
                                .equals(impact.members().get(member)));
    }

    /** The first error that a member gives. */
    String error() {
        return facts(Set.of(Kind.ERROR))
                .findFirst()
                .map(fact -> Prose.list(fact.members()) + (fact.members().size() == 1 ? " reports" : " report") + " \""
                        + fact.detail() + "\"")
                .orElse("");
    }

    /** What is unusual about the leadership. */
    String leadership() {
        for (IncidentFact fact : incident.facts()) {
            String names = Prose.list(fact.members());
            if (fact.kind() == Kind.NO_LEADER) {
                return "there has been no " + leader + since(fact);
            } else if (fact.kind() == Kind.COMMITTING) {
                return names + " leads and commits, so a majority is running";
            } else if (fact.kind() == Kind.LEADING && fact.members().size() > 1) {
                return rivals(fact);
            }
        }
        return "";
    }

    private String rivals(IncidentFact fact) {
        if (fact.peers().isEmpty()) {
            return Prose.list(fact.members()) + " each claim to be the " + leader;
        }
        List<String> newer = fact.members().stream()
                .filter(member -> !fact.peers().contains(member))
                .toList();
        return Prose.list(newer) + " became the " + leader + at(fact) + ", while the former one, "
                + Prose.list(fact.peers()) + ", still claims to lead";
    }

    /** Names the sole leader, unless {@link #failovers} does. */
    String soleLeader() {
        return facts(Set.of(Kind.LEADING))
                .filter(fact -> fact.members().size() == 1 && !has(Kind.LEADER_CHANGED))
                .findFirst()
                .map(fact -> fact.members().get(0) + " is the " + leader)
                .orElse("");
    }

    String failovers() {
        List<IncidentFact> changes = facts(Set.of(Kind.LEADER_CHANGED)).toList();
        if (changes.isEmpty()) {
            return "";
        }
        IncidentFact last = changes.get(changes.size() - 1);
        return "the " + leader + " changed " + (changes.size() == 1 ? "" : "several times, last ") + "from "
                + Prose.list(last.members()) + " to " + Prose.list(last.peers()) + at(last);
    }

    String restarts() {
        List<IncidentFact> restarts = facts(Set.of(Kind.RESTARTED)).toList();
        if (restarts.isEmpty()) {
            return "";
        }
        List<String> members = restarts.stream()
                .flatMap(fact -> fact.members().stream())
                .distinct()
                .sorted()
                .toList();
        String which = restarts.size() == 1 ? "" : members.size() == 1 ? " several times, last" : ", the last";
        return Prose.list(members) + " restarted" + which + at(restarts.get(restarts.size() - 1));
    }

    private boolean holdsForAll(Kind kind, IncidentFact other) {
        return facts(Set.of(kind))
                .flatMap(fact -> fact.members().stream())
                .collect(Collectors.toSet())
                .containsAll(other.members());
    }

    private Stream<IncidentFact> facts(Set<Kind> kinds) {
        return incident.facts().stream().filter(fact -> kinds.contains(fact.kind()));
    }

    private String since(IncidentFact fact) {
        return fact.since() == null ? "" : " since " + time(fact.since());
    }

    private String at(IncidentFact fact) {
        return fact.since() == null ? "" : " at " + time(fact.since());
    }

    String time(Instant time) {
        return (time.isAfter(incident.at().minus(RECENT)) ? TIME : DATE).format(time);
    }

    private static String quoted(@Nullable String text) {
        return text == null ? "" : " (\"" + text + "\")";
    }
}
