package io.quorumwatch.profile.mosaik.escalation;

import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.profile.mosaik.CommitteeSize;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the finalized rounds whose number of servers fits neither the configuration nor the committee's own report. */
final class ServerCounts {

    /** A round that was opened before the committee changed is finalized and logged within this time. */
    private static final Duration ROUND_IN_FLIGHT = Duration.ofSeconds(30);

    private static final int MAX_WAITING = 4096;

    /** When the committee last reported each size. */
    private final Map<Integer, Instant> reportedAt = new HashMap<>();

    /** Rounds with an additional server, which the next scrapes may still confirm. The oldest is first. */
    private final Deque<Waiting> waiting = new ArrayDeque<>();

    private record Waiting(LogEvent round, Instant until) {}

    void read(ClusterView view, Instant now) {
        CommitteeSize.reported(view, now).ifPresent(size -> reportedAt.put(size, now));
        reportedAt.values().removeIf(at -> at.plus(ROUND_IN_FLIGHT).isBefore(now));
        waiting.removeIf(each -> fits(each.round(), view.plan()));
    }

    void add(LogEvent round, WatchPlan plan) {
        if (fits(round, plan)) {
            return;
        }
        // Fewer servers weaken the anonymity of the round, so that does not wait.
        if (round.number("servers") < plan.terms().committeeSize()) {
            waiting.addFirst(new Waiting(round, Instant.MIN));
        } else if (waiting.size() < MAX_WAITING) {
            waiting.addLast(new Waiting(round, round.readAt().plus(plan.staleAfter())));
        }
    }

    /** Returns and forgets the rounds that must be escalated by now. */
    List<LogEvent> takeMismatches(WatchPlan plan, Instant now) {
        List<LogEvent> due = new ArrayList<>();
        while (!now.isBefore(nextDeadline())) {
            due.add(waiting.removeFirst().round());
        }
        due.removeIf(round -> fits(round, plan));
        return due;
    }

    Instant nextDeadline() {
        return waiting.isEmpty() ? Instant.MAX : waiting.getFirst().until();
    }

    private boolean fits(LogEvent round, WatchPlan plan) {
        double servers = round.number("servers");
        return Double.isNaN(servers)
                || servers == plan.terms().committeeSize()
                || reportedAt.containsKey((int) servers);
    }
}
