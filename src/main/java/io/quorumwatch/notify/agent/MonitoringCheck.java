package io.quorumwatch.notify.agent;

import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.health.ClusterSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides from the agent's snapshots whether scraping and evaluation are running. Failed scrapes count: an outage is not the agent's. */
public final class MonitoringCheck {

    /** Six heartbeats of a watcher, and a margin on top of a cluster's scrape interval. */
    static final Duration MAX_SILENCE = Duration.ofSeconds(30);

    private MonitoringCheck() {}

    /** Whether every cluster with members was scraped, every watcher reported and the incidents were evaluated recently. */
    public static boolean isRunning(
            HealthReport report, Collection<ClusterSnapshot> clusters, Instant incidentsAt, Instant now) {
        Instant limit = now.minus(MAX_SILENCE);
        return incidentsAt.isAfter(limit)
                && report.generatedAt().isAfter(limit)
                && report.components().values().stream()
                        .filter(each -> !each.name().startsWith(ClusterConfig.AGENT + "/"))
                        .allMatch(each -> each.judgedAt().isAfter(limit))
                && clusters.stream().allMatch(each -> isScraped(each, limit.minus(each.freshFor())));
    }

    /** Whether the latest scrape of every member began after this time. */
    public static boolean wasScrapedSince(ClusterSnapshot cluster, Instant time) {
        return allLatestScrapes(cluster, latest -> latest.askedAt().isAfter(time));
    }

    /** Whether the latest scrape of every member began after this time, and failed. */
    public static boolean haveScrapesFailedSince(ClusterSnapshot cluster, Instant time) {
        return allLatestScrapes(
                cluster, latest -> latest.failure() != null && latest.askedAt().isAfter(time));
    }

    private static boolean allLatestScrapes(ClusterSnapshot cluster, Predicate<MemberReading> test) {
        return !cluster.members().isEmpty()
                && cluster.members().values().stream().allMatch(member -> {
                    MemberReading latest = member.last();
                    return latest != null && test.test(latest);
                });
    }

    /** Whether the scrapes of this run show the condition. A restored verdict is unknown until its rule has seen it again. */
    public static boolean confirms(ClusterSnapshot cluster, Topic topic) {
        if (topic.condition().equals(Outage.CONDITION)) {
            return cluster.state().timeline().isDown() || haveScrapesFailedSince(cluster, Instant.MIN);
        }
        Verdict verdict = cluster.table().verdict(topic.condition(), topic.subject());
        return verdict != null && verdict.firing() && !verdict.recovering();
    }

    private static boolean isScraped(ClusterSnapshot cluster, Instant limit) {
        return cluster.members().isEmpty()
                || cluster.members().values().stream()
                        .flatMap(member -> Stream.ofNullable(member.last()))
                        .anyMatch(reading -> reading.answeredAt().isAfter(limit));
    }
}
