package io.quorumwatch.health;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.state.VerdictEntry;
import java.time.Instant;
import java.util.Collection;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Maps the latest verdicts of one component to a health status. Ageing of unknown verdicts is left to {@link ConcernHealth}. */
final class AvailabilityRules {

    private AvailabilityRules() {}

    /** The status that firing conditions give. An outage outranks a more severe condition that is not one. */
    static Standing firing(Collection<VerdictEntry> topics, HealthPolicy policy) {
        VerdictEntry mostSevere = null;
        VerdictEntry outage = null;
        for (VerdictEntry topic : topics) {
            if (topic.hurts()) {
                mostSevere = isMoreSevere(topic, mostSevere) ? topic : mostSevere;
                outage = isMoreSevere(topic, outage) && isOutage(topic, topics, policy) ? topic : outage;
            }
        }
        if (outage != null) {
            return Standing.hurtBy(outage, HealthStatus.NOT_READY);
        }
        return mostSevere == null ? Standing.FINE : Standing.hurtBy(mostSevere, HealthStatus.AFFECTED);
    }

    private static boolean isOutage(VerdictEntry topic, Collection<VerdictEntry> topics, HealthPolicy policy) {
        Verdict fired = Objects.requireNonNull(topic.fired());
        if (policy.notReadyOnPage() && fired.severity().pages()) {
            return true;
        }
        if (Condition.MEMBER_DOWN.isOf(fired) && sameCondition(topic, topics).allMatch(VerdictEntry::hurts)) {
            return true;
        }
        // Stopping the faulty member ends the outage, although its own verdict cannot resolve until it returns.
        boolean stopped = topic.verdict().reason().equals(UnknownReason.MEMBER_UNSEEN.word())
                && sameCondition(topic, topics)
                        .anyMatch(other -> other.verdict().state() == VerdictState.OK);
        return policy.isOutage(fired) && !stopped;
    }

    /**
     * Keeps a cluster {@code not_ready} until it has been seen serving.
     *
     * @param startupEnd an outage that has been pending since before this time may be much older than the agent
     */
    static Standing unproven(Collection<VerdictEntry> topics, HealthPolicy policy, Instant startupEnd) {
        Standing standing = Standing.FINE;
        for (VerdictEntry topic : topics) {
            if (topic.everFine()) {
                continue;
            }
            Verdict verdict = topic.verdict();
            boolean required = policy.provesServing(topic.condition())
                    && sameCondition(topic, topics).noneMatch(VerdictEntry::everFine);
            if (verdict.state() == VerdictState.PENDING
                    && (required || (policy.isOutage(verdict) && verdict.since().isBefore(startupEnd)))) {
                return Standing.unproven(verdict);
            }
            if (required && !verdict.reason().equals(UnknownReason.NO_SIGNAL.word())) {
                standing = topic.booting() ? Standing.BOOTING : Standing.UNHEARD;
            }
        }
        return standing;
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
