package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.catalogue.runbook.Behaviour;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Hypothesis.Reach;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.desk.evidence.StandingVerdicts;
import io.quorumwatch.desk.evidence.Truth;
import io.quorumwatch.state.CheckFailure;
import io.quorumwatch.state.history.Episodes;
import io.quorumwatch.state.history.LinkHistory;
import io.quorumwatch.state.history.MemberHistory;
import io.quorumwatch.state.link.Link;
import io.quorumwatch.state.member.DiskSync;
import io.quorumwatch.state.picture.Claim;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The table of replication faults. Only a measured disk is proven: the others are inferred.
 *
 * <table>
 * <caption>For each member, the first row that matches decides</caption>
 * <tr><td>Its metrics show that a log write does not return, or is slow<td>{@code disk-stalled}, {@code disk-slow}
 * <tr><td>Repeated short interruptions without a restart<td>{@code link-flapping}
 * <tr><td>Entries arrive late, or it keeps losing a leader that stays in office<td>{@code network-slow}, or {@code leader-interrupted} if all followers do
 * <tr><td>It restarted, and receives nothing from an available leader<td>{@code member-not-rejoined}
 * <tr><td>An etcd follower keeps its leader and does not wait for its disk, but gets no entries<td>{@code entries-not-arriving}
 * <tr><td>Its index stops, and no received entry awaits its disk<td>{@code network-partition}
 * <tr><td>It stops while writes wait and heartbeats pass<td>{@code disk-stalled}
 * <tr><td>Only heartbeats, only forwarded requests or one direction of a link fail<td>{@code link-one-way}
 * </table>
 *
 * <p>Links that no such fault accounts for are cut or partitioned.
 */
record ReplicationFaults(CaseFile file, Instant now) {

    /** By then a follower that is cut off reports that itself, at the usual timeouts. */
    private static final Duration NOTICES_CUT = Duration.ofSeconds(25);

    private static final int MIN_FLAPS = 2;
    private static final int MIN_LEADER_LOSSES = 3;

    /** A fault of one link, or else of the hypothesis' subject and all its links. */
    record Fault(Hypothesis hypothesis, @Nullable LinkHistory link) {

        String cause() {
            return hypothesis.cause();
        }

        boolean isOf(String member) {
            return member.equals(hypothesis.subject());
        }

        boolean affects(LinkHistory other) {
            return other.equals(link)
                    || isOf(other.first().name())
                    || isOf(other.second().name());
        }

        /** A slow disk or a flapping network interrupts a link only briefly. One that stays down has a fault of its own. */
        boolean accountsFor(LinkHistory other, Instant now) {
            boolean brief = cause().equals(Cause.DISK_SLOW) || cause().equals(Cause.LINK_FLAPPING);
            return affects(other) && !(brief && other.failedForLong(now));
        }
    }

    List<Fault> all() {
        List<Fault> faults = new ArrayList<>();
        MemberCase leader = isMesh() || file.leaders().size() != 1
                ? null
                : file.member(file.leaders().get(0));
        for (MemberCase member : file.committee()) {
            Stream.of(
                            disk(member),
                            leader == null ? null : interrupted(member, leader),
                            flapping(member),
                            slowLink(member),
                            onlyHeartbeats(member),
                            leader == null ? null : notRejoined(member, leader),
                            leader == null ? null : stuck(member, leader),
                            leader == null ? null : forwardsNothing(member, leader))
                    .filter(Objects::nonNull)
                    .findFirst()
                    .ifPresent(hypothesis -> faults.add(new Fault(hypothesis, null)));
        }
        for (LinkHistory link : file.history().links()) {
            // Dropped large packets also break a link again and again.
            boolean ofAnEnd = faults.stream()
                    .anyMatch(fault -> (fault.cause().equals(Cause.LINK_FLAPPING)
                                    || file.runbook().has(fault.cause(), Behaviour.HEARTBEATS_ONLY))
                            && fault.affects(link));
            if (flaps(link) && !ofAnEnd) {
                Step step = Step.of(Cause.LINK_FLAPPING).with("link", link.name());
                faults.add(new Fault(flapping(link.name(), "the link ", link.interruptions(), step), link));
            }
            MemberHistory receiver = link.onlyEndDown(now);
            if (receiver != null
                    && !link.isSaturated(now)
                    && !link.first().isReconnecting(now)
                    && !link.second().isReconnecting(now)) {
                String sender = (link.first().equals(receiver) ? link.second() : link.first()).name();
                String fact = "nothing from " + sender + " has reached " + receiver.name() + " since "
                        + Fact.time(link.since());
                faults.add(new Fault(oneWay(sender, receiver.name(), fact, "the other direction is up"), link));
            }
        }
        return faults;
    }

