package io.quorumwatch.history;

import io.quorumwatch.history.MemberEvent.Kind;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.picture.Change;
import io.quorumwatch.state.picture.Picture;
import io.quorumwatch.state.picture.Presence;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Derives the members' stops and returns from successive pictures of a cluster. Not thread-safe. */
final class MemberEvents {

    /** Agents see the same restart or election up to this far apart. */
    private static final Duration SAME_EVENT = Duration.ofSeconds(10);

    private final List<MemberEvent> events = new ArrayList<>();

    /** The latest stop or return of each member, which may be from an earlier observation. */
    private final Map<String, MemberEvent> latest = new HashMap<>();

    private Instant electedAt = Instant.MIN;

    MemberEvents(List<MemberEvent> known) {
        known.stream()
                .filter(event -> event.kind() != Kind.ELECTED)
                .forEach(event -> latest.put(event.member(), event));
    }

    /** Returns whether anything has happened. Events outside the two times are of another clock. */
    boolean add(ClusterState state, Instant notBefore, Instant now) {
        Picture picture = state.picture(now);
        List<MemberEvent> found = new ArrayList<>();
        for (Presence member : picture.members()) {
            ObservedMember scrapes = state.member(member.member());
            MemberEvent event = scrapes == null ? null : next(member, scrapes);
            if (event != null && !event.at().isBefore(notBefore) && !event.at().isAfter(now)) {
                found.add(event);
                latest.put(event.member(), event);
            }
        }
        for (Change change : picture.changes()) {
            if (change instanceof Change.LeaderChanged election
                    && election.at().isAfter(Instants.later(electedAt, notBefore))
                    && !election.at().isAfter(now)) {
                found.add(event(Kind.ELECTED, election.at(), election.to()));
                electedAt = election.at();
            }
        }
        return events.addAll(found);
    }

    private @Nullable MemberEvent next(Presence member, ObservedMember scrapes) {
        MemberEvent last = latest.get(member.member());
        boolean wasAbsent = last != null && last.kind().isAbsence();
        if (scrapes.up()) {
            Instant restart = scrapes.lifecycle().startedAt();
            if (restart != null
                    && (last == null || restart.truncatedTo(ChronoUnit.MILLIS).isAfter(last.at()))) {
                return event(Kind.RESTARTED, restart, member.member());
            }
            return last != null && wasAbsent ? returnAfter(last, scrapes) : null;
        }
        Instant since = scrapes.failingSince();
        if (since == null || member.runs()) {
            return null;
        }
        if (!wasAbsent) {
            return event(member.hasEnded() ? Kind.STOPPED : Kind.UNREACHABLE, since, member.member());
        }
        return member.hasEnded() && Objects.requireNonNull(last).kind() != Kind.STOPPED
                ? event(Kind.STOPPED, Instants.later(scrapes.connectivity().sameFailureSince(), since), member.member())
                : null;
    }

    /** An agent that started during the absence knows of a restart only from the process's start time. */
    private static MemberEvent returnAfter(MemberEvent absence, ObservedMember member) {
        Kind kind = member.startedAfter(absence.at()) ? Kind.RESTARTED : Kind.RETURNED;
        return event(kind, member.lifecycle().reachableSince(), member.name());
    }

    private static MemberEvent event(Kind kind, Instant at, String member) {
        return new MemberEvent(kind, at.truncatedTo(ChronoUnit.MILLIS), member);
    }

    void expire(Instant oldest, int limit) {
        events.removeIf(event -> event.at().isBefore(oldest));
        events.subList(0, Math.max(0, events.size() - limit)).clear();
    }

    List<MemberEvent> events() {
        return events;
    }

    /** The events of all observations, oldest first. What several agents saw is listed once, at the earliest time. */
    static List<MemberEvent> merged(List<Observation> observations) {
        record Seen(MemberEvent event, String observation) {}
        List<MemberEvent> merged = new ArrayList<>();
        Map<String, Seen> latest = new HashMap<>();
        observations.stream()
                .flatMap(each -> each.events().stream().map(event -> new Seen(event, each.id())))
                .sorted(Comparator.comparing((Seen seen) -> seen.event().at()).thenComparing(Seen::observation))
                .forEachOrdered(seen -> {
                    // Elections repeat, regardless of which member wins.
                    String key = seen.event().kind() == Kind.ELECTED
                            ? ""
                            : seen.event().member();
                    Seen last = latest.get(key);
                    if (last == null
                            || last.observation().equals(seen.observation())
                            || isNews(last.event(), seen.event())) {
                        merged.add(seen.event());
                        latest.put(key, seen);
                    }
                });
        return merged;
    }

    private static boolean isNews(MemberEvent last, MemberEvent next) {
        boolean later = next.at().isAfter(last.at().plus(SAME_EVENT));
        return switch (next.kind()) {
            case STOPPED -> last.kind() != Kind.STOPPED;
            case UNREACHABLE -> !last.kind().isAbsence();
            case RETURNED -> last.kind().isAbsence();
            case RESTARTED -> last.kind() != Kind.RESTARTED || later;
            case ELECTED -> !last.member().equals(next.member()) || later;
        };
    }
}
