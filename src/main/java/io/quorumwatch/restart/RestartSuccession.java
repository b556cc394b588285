package io.quorumwatch.restart;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.restart.RestartAdvice.Reason;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.Sites;
import io.quorumwatch.state.StalledStandbys;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks what a count of voters does not show: that the members that remain include a leader, and the followers that it needs to commit.
 * A missing signal is no obstacle, unless the profile names the setting behind it.
 */
record RestartSuccession(
        ClusterState state,
        ObservedMember target,
        List<ObservedMember> remaining,
        Map<Signal, String> settings,
        Instant now) {

    /** How long a leader may take to lower the failure tolerance that it reports. */
    private static final Duration TOLERANCE_DELAY = Duration.ofSeconds(30);

    private static final String SPARE_VOTERS = "spare-voters";
    private static final String MAX_TAKEOVER_LAG = "max-takeover-lag";

    /** Above 0 on a member whose restart will raise a setting that must not be lower on a follower than on its leader. */
    private static final String RAISE_PENDING = "raise-pending";

    /** The leader's attribute with the comma-separated identities of the followers that it waits for, and would not replace. */
    private static final String AWAITED_FOLLOWERS = "awaited-followers";

    /** The value of that attribute while the leader replaces any follower that it loses. */
    private static final String NO_FOLLOWER = "-";

    /** The explanation may contain terminology placeholders, and {@code {member}} for the member to be restarted. */
    record Obstacle(Reason reason, List<ObservedMember> members, String explanation) {}

    Optional<Obstacle> check(ObservedMember leader) {
        return checkVotes(leader)
                .or(this::checkUnverifiedLearners)
                .or(() -> checkRoles(leader))
                .or(() -> checkAwaited(leader))
                .or(() -> checkOrder(leader));
    }

    /** A follower that no longer confirms commits has stopped them already, and may need the restart. */
    private Optional<Obstacle> checkAwaited(ObservedMember leader) {
        List<String> awaited = Stream.ofNullable(leader.status().attributes().get(AWAITED_FOLLOWERS))
                .flatMap(names -> Stream.of(names.split(",", -1)))
                .filter(name -> !name.isEmpty() && !name.equals(NO_FOLLOWER))
                .toList();
        if (awaited.isEmpty()
                || target.current(Signal.CAN_CONFIRM) == 0
                || state.service(now).fails()) {
            return Optional.empty();
        }
        if (target.identity() == null && !target.equals(leader) && !target.stopped()) {
            return Optional.of(
                    new Obstacle(
                            Reason.NEEDED_TO_COMMIT,
                            List.of(target),
                            "Writes may stop without {member}: each commit waits for a named {term:follower}, and {member} does not report its own name."
                                    + hint(Signal.CONFIRMATIONS_NEEDED)
                                    + " This ends when another running {term:follower} can take the place of the named one, or commits wait for none."));
        }
        if (awaited.stream().noneMatch(name -> name.equalsIgnoreCase(target.identity()))) {
            return Optional.empty();
        }
        return Optional.of(
                new Obstacle(
                        Reason.NEEDED_TO_COMMIT,
                        List.of(target),
                        "Writes would stop without {member}: each commit waits for it, and no other {term:follower} would take its place."
                                + hint(Signal.CONFIRMATIONS_NEEDED)
                                + " This ends when the setting names another running {term:follower} too, or no longer names {member}."));
    }

    private Optional<Obstacle> checkOrder(ObservedMember leader) {
        List<ObservedMember> pending = remaining.stream()
                .filter(member -> member.signals().isTrue(RAISE_PENDING))
                .toList();
        if (!leader.equals(target) || !target.signals().isTrue(RAISE_PENDING) || pending.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Obstacle(
                Reason.PROFILE_CONSTRAINT,
                pending,
                "The restart of {member} applies a raised setting, and {term:followers} with the lower value would then fail. Restart "
                        + names(pending) + " first."));
    }

    /** Without a member list, only the leader's failure tolerance shows whether a configured learner really had no vote. */
    private Optional<Obstacle> checkUnverifiedLearners() {
        if (state.membership().listed()
                || state.plan().catalogue().metrics(SPARE_VOTERS).isEmpty()) {
            return Optional.empty();
        }
        Instant noticed = now.minus(TOLERANCE_DELAY);
        List<ObservedMember> failed = state.members().stream()
                .filter(member ->
                        !member.equals(target) && !state.membership().voters().contains(member.name()))
                .filter(member ->
                        member.failingSince() != null && member.failingSince().isAfter(noticed))
                .toList();
        return failed.isEmpty()
                ? Optional.empty()
                : Optional.of(new Obstacle(
                        Reason.NEEDED_TO_COMMIT,
                        failed,
                        "Just failed, and may have had a vote: " + names(failed) + ". Retry after "
                                + TOLERANCE_DELAY.toSeconds() + " s, when the {term:leader} has noticed."));
    }

    private Optional<Obstacle> checkVotes(ObservedMember leader) {
        long needed = (long) leader.signals().get(Signal.MEMBERS_NEEDED);
        if (remaining.size() >= needed) {
            return Optional.empty();
        }
        return Optional.of(new Obstacle(
                Reason.NEEDED_TO_COMMIT,
                List.of(target),
                "Some {term:members} may not vote, so a quorum is certain only with " + needed + " of them, and "
                        + remaining.size()
                        + " would serve without {member}. Restore any that are down. To identify the voters, let the agent read the"
                        + " member list, or set committee-size and give each non-voter `role: learner`."));
    }

    private Optional<Obstacle> checkRoles(ObservedMember leader) {
        if (!leader.equals(target)) {
            boolean confirmsNothing = target.current(Signal.CAN_CONFIRM) == 0
                    || StalledStandbys.blocking(state, leader, now).contains(target);
            return confirmsNothing ? Optional.empty() : checkCommits(List.of(leader));
        }
        if (!remaining.isEmpty() && remaining.stream().noneMatch(member -> isProven(member, Signal.CAN_LEAD))) {
            return unknown(Signal.CAN_LEAD, remaining)
                    .or(() -> Optional.of(new Obstacle(
                            Reason.NO_SUCCESSOR,
                            remaining,
                            "No serving {term:follower} is eligible to take over from {member}." + hint(Signal.CAN_LEAD)
                                    + " This ends when a successor is ready.")));
        }
        return checkCommits(remaining.stream()
                        .filter(member -> !member.signals().isFalse(Signal.CAN_LEAD))
                        .toList())
                .or(this::checkReplay)
                .or(this::checkLag);
    }

    /** Some systems promote no follower that is too far behind, even if it advances. */
    private Optional<Obstacle> checkLag() {
        List<ObservedMember> eligible = remaining.stream()
                .filter(member -> isProven(member, Signal.CAN_LEAD))
                .toList();
        if (eligible.isEmpty() || !eligible.stream().allMatch(this::exceedsTakeoverLag)) {
            return Optional.empty();
        }
        return Optional.of(new Obstacle(
                Reason.NO_SUCCESSOR,
                eligible,
                "Further behind than the {term:cluster} allows for a takeover: " + names(eligible)
                        + ". This ends when one has caught up."));
    }

    /** Compares with the leader's previous scrape, so that writes between the scrapes of two members do not count as lag. */
    private boolean exceedsTakeoverLag(ObservedMember follower) {
        MemberReading earlier = target.previousSuccess();
        return earlier != null
                && earlier.signals().get(Signal.COMMIT_INDEX)
                                - follower.signals().get(Signal.COMMIT_INDEX)
                        > follower.signals().get(MAX_TAKEOVER_LAG);
    }

    /** A successor is chosen by what it has received, so one that does not replay may win over one that does. */
    private Optional<Obstacle> checkReplay() {
        List<ObservedMember> stalled = candidates(ReplayProgress.STALLED);
        if (!stalled.isEmpty()) {
            List<ObservedMember> ready = candidates(ReplayProgress.READY).stream()
                    .filter(member -> remaining.contains(member) && isProven(member, Signal.CAN_LEAD))
                    .toList();
            String alternative = ready.isEmpty()
                    ? ""
                    : " Or switch over first, and name " + ready.get(0).name() + " as the candidate.";
            return Optional.of(new Obstacle(
                    Reason.NO_SUCCESSOR,
                    stalled,
                    "Replay stands still on " + names(stalled) + ", so a takeover from {member} could hang."
                            + " End the queries that block replay, or resume it if it is paused."
                            + " This ends when replay advances."
                            + alternative));
        }
        List<ObservedMember> unproven = candidates(ReplayProgress.UNPROVEN);
        return unproven.isEmpty()
                ? Optional.empty()
                : Optional.of(new Obstacle(
                        Reason.NO_SUCCESSOR,
                        unproven,
                        "Replay has not been seen to advance on " + names(unproven)
                                + " yet. Retry after the next scrape."));
    }

    /** A member that fails its clients or our scrapes can still be elected. */
    private List<ObservedMember> candidates(ReplayProgress progress) {
        return state.members().stream()
                .filter(member -> !member.equals(target) && !member.stopped())
                .filter(member -> !member.signals().isFalse(Signal.CAN_LEAD) && ReplayProgress.of(member) == progress)
                .toList();
    }

    private static String names(List<ObservedMember> members) {
        return members.stream().map(ObservedMember::name).sorted().collect(Collectors.joining(", "));
    }

    /** Any of the possible leaders may win, so each must be able to commit. */
    private Optional<Obstacle> checkCommits(List<ObservedMember> possibleLeaders) {
        long needed = state.members().stream()
                .mapToDouble(member -> member.current(Signal.CONFIRMATIONS_NEEDED))
                .filter(value -> !Double.isNaN(value))
                .mapToLong(value -> (long) Math.ceil(value))
                .max()
                .orElse(-1);
        if (needed < 0) {
            return unknown(Signal.CONFIRMATIONS_NEEDED, List.of(target));
        }
        long confirming = possibleLeaders.stream()
                .mapToLong(leader -> remaining.stream()
                        .filter(member -> !member.equals(leader) && isProven(member, Signal.CAN_CONFIRM))
                        .filter(member -> Sites.mayConfirm(member, leader))
                        .count())
                .min()
                .orElse(0);
        if (confirming >= needed) {
            return Optional.empty();
        }
        List<ObservedMember> followers = remaining.stream()
                .filter(member -> !possibleLeaders.equals(List.of(member)))
                .toList();
        return unknown(Signal.CAN_CONFIRM, followers)
                .or(
                        () -> Optional.of(
                                new Obstacle(
                                        Reason.NEEDED_TO_COMMIT,
                                        List.of(target),
                                        "Writes would stop without {member}: each commit needs the confirmation of "
                                                + needed
                                                + (needed == 1 ? " {term:follower}" : " {term:followers}") + ", and "
                                                + confirming
                                                + " would remain." + otherSites(possibleLeaders)
                                                + hint(Signal.CONFIRMATIONS_NEEDED)
                                                + " This ends when another member can confirm commits, or fewer confirmations are required.")));
    }

    private String otherSites(List<ObservedMember> possibleLeaders) {
        List<ObservedMember> excluded = remaining.stream()
                .filter(member -> possibleLeaders.stream()
                        .anyMatch(leader -> !leader.equals(member) && !Sites.mayConfirm(member, leader)))
                .toList();
        return excluded.isEmpty() ? "" : " Excluded by synchronous_cross_site: " + names(excluded) + ".";
    }

    private boolean isProven(ObservedMember member, Signal ability) {
        return member.signals().has(ability) ? member.signals().isTrue(ability) : !settings.containsKey(ability);
    }

    private Optional<Obstacle> unknown(Signal signal, List<ObservedMember> members) {
        List<ObservedMember> lacking = members.stream()
                .filter(member -> settings.containsKey(signal) && Double.isNaN(member.current(signal)))
                .toList();
        return lacking.isEmpty()
                ? Optional.empty()
                : Optional.of(new Obstacle(
                        Reason.SETTING_UNKNOWN,
                        lacking,
                        "Cannot read " + settings.get(signal)
                                + ", which decides whether writes continue without {member}."
                                + " This ends when the agent can read it; see `quorumwatch check --live`."));
    }

    private String hint(Signal signal) {
        return settings.containsKey(signal) ? " See " + settings.get(signal) + "." : "";
    }
}
