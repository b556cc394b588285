package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.desk.evidence.Truth;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** What several diagnoses of processes have in common. */
public final class ProcessFacts {

    /** What happened longer ago is no part of an incident. */
    public static final Duration RECENT = Duration.ofMinutes(5);

    /** Members need about 6 s to join when all is well (facts/mosaik.md 10.2). */
    public static final Duration JOINS_WITHIN = Duration.ofSeconds(15);

    private ProcessFacts() {}

    /** Whether its own process responds, although not with anything usable. */
    static boolean respondsWithError(@Nullable MemberCase member) {
        return member != null && member.look().isUnusable() && !member.look().mayBeAStandIn();
    }

    /** The fatal error that a member has logged since its last response; null if there is none, or it responds. */
    public static @Nullable String fatalError(@Nullable MemberCase member) {
        if (member == null || member.presence().responds()) {
            return null;
        }
        LogEvent event = member.events().lastEvent(LogEvent.FATAL_ERROR);
        MemberReading last = member.page();
        return event == null
                        || (last != null && event.at().isBefore(last.askedAt().minusSeconds(1)))
                ? null
                : event.line();
    }

    /** As {@link #fatalError}, but also of a member in a crash loop, which can respond for seconds before each exit. */
    public static @Nullable String exitError(CaseFile file, String name, Instant now) {
        MemberCase member = file.member(name);
        LogEvent event = member == null ? null : member.events().lastEvent(LogEvent.FATAL_ERROR);
        return event != null
                        && file.stands(Condition.CRASH_LOOP, name)
                        && now.isBefore(event.at().plus(JOINS_WITHIN))
                ? event.line()
                : fatalError(member);
    }

    /** Whether a new process has opened the member's port, and responds to nothing.  */
    public static boolean listensWithoutJoining(MemberCase member) {
        return Starting.concerns(member)
                && member.connectivity().refusedAt() != null
                && member.connectivity().acceptingSince() != null;
    }

    /** Whether its scrapes get status 500, from itself or from a proxy such as etcd's grpc-proxy. */
    static boolean respondsWithServerError(MemberCase member) {
        RequestFailure failure = member.look().cause();
        return failure != null && failure.status() == 500;
    }

    static Fact answersUnusably(MemberCase member) {
        return Fact.of(
                member.look().isUnusable(),
                () -> member.name() + " responds, but the response is unusable: "
                        + member.look().failureText(),
                () -> member.name() + " sends no unusable response");
    }

    /** Whether all members were silent, and those that have just come back were paused and not merely unreachable. */
    static Fact allWerePaused(CaseFile file, Instant now) {
        Instant recently = now.minus(file.plan().staleAfter());
        boolean paused = file.committee().stream().anyMatch(MemberCase::answers)
                && file.committee().stream()
                        .allMatch(member -> member.look().isSilent() || member.resumedAfter(recently));
        return new Fact(
                Truth.of(paused),
                () -> "the activity counters of the members barely moved while they were not responding");
    }

    static Fact refusing(MemberCase member) {
        return Fact.of(
                member.gone(),
                () -> member.name() + " refuses connections",
                () -> member.name() + " accepts connections");
    }
}
