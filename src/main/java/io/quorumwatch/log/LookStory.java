package io.quorumwatch.log;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.health.MemberState;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/** What is news in the looks at the members of one cluster: failing looks, states of members, their bonds, and the leader. Pure. */
final class LookStory {

    private static final class Member {
        private final LinkStory links = new LinkStory();
        private @Nullable ScrapeFailure failure;

        private @Nullable MemberState state;
        private Instant since = Instant.MIN;
    }

    private final Map<String, Member> members = new HashMap<>();
    private @Nullable String leader;
    private Instant leaderSince = Instant.MIN;

    /**
     * Takes the state after a scrape.
     *
     * @param conditions what the judges say of this member, by condition; null when nothing has been said
     */
    List<LogEntry> take(ClusterState cluster, Function<String, @Nullable VerdictState> conditions) {
        MemberReading reading = cluster.reading();
        List<LogEntry> news = new ArrayList<>(0);
        Member member = members.computeIfAbsent(reading.member(), name -> new Member());
        members.keySet().removeIf(name -> cluster.member(name) == null);
        failure(reading, member, news);
        ObservedMember observed = Objects.requireNonNull(cluster.member(reading.member()));
        state(reading, member, MemberState.of(cluster, observed, reading.answeredAt(), conditions), news);
        if (reading.seen()) {
            news.addAll(member.links.take(reading));
        }
        leader(cluster, reading, news);
        return news;
    }

    private static void failure(MemberReading reading, Member member, List<LogEntry> news) {
        ScrapeFailure before = member.failure;
        member.failure = reading.failure();
        if (reading.failure() != null && reading.failure() != before) {
            LogEntry failed = LogEntry.of(Level.WARN, "scrape_failed", reading.watched())
                    .with("target_member", reading.member())
                    .with("reason", reading.failure());
            LogEntry told = reading.error() == null ? failed : failed.with("error", reading.error());
            news.add(told.with("duration_ms", VerdictLogger.millis(reading.askedAt(), reading.answeredAt())));
        }
    }

    private static void state(MemberReading reading, Member member, MemberState state, List<LogEntry> news) {
        MemberState before = member.state;

        if (state == before) {
            return;
        }
        if (before != null) {
            news.add(LogEntry.of(Level.INFO, "state_transition", reading.watched())
                    .with("state_type", "member")
                    .with("target_member", reading.member())
                    .with("previous", before)
                    .with("new", state)
                    .with("reason", reason(reading, state))
                    .with("duration_ms", VerdictLogger.millis(member.since, reading.answeredAt())));
        }
        member.state = state;
        member.since = reading.answeredAt();
    }

    /** Why a member's state is another: how the look at it failed, what was judged, or that its page says so. */
    private static String reason(MemberReading reading, MemberState state) {
        if (reading.failure() != null) {
            return reading.failure().word();
        }
        if (state == MemberState.HUNG) {
            return "judged";
        }
        return reading.restarted() ? "restarted" : "reported";
    }

    private void leader(ClusterState cluster, MemberReading reading, List<LogEntry> news) {
        List<String> leaders = cluster.leaders(reading.answeredAt());
        if (leaders.size() > 1) {
            return;
        }
        String now = leaders.isEmpty() ? null : leaders.get(0);
        String before = leader;
        if (now == null ? before == null : now.equals(before)) {
            return;
        }
        LogEntry entry = LogEntry.of(now == null ? Level.WARN : Level.INFO, "leader_changed", reading.watched())
                .with("previous", before)
                .with("new", now)
                .with("reason", now == null ? "lost" : before == null ? "seen" : "replaced");
        news.add(
                before == null && leaderSince.equals(Instant.MIN)
                        ? entry
                        : entry.with("duration_ms", VerdictLogger.millis(leaderSince, reading.answeredAt())));
        leader = now;
        leaderSince = reading.answeredAt();
    }
}
