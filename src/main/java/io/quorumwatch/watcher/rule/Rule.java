package io.quorumwatch.watcher.rule;

import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import java.time.Duration;
import java.time.Instant;

/**
 * Decides one condition of one cluster: true, false or unknown. A rule without memory implements only {@link #evaluate}.
 *
 * <p>How long a condition must be true to warn or page is not part of its rule. {@link Condition} has the defaults, which profiles and users
 * override. Results for a condition that the profile does not enable are dropped.
 */
public interface Rule extends History {

    /** Reports the condition once for each of its subjects. The subject is null for the cluster as a whole. */
    void evaluate(Instant now, ClusterView view, Findings findings);

    /** Reports what one scrape of a steady cluster can have changed. */
    default void evaluateScrape(Instant now, ClusterView view, MemberView scraped, Findings findings) {
        evaluate(now, view, findings);
    }

    /** Reports new figures for the heartbeat of a steady cluster. */
    default void refreshFigures(Instant now, ClusterView view, Findings findings) {}

    /** How long a restarted agent needs to detect this verdict's condition again. It is not resolved before then. */
    default Duration timeToDetect(Verdict fired) {
        return Duration.ZERO;
    }
}
