package io.quorumwatch.log;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.member.MemberReadiness;
import io.quorumwatch.state.member.Serving;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/** Finds the changes of one cluster's member readiness, so that the log explains a failed probe. Pure. */
final class ReadinessLogger {

    private static final MemberReadiness UNKNOWN = new MemberReadiness(Serving.UNKNOWN, null);

    private final Map<String, MemberReadiness> logged = new HashMap<>();
    private @Nullable ClusterState previous;

    /** Takes the state after a scrape. */
    List<LogEntry> entries(ClusterState state) {
        List<LogEntry> entries = new ArrayList<>(0);
        String scraped = state.reading().member();
        Instant now = state.reading().answeredAt();
        if (previous != null) {
            // What probes got until now. If this scrape is late, the previous one has expired meanwhile.
            compare(previous, scraped, now, entries);
        }
        logged.keySet().removeIf(name -> state.member(name) == null);
        state.members().forEach(member -> compare(state, member.name(), now, entries));
        previous = state;
        return entries;
    }

    private void compare(ClusterState state, String name, Instant now, List<LogEntry> entries) {
        ObservedMember member = state.member(name);
        MemberReading latest = member == null ? null : member.latest();
        if (latest == null) {
            return;
        }
        MemberReadiness next = state.readiness(name, now);
        MemberReadiness before = logged.put(name, next);
        if (before == null ? !next.forClients().fails() && next.degraded() == null : isSame(before, next)) {
            return;
        }
        entries.add(LogEntry.of(next.ready() ? Level.INFO : Level.WARN, "member_readiness_changed", latest.watched())
                .with("target_member", name)
                .with(
                        "previous",
                        Objects.requireNonNullElse(before, UNKNOWN).forClients().state())
                .with("new", next.forClients().state())
                .with("reason", reason(next.forClients(), latest))
                .withKnown(MemberReadiness.DEGRADED, next.degraded())
                .withKnown("since", next.forClients().since())
                .withKnown("error", latest.failureText()));
    }

    private static boolean isSame(MemberReadiness before, MemberReadiness next) {
        return before.forClients().reason() == next.forClients().reason() && before.degraded() == next.degraded();
    }

    private static String reason(Serving serving, MemberReading latest) {
        Instant since = serving.since();
        boolean expired =
                serving.reason() == Serving.Reason.UNKNOWN && since != null && since.isAfter(latest.answeredAt());
        return expired ? UnknownReason.STALE.word() : serving.label();
    }
}
