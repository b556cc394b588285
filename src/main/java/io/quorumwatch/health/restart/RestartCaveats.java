package io.quorumwatch.health.restart;

import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.state.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the next steps of one incident agree with the restart advice: a step that recommends a refused restart also says why it is refused
 * and what to do first. Pure, and not thread-safe.
 *
 * <p>A caveat is added at once, but is reworded or removed only when it has been out of date for a while, because a changed step notifies.
 */
public final class RestartCaveats {

    /** How every caveat starts. */
    public static final String PREFIX = "`quorumwatch safe-to-restart` refuses to restart ";

    private static final Duration HOLD = Duration.ofSeconds(20);

    private record Caveat(String text, Instant currentAt) {}

    private final Map<String, Caveat> caveats = new HashMap<>();
    private boolean added;

    /** Returns the causes with their caveats. Each of a cause's {@code restarts} lists the members to choose from. */
    public List<RankedCause> addTo(
            List<RankedCause> causes,
            Function<RankedCause, List<List<String>>> restarts,
            ClusterState state,
            Supplier<List<Verdict>> verdicts,
            DcsHealth dcs,
            Instant now) {
        added = false;
        caveats.values().removeIf(caveat -> !now.isBefore(caveat.currentAt().plus(HOLD)));
        if (!state.allScraped()) {
            return causes;
        }
        Function<String, @Nullable String> obstacles =
                member -> new RestartCheck(state, verdicts.get(), dcs, member, now).obstacle();
        List<RankedCause> result = new ArrayList<>();
        for (RankedCause cause : causes) {
            // One caveat is enough: the operator must check each member anyway.
            result.add(restarts.apply(cause).stream()
                    .filter(choices ->
                            !choices.isEmpty() && choices.stream().allMatch(name -> state.member(name) != null))
                    .map(choices -> caveat(choices, obstacles, now))
                    .filter(Objects::nonNull)
                    .findFirst()
                    .map(caveat -> withNext(cause, cause.next() + " " + caveat))
                    .orElse(cause));
        }
        return result;
    }

    /** Whether the last call added or reworded a caveat. */
    public boolean added() {
        return added;
    }

    /** A step that leaves the choice to the operator disagrees with the advice only if every choice is refused. */
    private @Nullable String caveat(List<String> choices, Function<String, @Nullable String> obstacles, Instant now) {
        String member = choices.get(0);
        String obstacle = choices.stream().skip(1).allMatch(other -> obstacles.apply(other) != null)
                ? obstacles.apply(member)
                : null;
        String current = obstacle == null ? null : PREFIX + member + " now. " + obstacle;
        Caveat shown = caveats.get(member);
        if (current != null && (shown == null || shown.text().equals(current))) {
            added |= shown == null;
            caveats.put(member, new Caveat(current, now));
            return current;
        }
        return shown == null ? null : shown.text();
    }

    private static RankedCause withNext(RankedCause cause, String next) {
        return new RankedCause(
                cause.cause(),
                cause.likelihood(),
                cause.subjects(),
                cause.supporting(),
                cause.against(),
                cause.unknown(),
                next,
                cause.explains(),
                cause.recovered());
    }
}
