package io.quorumwatch.state.history;

import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.link.Link;
import io.quorumwatch.state.picture.LinkGraph;
import io.quorumwatch.state.picture.LinkState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How the link between two members has behaved while both responded to scrapes. */
public final class LinkHistory {

    /** The two ends are scraped at different times, and notice a failure or a repair at different times. */
    private static final Duration ENDS_AGREE_WITHIN = Duration.ofSeconds(3);

    /** A state that lasted this long was not just a step between two others. */
    private static final Duration SETTLED = Duration.ofSeconds(8);

    private static final int MAX_MEMBERS = 64;

    private enum State {
        UNKNOWN,
        UP,
        DOWN_AT_FIRST,
        DOWN_AT_SECOND,
        DOWN
    }

    private final MemberHistory first;
    private final MemberHistory second;
    private final Episodes interruptions = new Episodes();
    private State state = State.UNKNOWN;
    private Instant since = Instant.EPOCH;

    /** When the link was last down both ways, unless it has been up for a while since. */
    private @Nullable Instant cutUntil;

    /** When it failed, unless it has been seen up since. A missed scrape does not end a failure. */
    private @Nullable Instant failedAt;

    private LinkHistory(MemberHistory first, MemberHistory second) {
        this.first = first;
        this.second = second;
    }

    /** One empty history for each pair of members; none in a group that is too large to report its links. */
    static List<LinkHistory> among(List<MemberHistory> members) {
        List<LinkHistory> links = new ArrayList<>();
        for (int i = 0; i < members.size() && members.size() <= MAX_MEMBERS; i++) {
            for (int j = i + 1; j < members.size(); j++) {
                links.add(new LinkHistory(members.get(i), members.get(j)));
            }
        }
        return links;
    }

    void update(LinkGraph graph, Instant at) {
        State next = observe(graph);
        if (next == state) {
            return;
        }
        if (!at.isBefore(since.plus(SETTLED))) {
            cutUntil = state == State.DOWN ? at : state == State.UP ? null : cutUntil;
        }
        if (isSaturated(at)) {
            interruptions.clear();
        } else if (next == State.UNKNOWN || first.isReconnecting(at) || second.isReconnecting(at)) {
            interruptions.discard(at);
        } else if (next == State.UP) {
            interruptions.end(at);
        } else if (state == State.UP) {
            interruptions.begin(at);
            interruptions.blameNetwork();
        }
        if (next != State.UNKNOWN) {
            failedAt = Instants.since(failedAt, next != State.UP, at);
        }
        state = next;
        since = at;
    }

    private State observe(LinkGraph graph) {
        LinkState atFirst = reported(graph, first, second);
        LinkState atSecond = reported(graph, second, first);
        if (atFirst == LinkState.UNKNOWN || atSecond == LinkState.UNKNOWN) {
            return State.UNKNOWN;
        }
        if (atFirst == LinkState.UP) {
            return atSecond == LinkState.UP ? State.UP : State.DOWN_AT_SECOND;
        }
        return atSecond == LinkState.UP ? State.DOWN_AT_FIRST : State.DOWN;
    }

    private static LinkState reported(LinkGraph graph, MemberHistory end, MemberHistory peer) {
        return end.observed().up() ? graph.reported(end.name(), peer.name()) : LinkState.UNKNOWN;
    }

    /** The link as conditions name it. */
    public String name() {
        return link().name();
    }

    public Link link() {
        return new Link(first.name(), second.name());
    }

    /** Whether one of its ends is a follower whose entries arrive too slowly. */
    public boolean isSaturated(Instant now) {
        return first.fallsBehind(now) || second.fallsBehind(now);
    }

    public MemberHistory first() {
        return first;
    }

    public MemberHistory second() {
        return second;
    }

    /** Whether the subject names this link, in either direction. */
    public boolean isNamed(String subject) {
        Link named = Link.parse(subject);
        return named != null && named.hasSameEnds(link());
    }

    public boolean hasEnd(MemberHistory member) {
        return first == member || second == member;
    }

    /** Whether at least one end reports it as down. */
    public boolean isDown() {
        return state != State.UP && state != State.UNKNOWN;
    }

    /** Whether its present failure, or one that has only just ended, has outlasted those of a flapping link. */
    public boolean failedForLong(Instant now) {
        Instant ended = interruptions.endedAt();
        return failedAt != null
                ? now.isAfter(failedAt.plus(Episodes.MAX_LENGTH))
                : ended != null && interruptions.isLong(now) && now.isBefore(ended.plus(SETTLED));
    }

    /** The end that has lost the link while the other keeps it; null if they agree, or if a full cut may still be healing. */
    public @Nullable MemberHistory onlyEndDown(Instant now) {
        if (now.isBefore(since.plus(ENDS_AGREE_WITHIN))
                || (cutUntil != null && now.isBefore(cutUntil.plus(MemberHistory.RECONNECT_TIME)))) {
            return null;
        }
        return state == State.DOWN_AT_FIRST ? first : state == State.DOWN_AT_SECOND ? second : null;
    }

    /** Since when it has been in its present state. */
    public Instant since() {
        return since;
    }

    public Episodes interruptions() {
        return interruptions;
    }
}
