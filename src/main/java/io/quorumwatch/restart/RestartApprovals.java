package io.quorumwatch.restart;

import io.quorumwatch.bus.Situation;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.state.ClusterState;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Restart advice for the steps of one evaluation. It decides once for each member, exactly as {@link RestartAdvice} does. */
public final class RestartApprovals {

    private record Decision(@Nullable Prerequisite prerequisite, String price) {}

    private final Map<String, Decision> decisions = new HashMap<>();
    private final Function<String, Decision> decide;
    private final StartPause startPause;

    public RestartApprovals(
            ClusterState state,
            Supplier<List<Verdict>> verdicts,
            List<Situation> situations,
            DcsHealth dcs,
            Instant now) {
        startPause = new StartPause(state, now);
        decide = member -> {
            if (state.member(member) == null) {
                return new Decision(null, "");
            }
            RestartCase restart = RestartCase.of(state, verdicts.get(), situations, member, now);
            RestartAdvice advice = new RestartCheck(restart, dcs).advise(Instant.MIN);
            AdviceComposer composer = new AdviceComposer(restart);
            return advice.safe()
                    ? approved(restart, advice, composer)
                    : new Decision(
                            Prerequisite.of(
                                    advice,
                                    member,
                                    restart.awaitedVoters(),
                                    composer.wayOut(advice),
                                    state.plan().watched()),
                            "");
        };
    }

    private static Decision approved(RestartCase restart, RestartAdvice advice, AdviceComposer composer) {
        String member = restart.target().name();
        return restart.state().approvals().stream()
                .filter(held -> advice.reason() != RestartAdvice.Reason.ALREADY_DOWN
                        && !held.member().equals(member)
                        && restart.now().isBefore(held.until()))
                .findFirst()
                .map(held -> new Decision(Prerequisite.ofReservation(member, held.member()), ""))
                .orElseGet(() -> new Decision(null, composer.price()));
    }

    /** Returns what must come before the restart of the first of these members; empty if any of them may restart now. */
    public Optional<Prerequisite> prerequisite(List<String> choices) {
        boolean refused = !choices.isEmpty()
                && choices.stream().allMatch(member -> decision(member).prerequisite() != null);
        return refused ? Optional.ofNullable(decision(choices.get(0)).prerequisite()) : Optional.empty();
    }

    /** Returns the sentence that says what the member's approved restart stops; empty if service continues or has stopped already. */
    public String price(String member) {
        return decision(member).price();
    }

    /** Returns the sentences that say to pause writes before the member starts; empty if it needs no pause. */
    public Optional<String> startPause(String member) {
        return startPause.before(member);
    }

    private Decision decision(String member) {
        return decisions.computeIfAbsent(member, decide);
    }
}
