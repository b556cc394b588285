package io.quorumwatch.health;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.RoundFigures;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Availability;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.Split;
import io.quorumwatch.state.StalledChain;
import io.quorumwatch.state.verdict.ServiceFindings;
import io.quorumwatch.state.verdict.VerdictEntry;
import io.quorumwatch.state.verdict.VerdictTable;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Maps the latest verdicts of one component to a health status. Ageing of unknown verdicts is left to {@link ConcernHealth}. */
final class AvailabilityRules {

    private AvailabilityRules() {}

    /**
     * The status that firing conditions give. An outage outranks a more severe condition that is not one.
     *
     * @param serving whether the cluster's service is ready, which overrules the conditions that only explain it
     */
    static Standing firing(Collection<VerdictEntry> topics, HealthPolicy policy, boolean serving) {
        VerdictEntry mostSevere = null;
        VerdictEntry outage = null;
        for (VerdictEntry topic : topics) {
            if (topic.hurts()) {
                mostSevere = isMoreSevere(topic, mostSevere) ? topic : mostSevere;
                outage = isMoreSevere(topic, outage) && isOutage(topic, topics, policy, serving) ? topic : outage;
            }
        }
        if (outage != null) {
            return Standing.hurtBy(outage, HealthStatus.NOT_READY);
        }
        return mostSevere == null ? Standing.FINE : Standing.hurtBy(mostSevere, HealthStatus.AFFECTED);
    }

    private static boolean isOutage(
            VerdictEntry topic, Collection<VerdictEntry> topics, HealthPolicy policy, boolean serving) {
        Verdict fired = Objects.requireNonNull(topic.fired());
        if (policy.notReadyOnPage() && fired.severity().pages()) {
            return true;
        }
        if (HealthPolicy.explainsService(fired.condition())) {
            return !serving && policy.affectsAvailability(fired.condition());
        }
        return addsOutage(topic, topics, policy);
    }

    /** What a cluster's verdicts add to its timeline. Data that cannot be trusted is no downtime, and neither is a recovery period. */
    static ServiceFindings findings(VerdictTable table, ClusterState state) {
        HealthPolicy policy = HealthPolicy.of(state.plan());
        Verdict outage = active(table, policy, policy::stopsService)
                // A split is no downtime, so it must not hide a younger verdict that is.
                .min(Comparator.comparing((Verdict fired) -> Split.isShownBy(fired.condition(), state.plan()))
                        .thenComparing(fired -> StalledChain.isUnconfirmed(state, fired))
                        .thenComparing(Verdict::since))
                .orElse(null);
        Verdict doubt = active(table, policy, key -> state.plan().availability(key) == Availability.UNKNOWN)
                .min(Comparator.comparing(Verdict::since))
                .orElse(null);
        Verdict stall = table.verdict(Condition.ROUND_STALL.key(), null);
        RoundFigures rounds =
                stall == null || stall.state() == VerdictState.UNKNOWN ? null : RoundFigures.of(stall.evidence());
        return new ServiceFindings(outage, doubt, rounds == null ? null : rounds.lastAt(), false);
    }

    private static Stream<Verdict> active(VerdictTable table, HealthPolicy policy, Predicate<String> conditions) {
        return table.entries().stream()
                .filter(topic -> topic.hurts() && conditions.test(topic.condition()))
                .filter(topic -> addsOutage(topic, table.entries(), policy))
                .map(topic -> Objects.requireNonNull(topic.fired()))
                .filter(fired -> !fired.recovering());
    }

    private static boolean addsOutage(VerdictEntry topic, Collection<VerdictEntry> topics, HealthPolicy policy) {
        // Stopping the faulty member ends the outage, although its own verdict cannot resolve until it returns.
        boolean stopped = topic.verdict().reason().equals(UnknownReason.MEMBER_UNSEEN.word())
                && sameCondition(topic, topics)
                        .anyMatch(other -> other.verdict().state() == VerdictState.OK);
        return policy.addsOutage(Objects.requireNonNull(topic.fired())) && !stopped;
    }

    /** An outage that has been pending since before {@code startupEnd} may be much older than the agent, so it counts at once. */
    static Standing unproven(Collection<VerdictEntry> topics, HealthPolicy policy, Instant startupEnd) {
        for (VerdictEntry topic : topics) {
            Verdict verdict = topic.verdict();
            if (!topic.everFine()
                    && verdict.state() == VerdictState.PENDING
                    && policy.addsOutage(verdict)
                    && verdict.since().isBefore(startupEnd)) {
                return Standing.unproven(verdict);
            }
        }
        return Standing.FINE;
    }

    /** Of two equally severe ones, the older. */
    private static boolean isMoreSevere(VerdictEntry entry, @Nullable VerdictEntry other) {
        if (other == null) {
            return true;
        }
        Verdict own = Objects.requireNonNull(entry.fired());
        Verdict others = Objects.requireNonNull(other.fired());
        int order = own.severity().compareTo(others.severity());
        return order > 0 || (order == 0 && own.since().isBefore(others.since()));
    }

    private static Stream<VerdictEntry> sameCondition(VerdictEntry topic, Collection<VerdictEntry> topics) {
        return topics.stream().filter(other -> other.condition().equals(topic.condition()));
    }
}
