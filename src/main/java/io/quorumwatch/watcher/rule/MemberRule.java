package io.quorumwatch.watcher.rule;

import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import java.time.Instant;

/** A rule that decides its condition separately for each member that it {@linkplain #covers covers}. */
public interface MemberRule extends Rule {

    /** Reports the condition with the member's name as its subject. */
    void evaluate(Instant now, ClusterView view, MemberView member, Findings findings);

    @Override
    default void evaluate(Instant now, ClusterView view, Findings findings) {
        for (MemberView member : view.members()) {
            if (covers(member)) {
                evaluate(now, view, member, findings);
            }
        }
    }

    @Override
    default void evaluateScrape(Instant now, ClusterView view, MemberView scraped, Findings findings) {
        evaluate(now, view, scraped, findings);
    }
}
