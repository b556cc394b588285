package io.quorumwatch.runtime;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.source.discovery.FormerLeaders;
import io.quorumwatch.state.verdict.VerdictTable;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Shows discovery whether a member's {@code split-brain-risk} has reached a person, so that its end loses no page. */
final class SplitBrainReports implements FormerLeaders {

    /** Longer than Alertmanager's usual {@code group_interval}. It drops an alert that ends before that has passed. */
    static final Duration OPEN_FOR = Duration.ofMinutes(10);

    private static final String RISK = Condition.SPLIT_BRAIN_RISK.key();

    /** One period in which a member's risk fires. */
    private record Page(String cluster, String member, Instant since) {}

    private final Function<String, VerdictTable> verdicts;
    private final Function<String, @Nullable Incident> incidents;
    private final BiPredicate<String, String> undelivered;
    private final LongSupplier nanos;
    private final Map<Page, Long> deliveredNanos = new HashMap<>();

    /** {@code undelivered} tests a cluster and member. Without a receiver it is false, because Prometheus pages unseen. */
    SplitBrainReports(
            Function<String, VerdictTable> verdicts,
            Function<String, @Nullable Incident> incidents,
            BiPredicate<String, String> undelivered,
            LongSupplier nanos) {
        this.verdicts = verdicts;
        this.incidents = incidents;
        this.undelivered = undelivered;
        this.nanos = nanos;
    }

    @Override
    public synchronized Risk riskOf(String cluster, String member) {
        IncidentCondition risk = firingRisk(cluster, member);
        Page page = risk != null && risk.unplanned() && risk.severity().pages() && !undelivered.test(cluster, member)
                ? new Page(cluster, member, risk.since())
                : null;
        deliveredNanos
                .keySet()
                .removeIf(
                        each -> each.cluster().equals(cluster) && each.member().equals(member) && !each.equals(page));
        if (page == null) {
            return risk == null && isDisproven(cluster, member) ? Risk.NONE : Risk.UNREPORTED;
        }
        long since = deliveredNanos.computeIfAbsent(page, first -> nanos.getAsLong());
        return nanos.getAsLong() - since >= OPEN_FOR.toNanos() ? Risk.REPORTED : Risk.UNREPORTED;
    }

    private @Nullable IncidentCondition firingRisk(String cluster, String member) {
        return Stream.ofNullable(incidents.apply(cluster))
                .flatMap(incident -> incident.conditions().stream())
                .filter(each -> each.firing() && each.condition().equals(RISK) && member.equals(each.subject()))
                .findFirst()
                .orElse(null);
    }

    private boolean isDisproven(String cluster, String member) {
        return verdicts.apply(cluster).entries(RISK).stream()
                .anyMatch(entry ->
                        member.equals(entry.subject()) && entry.verdict().state() == VerdictState.OK);
    }
}
