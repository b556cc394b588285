package io.quorumwatch.health.restart;

import io.quorumwatch.bus.Action;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.state.ClusterState;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Restart advice as the steps of one review read it. It decides once for each member. */
public final class RestartGate {

    private final Function<String, Optional<RestartObstacle>> decision;
    private final Map<String, Optional<RestartObstacle>> decided = new HashMap<>();

    private RestartGate(Function<String, Optional<RestartObstacle>> decision) {
        this.decision = decision;
    }

    /** Refuses nothing. */
    public static RestartGate open() {
        return new RestartGate(member -> Optional.empty());
    }

    /** Decides as {@link RestartAdvice} does for an incident with these causes. */
    public static RestartGate of(
            ClusterState state,
            Supplier<List<Verdict>> verdicts,
            List<RankedCause> causes,
            DcsHealth dcs,
            Instant now) {
        return new RestartGate(member -> !state.allScraped() || state.member(member) == null
                ? Optional.empty()
                : new RestartCheck(state, verdicts.get(), causes, dcs, member, now).obstacle());
    }

    public boolean refuses(String member) {
        return obstacle(member).isPresent();
    }

    /** Each restart lists the members to choose from, and is refused only if all of them are. */
    public Optional<RestartObstacle> firstObstacle(List<List<String>> restarts) {
        return restarts.stream().filter(this::refusesAll).findFirst().flatMap(choices -> obstacle(choices.get(0)));
    }

    /** Returns the action, marked if it is a refused restart. */
    public Action mark(Action action) {
        return action.restarts() && refusesAll(action.members()) ? action.asRefused() : action;
    }

    public boolean refusesAll(List<String> members) {
        return !members.isEmpty() && members.stream().allMatch(this::refuses);
    }

    private Optional<RestartObstacle> obstacle(String member) {
        return decided.computeIfAbsent(member, decision);
    }
}
