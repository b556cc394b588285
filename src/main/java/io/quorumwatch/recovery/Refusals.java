package io.quorumwatch.recovery;

import io.quorumwatch.bus.Prose;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.recovery.RecoveryAdvice.Refusal;
import io.quorumwatch.recovery.Survey.Member;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the first reason why following a plan could destroy data that is still there. Each refusal says what would end it. */
final class Refusals {

    static final String PARTITION =
            "Silence may be a partition: a member that the agent cannot reach may still run, and serve clients.";

    private final Survey survey;
    private final RecoveryRequest request;
    private final boolean led;
    private final boolean dcsUnreachable;

    /** The name of the DCS, if the agent watches it and it is proven not to serve. The members report that late. */
    private final @Nullable String failedDcs;

    Refusals(Survey survey, RecoveryRequest request, boolean led, boolean dcsUnreachable, @Nullable String failedDcs) {
        this.survey = survey;
        this.request = request;
        this.led = led;
        this.dcsUnreachable = dcsUnreachable;
        this.failedDcs = failedDcs;
    }

    Optional<RecoveryAdvice> first() {
        return Stream.<Supplier<Optional<RecoveryAdvice>>>of(
                        this::notLost,
                        this::moved,
                        this::mayHoldData,
                        this::emptyMember,
                        this::changed,
                        this::unmatched,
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
                member -> member.name() + ", watched since " + survey.dated(member.firstSeenAt()),
                Refusal.NOT_LOST,
                "Declared lost, but responding with data: %s. Take such a member out of --lost. If its data is damaged,"
                        + " or it started empty before the agent saw the original, stop it and then ask again.");
    }

    private Optional<RecoveryAdvice> moved() {
        return about(
                member -> member.lost() && member.sight() == Sight.MOVED,
                member -> member.name() + " at " + member.known().address(),
                Refusal.MAY_HOLD_DATA,
                "Declared lost, but started at another address: %s. Put its new address in the agent's configuration, and"
                        + " reload the agent. It needs another plan only if it is lost there too.");
    }

    private Optional<RecoveryAdvice> mayHoldData() {
        return about(
                member -> member.lost() && member.sight() != Sight.EMPTY && member.sight() != Sight.SILENT,
                Refusal.MAY_HOLD_DATA,
                "Declared lost, but possibly still running with the cluster's data: %s. Look at its data directory."
                        + " If the data is there, move the member from --lost to --intact. If not, stop it, and ask again when"
                        + " its peers have noticed. If it has moved, or only a proxy listens there, give the agent the member's"
                        + " own address. `quorumwatch status` shows why the agent cannot read a member.");
    }

    private Optional<RecoveryAdvice> emptyMember() {
        return about(
                member -> !member.lost() && member.sight() == Sight.EMPTY && (member.votes() || !led),
                member -> member.name() + (member.position() == null ? "" : " at position " + member.position()),
                Refusal.EMPTY_MEMBER,
                "Responding with no data, or far less than the cluster had: %s. Check that the right disk is mounted."
                        + " Add an empty replacement to --lost. If its disk does have the data to keep, stop it and add it to --intact.");
    }

    private Optional<RecoveryAdvice> changed() {
        return about(
                member -> !member.lost() && member.sight() == Sight.CHANGED && (member.votes() || !led),
                member -> member.name() + ", recorded at "
                        + survey.dated(
                                member.known().seenAt() == null
                                        ? survey.known().ledAt()
                                        : member.known().seenAt()),
                Refusal.UNDECLARED,
                "Responding with another id or cluster id, or a lower position, than the agent remembers: %s. That record may"
                        + " be outdated, so look at the member's data. Add it to --intact if it has the cluster's data."
                        + " If it is an empty replacement, stop it and add it to --lost.");
    }

    /** A plan would treat a member that has two names as two members. */
    private Optional<RecoveryAdvice> unmatched() {
        List<String> listed = Survey.names(
                survey.where(member -> !member.configured() && member.known().seenAt() == null));
        return about(
                member -> !listed.isEmpty()
                        && member.known().identity() == null
                        && member.firstSeenAt() == null
                        && (member.lost() || !led),
                Refusal.UNKNOWN_VOTERS,
                "The agent has never reached %s, and cannot match that with " + Prose.list(listed)
                        + " in the cluster's member list."
                        + " Use the list's names in the agent's configuration, and reload the agent.");
    }

