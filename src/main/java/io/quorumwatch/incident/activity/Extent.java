package io.quorumwatch.incident.activity;

import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.catalogue.Condition;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Everything that is wrong in one state of an incident, as a set of keys. A later state with a further key is worse. */
public final class Extent {

    /** These begin to page one after another in the same outage. */
    private static final Set<String> OF_ANY_OUTAGE = Stream.of(
                    Condition.LEADER_ABSENT,
                    Condition.QUORUM_LOST,
                    Condition.NO_SERVING_MEMBER,
                    Condition.MEMBER_NOT_SERVING,
                    Condition.CLUSTER_NOT_READY)
            .map(Condition::key)
            .collect(Collectors.toUnmodifiableSet());

    private static final String DOWN = Impact.Service.NOT_SERVING.word();

    private Extent() {}

    /** The keys, which are stored and shared. */
    static Set<String> of(Incident incident) {
        return parts(incident, Set.of()).keySet();
    }

    /** A short form for a client, which passes it back to say what its user saw. */
    public static String fingerprint(Incident incident) {
        return Stream.concat(of(incident).stream(), Stream.of(outagesKey(incident)))
                .map(Extent::hash)
                .collect(Collectors.joining("."));
    }

    /** Whether the incident is worse than the state with this {@link #fingerprint}. */
    public static boolean hasGrown(String fingerprint, Incident current) {
        List<String> hashes = List.of(fingerprint.split("\\.", -1));
        Predicate<String> seen = key -> hashes.contains(hash(key));
        return !seen.test(outagesKey(current)) || growth(seen, current).isPresent();
    }

    /** A sentence about the most serious part of the incident whose key is new; empty if none is. */
    static Optional<String> growth(Predicate<String> known, Incident current) {
        return parts(current, known.test(DOWN) ? OF_ANY_OUTAGE : Set.of()).entrySet().stream()
                .filter(part -> !known.test(part.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    static int outagesOf(Incident incident) {
        return Objects.requireNonNullElse(incident.durations(), Durations.ZERO).outages();
    }

    private static String outagesKey(Incident incident) {
        return outagesOf(incident) + " outages";
    }

    private static String hash(String key) {
        return Integer.toUnsignedString(key.hashCode(), Character.MAX_RADIX);
    }

    /**
     * Each key with the sentence that reports it as new, the most serious first. An unknown impact is left out, because every restart of the
     * agent has one. If it lasts, it becomes an outage.
     */
    private static Map<String, String> parts(Incident incident, Set<String> ignoredConditions) {
        Map<String, String> parts = new LinkedHashMap<>();
        Impact impact = incident.impact();
        Impact.Service service = impact == null ? Impact.Service.UNKNOWN : impact.service();
        if (service == Impact.Service.NOT_SERVING) {
            parts.put(service.word(), "The cluster went down.");
        } else if (service == Impact.Service.DATA_AT_RISK) {
            parts.put(service.word(), "The cluster may serve wrong data.");
        }
        for (Severity severity : EnumSet.range(Severity.INFO, incident.severity())) {
            parts.put(
                    severity.word(),
                    "The severity rose to " + incident.severity().word() + ".");
        }
        Outage outage = Outage.of(incident);
        if (outage != null && outage.open()) {
            parts.put("outage " + outage.alertStart(), "An outage began or got worse.");
        }
        for (IncidentCondition each : incident.conditions()) {
            boolean serious = each.severity().pages() || each.condition().equals(Condition.MEMBER_DOWN.key());
            if (each.firing() && serious && !ignoredConditions.contains(each.condition())) {
                String key = each.condition() + " on " + Objects.requireNonNullElse(each.subject(), "the cluster");
                parts.put(key, "There is a new fault: " + key + ".");
            }
        }
        return parts;
    }
}
