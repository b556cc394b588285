package io.quorumwatch.recovery;

import io.quorumwatch.bus.Prose;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.recovery.RecoveryAdvice.Refusal;
import io.quorumwatch.recovery.Survey.Member;
import io.quorumwatch.recovery.Survey.Sight;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds the first reason why following a plan could destroy data that is still there. */
final class Refusals {

    static final String PARTITION =
            "Silence may be a partition: a member that the agent cannot reach may still run, and serve clients.";

    private final Survey survey;
    private final RecoveryRequest request;
    private final boolean led;
    private final boolean dcsDown;

    Refusals(Survey survey, RecoveryRequest request, boolean led, boolean dcsDown) {
        this.survey = survey;
        this.request = request;
        this.led = led;
        this.dcsDown = dcsDown;
    }

    Optional<RecoveryAdvice> first() {
        return Stream.<Supplier<Optional<RecoveryAdvice>>>of(
                        this::notLost,
                        this::mayHoldData,
                        this::emptyMember,
                        this::undeclared,
                        this::unknownVoters,
                        this::dcs,
                        this::nothingLost,
                        this::hasLeader,
                        this::enoughSurvive)
                .flatMap(check -> check.get().stream())
                .findFirst();
    }

    private Optional<RecoveryAdvice> notLost() {
        return about(
                member -> member.lost() && member.sight() == Sight.DATA,
                Refusal.NOT_LOST,
                "Declared lost, but responding with the cluster's data: %s. Correct --lost.");
    }

    private Optional<RecoveryAdvice> mayHoldData() {
        return about(
                member -> member.lost() && (member.sight() == Sight.UNCLEAR || member.sight() == Sight.UNREADABLE),
                Refusal.MAY_HOLD_DATA,
                "Declared lost, but possibly still running with the cluster's data: %s. Look at the data directory there."
                        + " Stop an empty replacement, wait until its peers have noticed, and run this command again.");
    }

    private Optional<RecoveryAdvice> emptyMember() {
        return about(
                member -> !member.lost() && member.sight() == Sight.EMPTY && (member.votes() || !led),
                Refusal.EMPTY_MEMBER,
                "Responding without the cluster's data: %s. An empty replacement is no survivor."
                        + " Check that the right disk is mounted, and otherwise add it to --lost.");
    }

    private Optional<RecoveryAdvice> undeclared() {
        if (led && !request.lostDcs()) {
            return about(
                    member -> !member.lost() && member.votes() && !member.responds(),
                    Refusal.UNDECLARED,
                    "The cluster has a leader, but the agent does not see every voter: %s. Before you replace a member,"
                            + " bring such a voter back, add it to the agent's configuration, or add it to --lost. "
                            + PARTITION);
        }
        return about(
                member -> !member.lost() && member.isListed() && !member.survives(),
                Refusal.UNDECLARED,
                "Not responding, and not declared lost: %s. Bring back what you can, which loses nothing. Add a member to"
                        + " --lost if its data is gone, or to --intact if it has its data and cannot respond. "
                        + PARTITION);
    }

    private Optional<RecoveryAdvice> unknownVoters() {
        return when(
                survey.unnamedVoters() > 0,
                Refusal.UNKNOWN_VOTERS,
                "The agent cannot name " + survey.unnamedVoters() + " of the voters. Add them to its configuration.");
    }

    private Optional<RecoveryAdvice> dcs() {
        if (request.lostDcs()) {
            return when(!dcsDown, Refusal.DCS_WORKS, "No member reports that its DCS is unreachable.");
        }
        return when(
                dcsDown,
                Refusal.DCS_DOWN,
                "The DCS is unreachable. Repair it first, and stop no member. If its data is gone for good, add --lost-dcs.");
    }

    private Optional<RecoveryAdvice> nothingLost() {
        return when(
                request.lost().isEmpty() && !request.lostDcs(),
                Refusal.NOTHING_LOST,
                "No member is declared lost. Name those whose data is gone for good with --lost.");
    }

    /** A leader without a majority among the survivors is about to step down, or else the lost members still vote. */
    private Optional<RecoveryAdvice> hasLeader() {
        List<Member> voters = survey.where(member -> member.votes() && member.responds());
        boolean serves = voters.size() >= survey.majority()
                && voters.stream().anyMatch(member -> member.signals().isTrue(Signal.LEADS));
        return when(
                led && !serves && !request.lostDcs(),
                Refusal.HAS_LEADER,
                "The survivors still report a leader, so a forced recovery could leave two clusters. " + PARTITION
                        + " If the members were lost only just now, run this command again in a minute.");
    }

    private Optional<RecoveryAdvice> enoughSurvive() {
        if (led || request.lostDcs()) {
            return Optional.empty();
        }
        if (survey.majority() == 0) {
            return about(
                    member -> member.survives() && member.name().equals(survey.lastLeader()),
                    Refusal.PRIMARY_SURVIVES,
                    "%s led last and is not lost. Bring it back, which loses nothing, and then run this command again.");
        }
        List<Member> voters = survey.where(member -> member.votes() && member.survives());
        return when(
                voters.size() >= survey.majority(),
                Refusal.MAJORITY_SURVIVES,
                "A majority survives: " + Prose.list(Survey.names(voters))
                        + ". Start, unseal or reconnect them, which loses"
                        + " nothing. When they have a leader, run this command again to replace the lost members.");
    }

    private Optional<RecoveryAdvice> about(Predicate<Member> filter, Refusal refusal, String message) {
        List<String> names = Survey.names(survey.where(filter));
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(refusal.because(message.replace("%s", Prose.list(names))));
    }

    private static Optional<RecoveryAdvice> when(boolean applies, Refusal refusal, String message) {
        return applies ? Optional.of(refusal.because(message)) : Optional.empty();
    }
}