    /** The member's own metrics show its disk. On one that is known to be slow, only a wait well beyond its usual fsync is a stall. */
    private @Nullable Hypothesis disk(MemberCase member) {
        Signals signals = member.answers() ? member.history().observed().signals() : Signals.NONE;
        double waited = signals.get(DiskSync.WAIT_SIGNAL);
        if (waited >= DiskSync.STALL_SECONDS && !(waited < 2 * signals.get(Signal.FSYNC_P99))) {
            String fact = "the WAL fsync count of " + member.name()
                    + " stands still while entries wait, and it sends no Raft messages";
            return Hypothesis.proven(
                    Cause.DISK_STALLED, member.name(), facts(fact), () -> Step.of(Cause.DISK_STALLED, member));
        }
        // The percentile stays high for a while after one stall.
        boolean slow = signals.has(Signal.FSYNC_P99)
                ? DiskSync.isSlow(signals, file.plan())
                        && !(signals.get(DiskSync.MEAN_SIGNAL) <= file.plan().limit(Limit.FSYNC_SECONDS))
                : member.answers() && file.stands(Condition.FSYNC_SLOW, member.name());
        Verdict latency = file.verdicts().of(Condition.FSYNC_SLOW, member.name());
        boolean lasted = latency != null
                && StandingVerdicts.stands(latency)
                && !now.isBefore(latency.since().plus(EarlierCauses.CONFIRMATION));
        return slow
                ? of(Cause.DISK_SLOW, member, "the log writes of " + member.name() + " are slow", false, Reach.ALL)
                        .provenIf(lasted)
                : null;
    }

    /** Brief interruptions of its scrapes, of several of its links, or of its contact with the leader. */
    private @Nullable Hypothesis flapping(MemberCase member) {
        MemberHistory history = member.history();
        List<Episodes> links = file.history().links().stream()
                .filter(link -> link.hasEnd(history) && flaps(link))
                .map(LinkHistory::interruptions)
                .sorted(Comparator.comparing(Episodes::firstAt))
                .toList();
        Episodes episodes = history.interruptions().flaps(now) >= MIN_FLAPS
                ? history.interruptions()
                : links.size() > 1
                        ? links.get(0)
                        : history.replication().contact().losses();
        return episodes.flaps(now) < MIN_FLAPS || member.gone()
                ? null
                : flapping(
                        member.name(),
                        "the network of ",
                        episodes,
                        Step.of(isMesh() ? Cause.LINK_FLAPPING : "link-flapping.inferred", member));
    }

    private boolean flaps(LinkHistory link) {
        return link.interruptions().flaps(now) >= MIN_FLAPS && !link.isSaturated(now);
    }

    private Hypothesis flapping(String subject, String kind, Episodes episodes, Step step) {
        String fact = kind + subject + " has failed briefly " + episodes.flaps(now) + " times since "
                + Fact.time(episodes.firstAt());
        // An interruption is noticed some seconds after it begins.
        Reach reach = new Reach(episodes.firstAt().minus(CaseFile.SETTLES), null, null, false, false, true);
        List<Fact> proof = isMesh() ? facts("no process stopped or restarted in between") : List.of();
        return new Hypothesis(
                Cause.LINK_FLAPPING, subject, facts(fact), proof, List.of(), () -> step, reach.during(episodes));
    }

