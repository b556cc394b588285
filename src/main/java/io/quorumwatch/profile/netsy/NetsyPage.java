package io.quorumwatch.profile.netsy;

import io.quorumwatch.profile.reading.PageIndex;
import io.quorumwatch.source.exposition.Labels;
import io.quorumwatch.source.exposition.Sample;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What one page of a node says that is held against the pages of others.
 *
 * @param answeredAt when it came
 * @param clusterId the cluster that it is of; null when it does not say
 * @param quorum the {@code quorum_config} label: {@code disabled}, {@code majority} or {@code static:N}
 * @param active whether the node is the Primary, and done with taking over
 * @param loading whether it has not caught up since its start; it may already have a stream
 * @param degraded whether it says that it does not work as it should
 * @param revision the highest revision that it knows to be committed; 0 for none
 * @param streams how many Replicas have a stream from it; {@code NaN} when it is none to say
 * @param elections how many elections it has held as Elector; {@code NaN} when it is none, or has held none yet
 */
record NetsyPage(
        Instant answeredAt,
        @Nullable String clusterId,
        @Nullable String quorum,
        boolean active,
        boolean loading,
        boolean degraded,
        double revision,
        double streams,
        double elections) {

    private static final String INFO = "netsy_info";
    static final String HEALTH = "netsy_state_health";
    private static final String PRIMARY = "netsy_state_primary";
    private static final String REVISION = "netsy_committed_revision";
    private static final String STREAMS = "netsy_primary_replication_streams";
    private static final String ELECTIONS = "netsy_elector_primary_elections_total";

    static final String STAGES = "netsy_loading_stage_duration_seconds_count";
    private static final Pattern STATIC_QUORUM = Pattern.compile("static:(\\d{1,6})");

    /** All that is read. */
    static final List<String> FAMILIES = List.of(INFO, HEALTH, PRIMARY, REVISION, STREAMS, ELECTIONS, STAGES);

    static NetsyPage of(PageIndex page, Instant answeredAt) {
        List<Sample> info = page.samples(INFO);
        Labels about = info.isEmpty() ? Labels.NONE : info.get(0).labels();
        double revision = sum(page, REVISION);
        return new NetsyPage(
                answeredAt,
                about.get("cluster_id"),
                about.get("quorum_config"),
                isIn(page, PRIMARY, "active"),
                isIn(page, HEALTH, "loading") || (isIn(page, HEALTH, "degraded") && isBackfilling(page)),
                isIn(page, HEALTH, "degraded"),
                Double.isNaN(revision) ? 0 : revision,
                sum(page, STREAMS),
                sum(page, ELECTIONS));
    }

    boolean waitsForNobody() {
        return "disabled".equals(quorum);
    }

    /** The receipts that a quorum write needs in a cluster of this size; {@code NaN} if quorum writes are not configured. */
    double requiredReceipts(int nodes) {
        Matcher fixed = STATIC_QUORUM.matcher(String.valueOf(quorum));
        if (fixed.matches()) {
            return Integer.parseInt(fixed.group(1));
        }
        return "majority".equals(quorum) ? Math.floorDiv(nodes, 2) : Double.NaN;
    }

    /** A failed heartbeat turns the state of a loading node into degraded, so the completed stages have to tell. */
    private static boolean isBackfilling(PageIndex page) {
        List<Sample> stages = page.samples(STAGES);
        return !stages.isEmpty()
                && stages.stream()
                        .noneMatch(stage -> "backfill".equals(stage.labels().get("stage")));
    }

    private static boolean isIn(PageIndex page, String family, String state) {
        for (Sample sample : page.samples(family)) {
            if (state.equals(sample.labels().get("state"))) {
                return sample.value() == 1;
            }
        }
        return false;
    }

    static double sum(PageIndex page, String family) {
        List<Sample> samples = page.samples(family);
        double sum = samples.isEmpty() ? Double.NaN : 0;
        for (Sample sample : samples) {
            sum += sample.value();
        }
        return sum;
    }
}
