package io.quorumwatch.notify;

import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.health.LongerWaits;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Remembers across incidents which members were down, because members that crash in turn look like a rollout until their second round. */
final class RecentAbsences {

    static final Duration MEMORY = Duration.ofMinutes(10);

    /**
     * The members of one cluster whose absence is judged by what came before.
     *
     * @param repeaters those that had returned from another absence less than {@link #MEMORY} before, except for the patched ones
     * @param overdue those that have outlasted a maintenance window or a reservation
     * @param patched those with exactly two absences and no other member's between them, as for a package restart and a reboot
     * @param awaited those that are absent now, although {@code member-down} does not count yet
     * @param wereAwaited those that have been at some time in this incident
     */
    record Notable(
            Set<String> repeaters,
            Set<String> overdue,
            Set<String> patched,
            Set<String> awaited,
            Set<String> wereAwaited) {
        static final Notable NONE = new Notable(Set.of(), Set.of(), Set.of(), Set.of(), Set.of());
    }

    private static final class Cluster {
        Set<String> planned = Set.of();
        final Set<String> overdue = new HashSet<>();
        Set<String> down = Set.of();
        final Set<String> repeaters = new HashSet<>();
        final Map<String, Instant> returnedAt = new HashMap<>();
        final Set<String> patched = new HashSet<>();
        Set<String> awaited = Set.of();
        final Set<String> wereAwaited = new HashSet<>();

        /** The member that left last, if that was its first absence. */
        @Nullable
        String leftOnce;

        void left(String member) {
            boolean again = returnedAt.containsKey(member);
            patched.remove(member);
            if (again) {
                (member.equals(leftOnce) ? patched : repeaters).add(member);
            }
            leftOnce = again ? null : member;
        }
    }

    private final Map<String, Cluster> clusters = new HashMap<>();

    /** The plan is null if the cluster is not configured. */
    void update(Incident incident, @Nullable WatchPlan plan, Instant now) {
        Cluster cluster = clusters.computeIfAbsent(incident.watched(), name -> new Cluster());
        Set<String> firing = down(incident, IncidentCondition::unplanned);
        Set<String> down = down(incident, each -> each.unplanned() && !each.recovering());
        for (String member : cluster.down) {
            if (!down.contains(member)) {
                cluster.returnedAt.put(member, now);
            }
        }
        down.stream().filter(member -> !cluster.down.contains(member)).sorted().forEach(cluster::left);
        cluster.repeaters.retainAll(firing);
        cluster.overdue.addAll(cluster.planned);
        cluster.overdue.retainAll(firing);
        cluster.down = down;
        cluster.planned = down(incident, each -> each.firing() && !each.unplanned() && !each.recovering());
        cluster.awaited = plan == null || incident.resolved() ? Set.of() : awaited(incident, plan);
        cluster.wereAwaited.addAll(cluster.awaited);
        if (incident.resolved()) {
            cluster.wereAwaited.clear();
        }
    }

    /** Only the incident decides, because a standby that does not watch the cluster has nothing else. */
    private static Set<String> awaited(Incident incident, WatchPlan plan) {
        if (!LongerWaits.hidesAbsences(plan) || !plan.enabled().contains(Condition.MEMBER_DOWN)) {
            return Set.of();
        }
        Set<String> counted = down(incident, each -> each.firing() && !each.recovering());
        return incident.facts().stream()
                .flatMap(fact -> fact.members().stream().filter(member -> showsAbsence(fact, member, incident)))
                .filter(member -> !counted.contains(member))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** A member can serve on a node that Kubernetes has lost, and {@code member-down} would then never end its wait. */
    private static boolean showsAbsence(IncidentFact fact, String member, Incident incident) {
        Impact impact = incident.impact();
        return switch (fact.kind()) {
            case NODE_NOT_READY, NODE_DELETED ->
                impact != null && impact.members().containsKey(member);
            case SCRAPE_FAILING -> true;
            default -> fact.kind().isAbsence();
        };
    }

    private static Set<String> down(Incident incident, Predicate<IncidentCondition> filter) {
        return incident.conditions().stream()
                .filter(filter.and(each -> each.condition().equals(Condition.MEMBER_DOWN.key())))
                .flatMap(each -> Stream.ofNullable(each.subject()))
                .collect(Collectors.toSet());
    }

    void expire(Instant now) {
        clusters.values().removeIf(cluster -> {
            cluster.returnedAt.values().removeIf(at -> at.isBefore(now.minus(MEMORY)) || at.isAfter(now));
            cluster.patched.removeIf(
                    member -> !cluster.returnedAt.containsKey(member) && !cluster.down.contains(member));
            return cluster.down.isEmpty()
                    && cluster.planned.isEmpty()
                    && cluster.returnedAt.isEmpty()
                    && cluster.awaited.isEmpty()
                    && cluster.wereAwaited.isEmpty();
        });
    }

    Notable notable(String cluster) {
        Cluster known = clusters.get(cluster);
        return known == null
                ? Notable.NONE
                : new Notable(
                        Set.copyOf(known.repeaters),
                        Set.copyOf(known.overdue),
                        Set.copyOf(known.patched),
                        known.awaited,
                        Set.copyOf(known.wereAwaited));
    }
}