    private Optional<RecoveryAdvice> undeclared() {
        if (led && !request.lostDcs()) {
            return about(
                    member -> !member.lost() && member.votes() && !member.responds(),
                    Refusal.UNDECLARED,
                    "The cluster has a leader, but the agent does not see every voter: %s. Before you replace a member,"
                            + " bring such a voter back, or give the agent its current address. Add it to --lost only if its data is gone."
                            + " If the leader is an empty replacement, stop it and its followers instead. "
                            + PARTITION);
        }
        return about(
                member -> !member.lost() && !member.excluded() && !member.survives(),
                Refusal.UNDECLARED,
                "Not responding, and not declared lost: %s. Bring back what you can, which loses nothing. Add a member to"
                        + " --lost if its data is gone, or to --intact if it has its data and cannot respond."
                        + " If it has left for good, remove it from the agent's configuration. "
                        + PARTITION);
    }

    private Optional<RecoveryAdvice> unknownVoters() {
        return when(
                survey.unnamedVoters() > 0,
                Refusal.UNKNOWN_VOTERS,
                "The agent cannot name " + survey.unnamedVoters()
                        + " of the voters. Add them to its configuration, also if they are gone, and reload it.");
    }

    private Optional<RecoveryAdvice> dcs() {
        if (request.lostDcs()) {
            return when(
                    !dcsUnreachable,
                    Refusal.DCS_WORKS,
                    "No member reports that its DCS is unreachable. Leave out --lost-dcs if the DCS works."
                            + " Otherwise keep a survivor running, where the agent notices the loss after 20 s.");
        }
        if (failedDcs != null && !survey.survivors().isEmpty()) {
            return Optional.of(Refusal.DCS_DOWN.because(
                    "The agent sees the DCS as down. Repair it first, and stop no member; `quorumwatch explain "
                            + failedDcs
                            + "` says how. If the members still reach it, restore the agent's access instead."
                            + " If all its data is gone for good, add --lost-dcs."));
        }
        return when(
                dcsUnreachable,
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
                        + " This ends within a minute of the leader's stop. If it lasts, a member that you declared lost"
                        + " still runs: take it out of --lost, or power its host off.");
    }

    private Optional<RecoveryAdvice> enoughSurvive() {
        if (led || request.lostDcs()) {
            return Optional.empty();
        }
        if (survey.majority() == 0) {
            return about(
                    member -> member.survives()
                            && member.name().equals(survey.known().leader())
                            && request.from() == null,
                    Refusal.PRIMARY_SURVIVES,
                    "%s led at " + survey.dated(survey.known().ledAt())
                            + " and is not lost. Bring it back, which loses nothing,"
                            + " and ask again when it leads. If it runs and does not take the lead, or another member has led since, name the newest survivor in --from.");
        }
        List<Member> voters = survey.where(member -> member.votes() && member.survives());
        return when(
                voters.size() >= survey.majority(),
                Refusal.MAJORITY_SURVIVES,
                "A majority survives: " + Prose.list(Survey.names(voters))
                        + ". Start, unseal or reconnect them, which loses"
                        + " nothing. When they have a leader, run this command again to replace the lost members."
                        + " If they elect none because their addresses or the member list have changed, follow the linked procedure.");
    }

    private Optional<RecoveryAdvice> about(Predicate<Member> filter, Refusal refusal, String message) {
        return about(filter, Member::name, refusal, message);
    }

    private Optional<RecoveryAdvice> about(
            Predicate<Member> filter, Function<Member, String> label, Refusal refusal, String message) {
        List<String> names = survey.where(filter).stream().map(label).toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(refusal.because(message.replace("%s", Prose.list(names))));
    }

    private static Optional<RecoveryAdvice> when(boolean applies, Refusal refusal, String message) {
        return applies ? Optional.of(refusal.because(message)) : Optional.empty();
    }
}
