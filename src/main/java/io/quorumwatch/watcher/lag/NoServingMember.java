package io.quorumwatch.watcher.lag;

import static io.quorumwatch.catalogue.Condition.MEMBER_UNREADY;
import static io.quorumwatch.catalogue.Condition.NO_SERVING_MEMBER;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.state.Providers;
import io.quorumwatch.state.Service;
import io.quorumwatch.state.member.Serving;
import io.quorumwatch.watcher.rule.Rule;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** True when the cluster has no proof of service and responding members fail, unless {@code leader-absent} or their own conditions explain it. */
final class NoServingMember implements Rule {

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        if (view.plan().timing(NO_SERVING_MEMBER) == null) {
            return;
        }
        Service service = view.state().service(now);
        boolean leaderless = service.reason() == Service.Reason.NO_LEADER
                || (view.singleLeader(now) == null && !view.state().failsUnderUnseenLeader(now));
        boolean mostUnwatched =
                view.unnamed() >= view.picture(now).quorum().voters().majority();
        if (!service.ready() && !service.fails() && view.picture(now).ownMember() != null) {
            findings.reportUnknown(NO_SERVING_MEMBER, null, UnknownReason.MAJORITY_UNSEEN, Map::of);
            return;
        }
        if (!service.serves() && leaderless && !mostUnwatched && !namesFormerLeaders(now, view)) {
            findings.reportUnknown(NO_SERVING_MEMBER, null, Followers.noLeader(now, view), Map::of);
            return;
        }
        if (service.ready()
                || new Providers(view.state(), now).consensusWorks()
                || service.reason() == Service.Reason.BOOTING
                || service.reason() == Service.Reason.STALE
                || view.count(member -> member.seen(now) && explainsOutage(member, view)) > 0) {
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

    /** Without {@code member-unready}, only an unready leader has a condition that pages in place of this one. */
    private static boolean explainsOutage(MemberView member, ClusterView view) {
        return member.signals().isTrue(Signal.UNREADY)
                && (member.claim().leads() || view.plan().timing(MEMBER_UNREADY) != null);
    }

    private static boolean hasOwnCondition(MemberView member, Serving serving) {
        return serving.reason() == Serving.Reason.STARTING
                || member.observed().status().alarmed()
                || member.signals().isTrue(Signal.DEGRADED);
    }

    @Override
    public Duration timeToDetect(Verdict fired) {
        return NO_SERVING_MEMBER.isOf(fired) ? ApplyStalled.MIN_STALL : Duration.ZERO;
    }
}
