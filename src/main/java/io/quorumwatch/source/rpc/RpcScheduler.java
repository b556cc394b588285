package io.quorumwatch.source.rpc;

import io.quorumwatch.internal.time.AgentClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Decides which of a session's calls go to one node, and when. It adapts to batch and rate limits, matches responses by ID, and backs off
 * each failing call separately so that it cannot starve the others. Does no I/O.
 */
public final class RpcScheduler {

    private static final int MAX_BATCH = 50;
    private static final int MAX_BACKOFF_POLLS = 16;
    private static final Pattern BATCH_ERROR = Pattern.compile("(?i)batch");

    private record Backoff(int polls, long untilPoll) {}

    private static final class LaneState {
        final AdaptiveLimit batch = new AdaptiveLimit(MAX_BATCH);
        List<Question> inFlight = List.of();
        String suffix = "";
        boolean paused;
    }

    private final RpcSession session;
    private final String member;
    private final RateLimiter limiter;
    private final LaneState head = new LaneState();
    private final LaneState backfill = new LaneState();
    private final Map<String, Backoff> backoffs = new HashMap<>();

    /** A call is repeated at most once per poll and epoch, whatever the node returned. */
    private final Set<String> completed = new HashSet<>();

    private long poll;
    private boolean reachable;

    public RpcScheduler(RpcSession session, String member, AgentClock clock) {
        this.session = session;
        this.member = member;
        limiter = new RateLimiter(clock);
    }

    /** Starts the next poll interval. No calls are sent to a node whose scrape failed. */
    public void scraped(boolean succeeded) {
        poll++;
        reachable = succeeded;
        head.paused = false;
        backfill.paused = false;
        completed.clear();
        backoffs.values().removeIf(backoff -> backoff.untilPoll() + MAX_BACKOFF_POLLS < poll);
    }

    /** Reports an HTTP 429 or an equivalent error, with the {@code Retry-After} header if there was one. */
    public void rateLimited(@Nullable String retryAfter) {
        limiter.limited(retryAfter);
    }

    /** Whether the node must receive no request at all, not even a scrape. */
    public boolean isSuspended() {
        return !delay(Lane.HEAD).isZero();
    }

    /** How long the rate limit keeps a lane waiting. */
    public Duration delay(Lane lane) {
        return limiter.delay(lane);
    }

    /** Returns the body of the next request, or null if the lane is busy, waiting or has no work. */
    public @Nullable String next(Lane lane) {
        LaneState state = state(lane);
        if (!reachable
                || state.paused
                || !state.inFlight.isEmpty()
                || !delay(lane).isZero()) {
            return null;
        }
        state.suffix = RpcSession.EPOCH_SEPARATOR + session.epoch(member);
        List<Question> due = session.calls(member, lane)
                .filter(call -> isDue(call.id(), state.suffix))
                .distinct()
                .limit(lane == Lane.HEAD ? state.batch.value() : Math.min(state.batch.value(), limiter.burst()))
                .toList();
        if (due.isEmpty()) {
            return null;
        }
        state.inFlight = session.needsOwnRequest(due.get(0))
                ? due.subList(0, 1)
                : due.stream().filter(call -> !session.needsOwnRequest(call)).toList();
        if (lane == Lane.BACKFILL) {
            limiter.backfillSent(state.inFlight.size());
        }
        return Question.body(state.inFlight.stream()
                .map(call -> new Question(call.id() + state.suffix, call.method(), call.params()))
                .toList());
    }

    private boolean isDue(String id, String suffix) {
        Backoff backoff = backoffs.get(id);
        return (backoff == null || backoff.untilPoll() <= poll) && !completed.contains(id + suffix);
    }

    /**
     * Ends the lane's request.
     *
     * @param received the responses in any order; a transport failure is one error without an ID
     * @return the responses for the session, in the order of the calls, without errors that concern the request as a whole
     */
    public List<RpcResponse> complete(Lane lane, List<RpcResponse> received) {
        LaneState state = state(lane);
        List<Question> calls = state.inFlight;
        state.inFlight = List.of();
        boolean limited = received.stream().anyMatch(RpcResponse::isRateLimited);
        Map<String, RpcResponse> byId = new HashMap<>();
        received.stream()
                .filter(response -> !response.isRateLimited() && !response.errorMatches(BATCH_ERROR))
                .forEach(response -> byId.put(response.id(), response));
        if (calls.size() == 1 && !limited) {
            byId.computeIfAbsent(calls.get(0).id() + state.suffix, id -> unmatched(id, received));
        }
        List<RpcResponse> matched = new ArrayList<>();
        for (Question call : calls) {
            RpcResponse response = byId.get(call.id() + state.suffix);
            if (response != null) {
                matched.add(response);
                scheduleRetry(call, response);
            }
        }
        if (limited) {
            if (!isSuspended()) {
                limiter.limited(null);
            }
        } else if (matched.size() < calls.size()) {
            state.batch.failed(calls.size());
        } else {
            limiter.succeeded();
            state.batch.succeeded(calls.size());
            // The backlog has an endless supply of calls for a node that refuses them all.
            state.paused = lane == Lane.BACKFILL && matched.stream().allMatch(RpcResponse::failed);
        }
        return matched;
    }

    private static RpcResponse unmatched(String id, List<RpcResponse> received) {
        return received.stream()
                .filter(RpcResponse::failed)
                .findFirst()
                .map(error -> error.withId(id))
                .orElseGet(() -> RpcResponse.failure(id, "the response ID does not match the request", 0));
    }

    private void scheduleRetry(Question call, RpcResponse response) {
        completed.add(response.id());
        Backoff previous = backoffs.remove(call.id());
        if (response.failed()) {
            int polls = previous == null ? 1 : Math.min(MAX_BACKOFF_POLLS, 2 * previous.polls());
            backoffs.put(call.id(), new Backoff(polls, poll + polls));
        }
    }

    private LaneState state(Lane lane) {
        return lane == Lane.HEAD ? head : backfill;
    }
}
