package io.quorumwatch.watcher.raft;

import static io.quorumwatch.catalogue.Condition.APPLY_STALLED;
import static io.quorumwatch.catalogue.Condition.MEMBER_NOT_SERVING;
import static io.quorumwatch.catalogue.Condition.NO_SERVING_MEMBER;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Evidence;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.state.Providers;
import io.quorumwatch.state.Service;
import io.quorumwatch.state.Serving;
import io.quorumwatch.state.Stability;
import io.quorumwatch.time.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Detects members that take part in Raft but fail their clients, and clusters in which every member does. */
final class ServingRules implements RaftRules.Part {

    /** Shorter pauses are normal under load. */
    private static final Duration MIN_STALL = Duration.ofSeconds(2);

    /** Defragmentation blocks the apply loop by design; beyond this it counts as stuck. */
    private static final Duration MAX_DEFRAGMENTATION = Duration.ofMinutes(5);

    /** Committed entries have been waiting since a scrape that showed this applied index. */
    private record Backlog(double applied, boolean defragmenting, Instant since) {}

    private final Map<String, Backlog> backlogs = new HashMap<>();

    @Override
    public void change(WatchPlan plan, Set<String> members) {
        backlogs.keySet().retainAll(members);
    }

    @Override
    public Duration timeToShow(Verdict fired) {
        if (MEMBER_NOT_SERVING.isOf(fired)) {
            // A new agent does not know when the member last dropped out.
            return Stability.AFTER_ONE;
        }
        return APPLY_STALLED.isOf(fired) || NO_SERVING_MEMBER.isOf(fired) ? MIN_STALL : Duration.ZERO;
    }

    @Override
    public void read(ClusterView view, MemberView member, MemberReading reading) {
        if (!reading.seen()) {
            return;
        }
        double applied = reading.signals().get(Signal.APPLIED_INDEX);
        boolean defragmenting = reading.signals().isTrue(Signal.DEFRAGMENTING);
        Backlog known = backlogs.get(member.name());
        if (reading.restarted() || !(applied < reading.signals().get(Signal.COMMIT_INDEX))) {
            backlogs.remove(member.name());
        } else if (known == null || known.applied() != applied || known.defragmenting() != defragmenting) {
            backlogs.put(member.name(), new Backlog(applied, defragmenting, reading.answeredAt()));
        }
    }

    @Override
    public void assess(Instant now, ClusterView view, Findings findings) {
        assess(now, view, view.committee(), findings);
    }

    @Override
    public void assessScrape(Instant now, ClusterView view, MemberView scraped, Findings findings) {
        assess(now, view, List.of(scraped), findings);
    }

    private void assess(Instant now, ClusterView view, List<MemberView> members, Findings findings) {
        if (view.plan().timing(APPLY_STALLED) != null) {
            members.forEach(member -> assessApply(now, member, findings));
        }
        if (view.plan().timing(MEMBER_NOT_SERVING) != null) {
            members.forEach(member -> assessMember(now, view, member, findings));
        }
        if (view.plan().timing(NO_SERVING_MEMBER) != null) {
            assessCluster(now, view, findings);
        }
    }

    private static void assessMember(Instant now, ClusterView view, MemberView member, Findings findings) {
        Serving serving = view.state().serving(member.name(), now);
        Instant since = Objects.requireNonNullElse(serving.since(), now);
        Supplier<Map<String, Object>> evidence = () -> new Evidence()
                .with("reason", serving.label())
                .with(
                        "error",
                        member.observed().outageChecks().stream()
                                .findFirst()
                                .map(ClientCheck::error)
                                .orElse(null))
                .get();
        Stability stability = view.state().stability(member.name());
        if (member.learns()) {
            findings.reportFalse(MEMBER_NOT_SERVING, member.name(), Map::of);
        } else if (member.seen(now)
                && !member.claim().reportsRole()
                && !member.claim().reportsGroup()) {
            findings.reportUnknown(MEMBER_NOT_SERVING, member.name(), UnknownReason.NO_SIGNAL, Map::of);
        } else if (serving.serves() && stability.droppedOutRecently(now)) {
            findings.reportUnsettled(MEMBER_NOT_SERVING, member.name(), since, evidence);
        } else if (!serving.fails() && stability.droppedOutRecently(now)) {
            findings.reportUnknown(MEMBER_NOT_SERVING, member.name(), UnknownReason.MEMBER_HIDDEN, evidence);
        } else if (serving.serves()) {
            findings.reportFalse(MEMBER_NOT_SERVING, member.name(), Map::of);
        } else if (!serving.fails() || (serving.reason() == Serving.Reason.DOWN && !stability.interrupted())) {
            findings.reportUnknown(MEMBER_NOT_SERVING, member.name(), member.whyUnseen(), Map::of);
        } else if (serving.reason() == Serving.Reason.NO_LEADER) {
            findings.reportUnknown(MEMBER_NOT_SERVING, member.name(), UnknownReason.NO_SINGLE_LEADER, Map::of);
        } else if (isExpected(serving, member)
                && now.isBefore(since.plus(view.plan().bootsWithin()))) {
            findings.reportUnknown(MEMBER_NOT_SERVING, member.name(), UnknownReason.BOOTING, evidence);
        } else if (member.observed().status().alarmed() || member.signals().isTrue(Signal.DEGRADED)) {
            findings.reportFalse(MEMBER_NOT_SERVING, member.name(), Map::of);
        } else {
            findings.reportTrue(MEMBER_NOT_SERVING, member.name(), since, evidence);
        }
    }

