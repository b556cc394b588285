package io.quorumwatch.incident.summary;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.IncidentFact.Kind;
import io.quorumwatch.bus.Prose;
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

    boolean has(Kind kind) {
        return facts(Set.of(kind)).findAny().isPresent();
    }

    /** The members with a fact of this kind, sorted. */
    List<String> members(Kind kind) {
        return facts(Set.of(kind))
                .flatMap(fact -> fact.members().stream())
                .sorted()
                .toList();
    }

    Stream<Clause> nodes() {
        return facts(OF_NODES)
                .map(fact -> new Clause(
                        "the Kubernetes node " + fact.detail() + " of " + Prose.list(fact.members())
                                + (fact.kind() == Kind.NODE_DELETED ? " was deleted" : " is not ready"),
                        fact.members()));
    }

    String addressChange() {
        return facts(Set.of(Kind.ADDRESS_CHANGED))
                .findFirst()
                .map(fact -> Prose.list(fact.members()) + "'s Raft address changed to " + fact.detail())
                .orElse("");
    }

    /** A sentence on how the faults ended. Further sentences, which a fault that recurs would repeat, follow once. */
    String outcome() {
        List<List<String>> endings = facts(Set.of(Kind.ENDED))
                .map(fact -> List.of(String.valueOf(fact.detail()).split("\\. ", 2)))
                .toList();
        return endings.isEmpty()
                ? ""
                : endings.stream()
                                .map(sentences -> sentences.get(0))
                                .distinct()
                                .collect(Collectors.joining("; ", "Outcome: ", "."))
                        + endings.stream()
                                .flatMap(sentences -> sentences.stream().skip(1))
                                .distinct()
                                .map(rest -> " " + rest + ".")
                                .collect(Collectors.joining());
    }

    /** The error in the log of the first member that has exited with one. */
    String fatalError() {
        return facts(Set.of(Kind.FATAL_ERROR))
                .findFirst()
                .map(fact -> "the " + (fact.members().size() == 1 ? "log of " : "logs of ") + Prose.list(fact.members())
                        + (fact.members().size() == 1 ? " has" : " have") + " the error \"" + fact.detail() + "\"")
                .orElse("");
    }

    /** Why the first certificate is rejected. */
    String certificateError() {
        return errorFor(Set.of(Kind.CERTIFICATE_REJECTED));
    }

    /** Why the first scrape or pod fails. */
    String failure() {
        return errorFor(Set.of(Kind.SCRAPE_FAILING, Kind.POD_NOT_RUNNING));
    }

    private String errorFor(Set<Kind> kinds) {
        return facts(kinds)
                .filter(fact -> fact.detail() != null)
                .findFirst()
                .map(fact -> "the error for " + Prose.list(fact.members()) + " is \"" + fact.detail() + "\"")
                .orElse("");
    }

    String outageStart() {
        return facts(Set.of(Kind.OUTAGE))
                .flatMap(fact -> Stream.ofNullable(fact.since())
                        .map(since -> time(since) + (fact.detail() == null ? "" : " " + fact.detail())))
                .findFirst()
                .orElse("");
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
                return "there is no " + leader;
            } else if (fact.kind() == Kind.COMMITTING) {
                return names + " leads and commits, so a majority is running";
            } else if (fact.kind() == Kind.LEADING && fact.members().size() > 1) {
                return rivals(fact);
            }
        }
        return "";
    }

    /** The later leader can be the stray one, so none is called the new one. */
    private String rivals(IncidentFact fact) {
        if (fact.detail() != null) {
            return fact.detail() + ", but the agent cannot tell which side is the cluster";
        }
        return Prose.list(fact.members()) + " each claim to be the " + leader;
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
        return Prose.list(members) + " restarted"
                + (restarts.size() == 1 ? at(restarts.get(0)) : members.size() == 1 ? " several times" : "");
    }

    Stream<IncidentFact> facts(Set<Kind> kinds) {
        return incident.facts().stream().filter(fact -> kinds.contains(fact.kind()) && !isOfPreviousIncident(fact));
    }

    private boolean isOfPreviousIncident(IncidentFact fact) {
        Instant since = fact.since();
        return since != null
                && (fact.kind() == Kind.RESTARTED || fact.kind() == Kind.LEADER_CHANGED)
                && facts(Set.of(Kind.PREVIOUS_RESOLUTION))
                        .flatMap(resolution -> Stream.ofNullable(resolution.since()))
                        .anyMatch(since::isBefore);
    }

    /** A change can be much older than the scrape that shows it. */
    private String at(IncidentFact fact) {
        return fact.since() == null ? "" : " (seen at " + time(fact.since()) + ")";
    }

    String time(Instant time) {
        return (time.isAfter(incident.at().minus(RECENT)) ? TIME : DATE).format(time);
    }
}
