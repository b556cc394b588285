package io.quorumwatch.state;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.ClientCheck.Kind;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.state.CheckFailure.Others;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What one member's client checks have shown, and the evidence that they are weighed against. Immutable.
 *
 * <p>A failed check only warns while other clients have written through the member within {@link #RECENT}. Where a system reports only
 * activity and not success, a timeout, a full disk or a read-only server still counts as not serving.
 *
 * <p>A failure counts as an outage only if it gives {@link OutageEvidence} twice in a row, or shows a fault that would fail every new client. Any
 * other only warns, as does a check that has never passed.
 *
 * @param passed the kinds of check that have passed through this member
 * @param ran the kinds of check that have had any result
 * @param writes the latest scrapes in which a counter of client writes grew, oldest first
 */
record CheckHistory(Set<Kind> passed, Set<Kind> ran, List<Instant> writes, List<CheckFailure> failures) {

    static final CheckHistory NONE = new CheckHistory(Set.of(), Set.of(), List.of(), List.of());

    /** The profile's counters for {@link Others#SERVED} and {@link Others#ACTIVE}. */
    private static final String CLIENT_WRITES = "client-writes";

    private static final String WRITE_ACTIVITY = "write-activity";

    /** The total duration of those writes, for a server that also counts the ones that it completes after their client's timeout. */
    private static final String WRITE_SECONDS = "client-write-seconds";

    /** Well below a client's timeout, because a mean hides the slowest writes. */
    private static final double PROMPT_SECONDS = 1;

    /** Background work, such as a checkpoint, moves a counter once or twice. Clients keep it moving. */
    private static final int SUSTAINED = 3;

    private static final Duration RECENT = Duration.ofSeconds(5);

    /** The history after a reading. The cluster and {@code previous}, the last successful reading, do not contain it yet. */
    CheckHistory with(MemberReading reading, @Nullable MemberReading previous, ClusterState cluster) {
        List<ClientCheck> checks = reading.status().checks();
        if (checks.isEmpty() && failures.isEmpty()) {
            return this;
        }
        String counter = reading.signals().has(CLIENT_WRITES) ? CLIENT_WRITES : WRITE_ACTIVITY;
        boolean grew = previous != null && hasPromptWrites(counter, previous.signals(), reading.signals());
        List<Instant> moves = grew
                ? Stream.concat(writes.stream().skip(writes.size() / SUSTAINED), Stream.of(reading.answeredAt()))
                        .toList()
                : writes;
        Others others = !isSustained(moves, reading.answeredAt(), cluster.plan().staleAfter())
                ? Others.NOTHING
                : counter.equals(CLIENT_WRITES) ? Others.SERVED : Others.ACTIVE;
        Set<Kind> kinds = EnumSet.noneOf(Kind.class);
        kinds.addAll(passed);
        List<CheckFailure> failing = new ArrayList<>();
        Set<Kind> run = EnumSet.noneOf(Kind.class);
        run.addAll(ran);
        for (ClientCheck check : checks) {
            run.add(check.kind());
            if (check.passed()) {
                kinds.add(check.kind());
            } else {
                failing.add(new CheckFailure(
                        check, CheckFailure.weigh(check, hasPassed(check, cluster), others), failingSince(check)));
            }
        }
        return new CheckHistory(kinds, run, moves, List.copyOf(failing));
    }

    CheckHistory unproven() {
        return new CheckHistory(Set.of(), ran, writes, failures);
    }

    private static boolean hasPromptWrites(String counter, Signals before, Signals now) {
        double writes = now.get(counter) - before.get(counter);
        double seconds = now.get(WRITE_SECONDS) - before.get(WRITE_SECONDS);
        return writes > 0 && (Double.isNaN(seconds) || seconds / writes < PROMPT_SECONDS);
    }

    private static boolean isSustained(List<Instant> moves, Instant now, Duration staleAfter) {
        Duration recent = staleAfter.compareTo(RECENT) > 0 ? staleAfter : RECENT;
        return moves.size() == SUSTAINED
                && moves.get(0).isAfter(now.minus(recent.multipliedBy(SUSTAINED)))
                && moves.get(SUSTAINED - 1).isAfter(now.minus(recent));
    }

    /** Members share their settings, so a new leader's first write check is not taken for a set-up problem. Addresses differ. */
    private boolean hasPassed(ClientCheck check, ClusterState cluster) {
        return (check.fault() != null && check.fault().isOfAddress())
                ? !passed.isEmpty()
                : cluster.members().stream()
                        .anyMatch(member -> member.checkHistory().passed.contains(check.kind()));
    }

    private Instant failingSince(ClientCheck check) {
        return failures.stream()
                .filter(failure -> failure.check().kind() == check.kind())
                .map(CheckFailure::since)
                .findFirst()
                .orElse(check.at());
    }
}
