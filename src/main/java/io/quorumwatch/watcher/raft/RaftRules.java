package io.quorumwatch.watcher.raft;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.judge.Rules;
import io.quorumwatch.time.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/** Everything about the replicated log; one part for each kind of question. */
public final class RaftRules implements Rules {

    private final CommitLedger commits = new CommitLedger();
    private final LagPart lag;
    private final List<Part> parts;

    public RaftRules(WatchPlan plan) {
        lag = new LagPart(plan, commits);
        parts = List.of(
                lag,
                new RewritePart(plan, commits),
                new DivergencePart(),
                new LossPart(),
                new StandstillPart(plan, commits),
                new ServingRules(),
                new RevisionRules());
    }

    /** One kind of question about the log. Same contract as {@link Rules}, for readings of committee members only. */
    interface Part {

        void change(WatchPlan plan, Set<String> members);

        default void resume(Verdict before, Instant now) {}

        default Duration timeToShow(Verdict fired) {
            return Duration.ZERO;
        }

        default void read(ClusterView view, MemberView member, MemberReading reading) {}

        void assess(Instant now, ClusterView view, Findings findings);

        default void assessScrape(Instant now, ClusterView view, MemberView scraped, Findings findings) {
            assess(now, view, findings);
        }

        default Instant nextDeadline(Instant now) {
            return Instant.MAX;
        }
    }

    @Override
    public Concern concern() {
        return Concern.RAFT;
    }

    @Override
    public void resume(Verdict before, Instant now) {
        parts.forEach(part -> part.resume(before, now));
    }

    @Override
    public void change(WatchPlan plan, Set<String> members) {
        commits.keepOnly(members);
        parts.forEach(part -> part.change(plan, members));
    }

    @Override
    public Duration timeToShow(Verdict fired) {
        return parts.stream()
                .map(part -> part.timeToShow(fired))
                .max(Duration::compareTo)
                .orElseThrow();
    }

    @Override
    public void read(ClusterView view, MemberReading reading) {
        MemberView member = view.member(reading.member());
        if (member == null || !member.inCommittee()) {
            return;
        }
        commits.read(reading);
        for (Part part : parts) {
            part.read(view, member, reading);
        }
    }

    @Override
    public void assessScrape(Instant now, ClusterView view, MemberView scraped, Findings findings) {
        if (scraped.inCommittee()) {
            parts.forEach(part -> part.assessScrape(now, view, scraped, findings));
        }
    }

    /** Metrics and charts show each member's lag. */
    @Override
    public void assessHeartbeat(Instant now, ClusterView view, Findings findings) {
        lag.assessNewFigures(now, view, findings);
    }

    @Override
    public void assess(Instant now, ClusterView view, Findings findings) {
        for (Part part : parts) {
            part.assess(now, view, findings);
        }
    }

    @Override
    public Instant nextDeadline(Instant now) {
        Instant next = Instant.MAX;
        for (Part part : parts) {
            Instant deadline = part.nextDeadline(now);
            next = Instants.earlier(next, deadline);
        }
        return next;
    }
}
