package io.quorumwatch.health.restart;

import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.state.ClusterState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the next steps of an incident agree with the restart advice: a step that recommends a refused restart also says why it is refused
 * and what to do first. Pure.
 */
public final class RestartCaveats {

    /** How every caveat starts. */
    public static final String PREFIX = "`quorumwatch safe-to-restart` refuses to restart ";

    private RestartCaveats() {}

    /** Returns the causes with their caveats. Each of a cause's {@code restarts} lists the members to choose from. */
    public static List<RankedCause> addTo(
            List<RankedCause> causes,
            Function<RankedCause, List<List<String>>> restarts,
            ClusterState state,
            Supplier<List<Verdict>> verdicts,
            DcsHealth dcs,
            Instant now) {

        if (!state.allScraped()) {
            return causes;
        }
        Function<String, @Nullable String> obstacles =
                member -> new RestartCheck(state, verdicts.get(), causes, dcs, member, now).obstacle();
        List<RankedCause> result = new ArrayList<>();
        for (RankedCause cause : causes) {
            // One caveat is enough: the operator must check each member anyway.
            result.add(restarts.apply(cause).stream()
                    .filter(choices ->
                            !choices.isEmpty() && choices.stream().allMatch(name -> state.member(name) != null))
                    .map(choices -> caveat(choices, obstacles))
                    .filter(Objects::nonNull)
                    .findFirst()
                    .map(caveat -> cause.withNote(caveat))
                    .orElse(cause));
        }
        return result;
    }

    /** Returns the step without its caveat. */
    public static String removeFrom(String step) {
        int start = step.indexOf(" " + PREFIX);
        return start < 0 ? step : step.substring(0, start);
    }

    /** A step that leaves the choice to the operator disagrees with the advice only if every choice is refused. */
    private static @Nullable String caveat(List<String> choices, Function<String, @Nullable String> obstacles) {
        String member = choices.get(0);
        String obstacle = choices.stream().skip(1).allMatch(other -> obstacles.apply(other) != null)
                ? obstacles.apply(member)
                : null;
        return obstacle == null ? null : PREFIX + member + " now. " + obstacle;
    }
}
