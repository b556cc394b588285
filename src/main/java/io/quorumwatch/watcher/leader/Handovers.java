package io.quorumwatch.watcher.leader;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.state.channel.Approval;
import io.quorumwatch.state.picture.Claim;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides which leader changes were planned. A member's time as the leader ends as planned if its restart is approved, or if it restarts soon
 * afterwards. Each such end excuses one change, and only one that happened at that time. Too many restarts have their own condition.
 */
final class Handovers {

    /** The longest time from a switchover to the approval or the return of the former leader. */
    private static final Duration RESTART = Duration.ofMinutes(2);

    private final Duration memory;

    /** The oldest first. They outlive their members, because discovery drops a pod while it is replaced. */
    private final List<Term> terms = new ArrayList<>();

    /** One member's uninterrupted time as the leader. */
    private static final class Term {
        final String member;
        final Instant firstSeen;
        Instant lastSeen;
        boolean ended;
        boolean planned;

        /** The period in which scrapes report the change that ends it. It stays open until there is a successor. */
        Instant reportedFrom = Instant.MAX;

        Instant reportedUntil = Instant.MAX;

        Term(String member, Instant now) {
            this.member = member;
            firstSeen = now;
            lastSeen = now;
        }

        void continues(Instant now, Duration pollEvery) {
            lastSeen = now;
            // An approval that was not used excuses nothing later.
            planned = false;
            // A follower can report the change in the same round of scrapes.
            reportedFrom = Instants.later(firstSeen.plusMillis(1), now.minus(pollEvery));
            reportedUntil = Instant.MAX;
        }
    }

    Handovers(Duration window) {
        memory = window.plus(RESTART);
    }

    void read(ClusterView view, MemberReading reading) {
        Instant now = reading.answeredAt();
        terms.removeIf(each -> each.lastSeen.plus(memory).isBefore(now));
        if (reading.restarted()) {
            markPlanned(reading.member(), now);
        }
        if (reading.seen()) {
            track(reading, view.plan().terms().pollEvery());
        }
        for (Approval approval : view.state().approvals()) {
            if (now.isBefore(approval.until())) {
                markPlanned(approval.member(), approval.from());
            }
        }
        MemberView leader = view.singleLeader(now);
        for (Term each : terms) {
            boolean succeeded = leader != null && (each.ended || !each.member.equals(leader.name()));
            if (succeeded && each.reportedUntil.equals(Instant.MAX)) {
                each.reportedUntil = now.plus(view.plan().staleAfter());
            }
        }
    }

    /** Returns the times of these changes without the planned ones. */
    List<Instant> unplanned(List<Instant> changes) {
        List<Instant> remaining = new ArrayList<>(changes);
        for (Term each : terms) {
            if (each.planned) {
                remaining.stream()
                        .filter(at -> !at.isBefore(each.reportedFrom) && !at.isAfter(each.reportedUntil))
                        .findFirst()
                        .ifPresent(remaining::remove);
            }
        }
        return remaining;
    }

    private void track(MemberReading reading, Duration pollEvery) {
        Instant now = reading.answeredAt();
        Term current = latest(reading.member(), now);
        Claim claim = Claim.of(reading.signals());
        if (current != null && (reading.restarted() || claim.isFollower())) {
            current.ended = true;
        }
        if (claim.leads()) {
            if (current == null || current.ended) {
                current = new Term(reading.member(), now);
                terms.add(current);
            }
            current.continues(now, pollEvery);
        }
    }

    private void markPlanned(String member, Instant at) {
        Term last = latest(member, at);
        if (last != null && at.isBefore(last.lastSeen.plus(RESTART))) {
            last.planned = true;
        }
    }

    private @Nullable Term latest(String member, Instant begunBy) {
        for (int i = terms.size() - 1; i >= 0; i--) {
            Term each = terms.get(i);
            if (each.member.equals(member) && !each.firstSeen.isAfter(begunBy)) {
                return each;
            }
        }
        return null;
    }
}