    /** Starts and maintenance interrupt a member's service by design, and have conditions of their own for when they take too long. */
    private static boolean isExpected(Serving serving, MemberView member) {
        return serving.reason() == Serving.Reason.STARTING
                || member.signals().isTrue(Signal.DEFRAGMENTING)
                || member.signals().isTrue(Signal.CHANGES_LEAD);
    }

    private void assessApply(Instant now, MemberView member, Findings findings) {
        boolean defragmenting = member.signals().isTrue(Signal.DEFRAGMENTING);
        Instant since = stalledSince(member.page(), defragmenting ? MAX_DEFRAGMENTATION : MIN_STALL);
        Supplier<Map<String, Object>> evidence = () -> new Evidence()
                .number("applied_index", member.signals().get(Signal.APPLIED_INDEX))
                .number("commit_index", member.signals().get(Signal.COMMIT_INDEX))
                .with("defragmenting", defragmenting)
                .get();
        if (!member.seen(now)) {
            findings.reportUnknown(APPLY_STALLED, member.name(), member.whyUnseen(), Map::of);
        } else if (!member.signals().has(Signal.APPLIED_INDEX)
                || !member.signals().has(Signal.COMMIT_INDEX)) {
            findings.reportUnknown(APPLY_STALLED, member.name(), UnknownReason.NO_SIGNAL, Map::of);
        } else if (since == null) {
            findings.reportFalse(APPLY_STALLED, member.name(), Map::of);
        } else {
            findings.reportTrue(APPLY_STALLED, member.name(), since, evidence);
        }
    }

    /** Only scrapes prove a stall; time that passes without one does not. */
    private @Nullable Instant stalledSince(@Nullable MemberReading reading, Duration atLeast) {
        if (reading == null) {
            return null;
        }
        Backlog backlog = backlogs.get(reading.member());
        return backlog == null || reading.answeredAt().isBefore(backlog.since().plus(atLeast)) ? null : backlog.since();
    }

    /** Explains a missing proof of service by the members that fail, unless {@code leader-absent} or their own conditions do. */
    private static void assessCluster(Instant now, ClusterView view, Findings findings) {
        Service service = view.state().service(now);
        boolean leaderless = service.reason() == Service.Reason.NO_LEADER
                || (view.singleLeader(now) == null && !view.state().failsUnderUnseenLeader(now));
        boolean mostUnwatched =
                view.unnamed() >= view.picture(now).quorum().voters().majority();
        if (!service.serves() && leaderless && !mostUnwatched && !namesFormerLeaders(now, view)) {
            findings.reportUnknown(NO_SERVING_MEMBER, null, Followers.noLeader(now, view), Map::of);
            return;
        }
        if (service.ready()
                || new Providers(view.state(), now).consensusWorks()
                || service.reason() == Service.Reason.BOOTING
                || service.reason() == Service.Reason.STALE
                || view.count(member -> member.seen(now) && member.signals().isTrue(Signal.UNREADY)) > 0) {
            findings.reportFalse(NO_SERVING_MEMBER, null, Map::of);
            return;
        }
        Instant lastToFail = Instant.MIN;
        Map<String, List<String>> failing = new TreeMap<>();
        for (MemberView member : view.committee()) {
            Serving serving = view.state().serving(member.name(), now);
            if (member.seen(now) && !member.learns() && serving.fails() && !hasOwnCondition(member, serving)) {
                lastToFail = Instants.later(lastToFail, Objects.requireNonNullElse(serving.since(), now));
                failing.computeIfAbsent(serving.label().replace('-', '_'), key -> new ArrayList<>())
                        .add(member.name());
            }
        }
        Instant since = Instants.earlier(lastToFail, Objects.requireNonNullElse(service.since(), now));
        findings.reportSeen(!failing.isEmpty(), NO_SERVING_MEMBER, null, since, () -> new TreeMap<>(failing));
    }

    /** Stalled members and leaders that keep falling hide the absence of a leader, which delays {@code leader-absent}. */
    private static boolean namesFormerLeaders(Instant now, ClusterView view) {
        return view.state().leadersFall()
                || view.count(member -> view.state().serving(member.name(), now).reason() == Serving.Reason.STALLED)
                        > 0;
    }

    private static boolean hasOwnCondition(MemberView member, Serving serving) {
        return serving.reason() == Serving.Reason.STARTING
                || member.observed().status().alarmed()
                || member.signals().isTrue(Signal.DEGRADED);
    }
}