    /** Entries or heartbeats arrive, but late. */
    private @Nullable Hypothesis slowLink(MemberCase member) {
        Episodes losses = member.history().replication().leaderLosses();
        if (member.history().fallsBehind(now)) {
            String fact = member.name() + " receives entries, but too slowly to catch up or to keep its "
                    + file.term("leader");
            return of(Cause.NETWORK_SLOW, member, fact, isMesh(), Reach.NETWORK);
        }
        if (losses.flaps(now) < MIN_LEADER_LOSSES
                || file.history().links().stream().anyMatch(this::flaps)) {
            return null;
        }
        String fact = member.name() + " has lost its " + file.term("leader") + " " + losses.flaps(now) + " times since "
                + Fact.time(losses.firstAt()) + ", although that stayed in office";
        return of(Cause.NETWORK_SLOW, member, fact, false, Reach.NETWORK.during(losses));
    }

    /** All of several followers keep losing a leader that stays in office. Their networks are hardly at fault together. */
    private @Nullable Hypothesis interrupted(MemberCase follower, MemberCase leader) {
        List<MemberCase> followers = file.committee().stream()
                .filter(member -> !member.equals(leader))
                .toList();
        if (followers.size() < 2
                || !followers.contains(follower)
                || !followers.stream().allMatch(member -> losses(member).flaps(now) >= MIN_FLAPS)) {
            return null;
        }
        Episodes losses = losses(follower);
        if (leader.history().observed().leadsSince().isAfter(losses.firstAt())) {
            return null;
        }
        String fact = "all " + file.term("followers") + " of " + leader.name()
                + " have lost it repeatedly, although it stayed in office";
        return of(Cause.LEADER_INTERRUPTED, leader, fact, false, Reach.ALL.during(losses));
    }

    /** When it lost its leader, or only the contact with it, whichever it reports more often. */
    private Episodes losses(MemberCase follower) {
        Episodes contact = follower.history().replication().contact().losses();
        Episodes leader = follower.history().replication().leaderLosses();
        return contact.flaps(now) > leader.flaps(now) ? contact : leader;
    }

    /** A follower keeps its leader and responds to it, and waits neither for its disk nor to apply entries, yet it gets none. */
    private @Nullable Hypothesis onlyHeartbeats(MemberCase member) {
        Instant since = member.stuckSince();
        Signals signals = member.history().observed().signals();
        boolean idle = signals.get(DiskSync.WAIT_SIGNAL) < DiskSync.STALL_SECONDS
                && signals.get(Signal.APPLIED_INDEX) >= signals.get(Signal.COMMIT_INDEX);
        String cause = file.runbook().causeWith(Behaviour.HEARTBEATS_ONLY);
        if (cause == null
                || since == null
                || !idle
                || !Claim.of(signals).hearsLeader()
                || Claim.of(signals).leads()) {
            return null;
        }
        String fact = member.name() + " exchanges heartbeats with its " + file.term("leader")
                + ", but has received no entries since " + Fact.time(since);
        return of(cause, member, fact, false, Reach.NETWORK);
    }

    /** Open connections survive a new firewall rule or an outdated address list, so such a fault first shows after a restart. */
    private @Nullable Hypothesis notRejoined(MemberCase member, MemberCase leader) {
        Instant since = member.history().awaitsLeaderSince();
        if (since == null
                || now.isBefore(since.plus(ProcessFacts.JOINS_WITHIN))
                || file.state().topology() != Topology.LEADER) {
            return null;
        }
        String fact = member.name() + " is running again, but has received no entries from " + leader.name() + " since "
                + Fact.time(since);
        return of(Cause.MEMBER_NOT_REJOINED, member, fact, false, Reach.ALL);
    }

