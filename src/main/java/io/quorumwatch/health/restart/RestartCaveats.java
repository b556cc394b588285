package io.quorumwatch.health.restart;

import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes the next steps of one incident agree with the restart advice: a step that recommends a refused restart also says why it is refused
 * and what to do first. Recommendations are found in the finished text, so this holds for every runbook. Pure, and not thread-safe.
 *
 * <p>A caveat is added at once, but is reworded or removed only when it has been out of date for a while, because a changed step notifies.
 */
public final class RestartCaveats {

    /** How every caveat starts. */
    public static final String PREFIX = "`quorumwatch safe-to-restart` refuses to restart ";

    private static final Duration HOLD = Duration.ofSeconds(20);

    /** "Restart" as an instruction, with the word that follows it. */
    private static final Pattern INSTRUCTION = Pattern.compile(
            "(?i)(?=restart )(?<!\\b(?:not|never|you|a|the|each|every|its|rolling|scheduled|systemctl) )(?<![-`|\"])\\brestart (\\S+)");

    private static final Pattern OTHERS = Pattern.compile("The same applies to (.*?)\\.(?: |$)");
    private static final Pattern UNNAMED = Pattern.compile("it|them|that|the|each|every|all|one|both");

    private record Caveat(String text, Instant currentAt) {}

    private final Map<String, Caveat> caveats = new HashMap<>();
    private boolean added;

    /** Returns the causes with their caveats. */
    public List<RankedCause> addTo(
            List<RankedCause> causes, ClusterState state, Supplier<List<Verdict>> verdicts, Instant now) {
        added = false;
        caveats.values().removeIf(caveat -> !now.isBefore(caveat.currentAt().plus(HOLD)));
        List<RankedCause> result = new ArrayList<>();
        for (RankedCause cause : causes) {
            // A step from the journal has its caveat, and until every member is scraped there is no advice to add.
            String caveat =
                    cause.next().contains(PREFIX) || !state.allScraped() ? null : caveat(cause, state, verdicts, now);
            result.add(caveat == null ? cause : withNext(cause, cause.next() + " " + caveat));
        }
        return result;
    }

    /** Whether the last call added or reworded a caveat. */
    public boolean added() {
        return added;
    }

    private @Nullable String caveat(
            RankedCause cause, ClusterState state, Supplier<List<Verdict>> verdicts, Instant now) {
        List<String> objects = INSTRUCTION
                .matcher(cause.next())
                .results()
                .map(RestartCaveats::object)
                .toList();
        if (objects.isEmpty()) {
            return null;
        }
        List<String> named =
                objects.stream().filter(name -> state.member(name) != null).toList();
        if (!named.isEmpty()) {
            Stream<String> others = OTHERS.matcher(cause.next())
                    .results()
                    .flatMap(match -> Stream.of(match.group(1).split(",? ")));
            // One caveat is enough: the operator must check each member anyway.
            for (String name : Stream.concat(named.stream(), others.filter(name -> state.member(name) != null))
                    .toList()) {
                String caveat = caveat(name, state, verdicts, now);
                if (caveat != null) {
                    return caveat;
                }
            }
            return null;
        }
        if (objects.stream().noneMatch(object -> UNNAMED.matcher(object).matches())) {
            return null;
        }
        // The step leaves the choice to the operator, so it disagrees only if every choice is refused.
        List<String> subjects = cause.subjects().stream()
                .filter(name -> state.member(name) != null)
                .toList();
        List<String> choices = subjects.isEmpty()
                ? state.members().stream()
                        .map(ObservedMember::name)
                        .filter(state.membership().voters()::contains)
                        .toList()
                : subjects;
        boolean refused = !choices.isEmpty()
                && choices.stream()
                        .noneMatch(name -> RestartAdvice.of(state, verdicts.get(), name, now)
                                .safe());
        return refused || (!choices.isEmpty() && caveats.containsKey(choices.get(0)))
                ? caveat(choices.get(0), state, verdicts, now)
                : null;
    }

    private @Nullable String caveat(String member, ClusterState state, Supplier<List<Verdict>> verdicts, Instant now) {
        String obstacle = new RestartCheck(state, verdicts.get(), member, now).obstacle();
        String current = obstacle == null ? null : PREFIX + member + " now. " + obstacle;
        Caveat shown = caveats.get(member);
        if (current != null && (shown == null || shown.text().equals(current))) {
            added |= shown == null;
            caveats.put(member, new Caveat(current, now));
            return current;
        }
        return shown == null ? null : shown.text();
    }

    private static String object(MatchResult instruction) {
        return instruction.group(1).replaceFirst("[.,;:]$", "");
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