    /** It keeps its leader, or its followers, while its index stands still. No metric shows the disk, so the step tests it first. */
    private @Nullable Hypothesis stuck(MemberCase member, MemberCase leader) {
        Instant since = member.stuckSince();
        boolean waitsForPeer = member.equals(leader)
                && file.committee().stream().anyMatch(peer -> !peer.equals(member) && peer.stuckSince() != null);
        Truth heard = member.equals(leader)
                ? Truth.TRUE
                : truth(member.history().replication().contact().hearsHeartbeats());
        if (since != null && member.history().replication().contact().hasStoredAll()) {
            return cutOff(member, leader, since);
        }
        if (since == null || waitsForPeer || (heard != Truth.TRUE && now.isBefore(since.plus(NOTICES_CUT)))) {
            return null;
        }
        if (heard == Truth.FALSE) {
            return oneWay(
                    leader.name(),
                    member.name(),
                    member.name() + " reaches " + leader.name() + ", but receives no heartbeats");
        }
        List<Fact> facts = new ArrayList<>(facts("the " + file.term("index") + " of " + member.name()
                + " has not advanced since " + Fact.time(since) + ", while writes wait"));
        facts.add(new Fact(heard, () -> (heard == Truth.TRUE ? "" : "whether ") + "heartbeats still pass"));
        return Hypothesis.likely(
                Cause.DISK_STALLED, member.name(), facts, () -> Step.of("disk-stalled.inferred", member));
    }

    /** If none of several followers receives anything, it is the leader that is cut off. */
    private Hypothesis cutOff(MemberCase member, MemberCase leader, Instant since) {
        long stuck = file.committee().stream()
                .filter(each -> !each.equals(leader) && each.stuckSince() != null)
                .count();
        boolean all = stuck > 1 && stuck >= file.committee().size() - 1;
        String fact =
                member.name() + " has stored all that it received, but nothing has arrived since " + Fact.time(since);
        Step step = Step.of("network-partition.inferred", all ? leader : member).with("follower", member.name());
        return new Hypothesis(
                Cause.NETWORK_PARTITION, null, facts(fact), List.of(), List.of(), () -> step, Reach.NETWORK);
    }

    private static Truth truth(@Nullable Boolean value) {
        return value == null ? Truth.UNKNOWN : Truth.of(value);
    }

    /** A follower is current, but the checks that it forwards fail, while the leader's own keep passing. */
    private @Nullable Hypothesis forwardsNothing(MemberCase member, MemberCase leader) {
        CheckFailure failed = member.history().replication().contact().failedForward();
        return failed != null
                        && leader.history().observed().checks().stream()
                                .anyMatch(check -> check.kind()
                                                == failed.check().kind()
                                        && check.passed()
                                        && check.at().isAfter(failed.since().plus(CaseFile.SETTLES)))
                ? oneWay(
                        member.name(),
                        leader.name(),
                        member.name() + " fails to forward requests: \""
                                + failed.check().error() + "\"")
                : null;
    }

    private static Hypothesis oneWay(String sender, String receiver, String fact, String... support) {
        Step step = new Step(
                Cause.LINK_ONE_WAY + (support.length == 0 ? ".inferred" : ""),
                sender,
                Map.of("receiver", receiver, "fact", fact));
        return new Hypothesis(
                Cause.LINK_ONE_WAY,
                new Link(sender, receiver).name(),
                facts(fact),
                facts(support),
                List.of(),
                () -> step,
                Reach.NETWORK);
    }

    /** In a mesh, the members report their links, which tells a network from a disk. */
    private boolean isMesh() {
        return file.plan().catalogue().topology() == Topology.MESH;
    }

    private static Hypothesis of(String cause, MemberCase member, String fact, boolean supported, Reach reach) {
        return new Hypothesis(
                cause,
                member.name(),
                facts(fact),
                supported ? facts(fact) : List.of(),
                List.of(),
                () -> Step.of(cause, member),
                reach);
    }

    private static List<Fact> facts(String... texts) {
        return Stream.of(texts).map(text -> Fact.observed(() -> text)).toList();
    }
}
