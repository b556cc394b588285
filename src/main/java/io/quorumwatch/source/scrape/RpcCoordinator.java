package io.quorumwatch.source.scrape;

import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.source.exposition.Labels;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.exposition.Sample;
import io.quorumwatch.source.rpc.AnswerParser;
import io.quorumwatch.source.rpc.Lane;
import io.quorumwatch.source.rpc.RpcResponse;
import io.quorumwatch.source.rpc.RpcScheduler;
import io.quorumwatch.source.rpc.RpcSession;
import io.quorumwatch.source.rpc.RpcTranscript;
import io.quorumwatch.source.scrape.reader.Inquiry;
import io.quorumwatch.source.scrape.reader.Look;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Joins a cluster's scrapes and its other JSON-RPC requests: they share each node's rate limit, and one recording. Does no I/O. */
public final class RpcCoordinator {

    private static final String RATE_LIMITED = "rate limited by the provider (HTTP 429)";
    private static final Page SUSPENDED = new Page(
            List.of(new Sample(
                    AnswerParser.ERROR,
                    Labels.of(List.of("id", "", "message", RATE_LIMITED)),
                    RpcResponse.TOO_MANY_REQUESTS,
                    Sample.NO_TIMESTAMP)),
            1,
            0,
            Map.of());

    private final RpcSession session;
    private final AgentClock clock;
    private final @Nullable RpcTranscript transcript;
    private final Map<String, RpcScheduler> schedulers = new HashMap<>();

    public RpcCoordinator(RpcSession session, boolean recording, AgentClock clock) {
        this.session = session;
        this.clock = clock;
        transcript = recording ? new RpcTranscript() : null;
    }

    /** Makes a member's requests observe and report its rate limit. */
    public Inquiry limit(String member, Inquiry inquiry) {
        RpcScheduler scheduler = scheduler(member);
        return new Inquiry() {
            @Override
            public @Nullable String next(@Nullable Page previous) {
                return scheduler.isSuspended() ? null : inquiry.next(previous);
            }

            @Override
            public void refused(int status, @Nullable String retryAfter) {
                if (status == RpcResponse.TOO_MANY_REQUESTS) {
                    scheduler.rateLimited(retryAfter);
                }
            }
        };
    }

    /** Returns the scrape as the reader and the recorder should see it. A rate-limited node is up, so its scrape does not fail. */
    public Look scraped(Look look) {
        RpcScheduler scheduler = scheduler(look.member().name());
        if (look.failure() != null && !scheduler.isSuspended()) {
            scheduler.scraped(false);
            return look;
        }
        Page page = look.failure() == null ? look.page() : SUSPENDED;
        List<RpcResponse> responses =
                RpcResponse.of(page.samples(), look.member().metrics());
        if (!scheduler.isSuspended() && responses.stream().anyMatch(RpcResponse::isRateLimited)) {
            scheduler.rateLimited(null);
        }
        scheduler.scraped(responses.stream().noneMatch(RpcResponse::failed));
        ByteBuffer body = transcript == null ? null : StandardCharsets.UTF_8.encode(transcript.drain(responses));
        return new Look(
                look.watched(),
                look.member(),
                look.askedAt(),
                look.answeredAt(),
                null,
                null,
                page,
                look.extra(),
                body,
                look.probe(),
                Map.of());
    }

    /** Returns the body of a lane's next request, or null if there is none for now. */
    public @Nullable String next(String member, Lane lane) {
        return transcript != null && transcript.isFull()
                ? null
                : scheduler(member).next(lane);
    }

    /** Ends a lane's request with the parsed response. */
    public void completed(MemberConfig member, Lane lane, Page page) {
        deliver(member.name(), lane, RpcResponse.of(page.samples(), member.metrics()));
    }

    /** Ends a lane's request with a transport failure. */
    public void failed(String member, Lane lane, String error) {
        deliver(
                member,
                lane,
                List.of(RpcResponse.failure(
                        "", error, scheduler(member).isSuspended() ? RpcResponse.TOO_MANY_REQUESTS : 0)));
    }

    private void deliver(String member, Lane lane, List<RpcResponse> received) {
        List<RpcResponse> responses = scheduler(member).complete(lane, received);
        if (!responses.isEmpty()) {
            if (transcript != null) {
                transcript.add(member, responses);
            }
            session.accept(member, responses);
        }
    }

    Duration delay(String member, Lane lane) {
        return scheduler(member).delay(lane);
    }

    void remove(String member) {
        schedulers.remove(member);
    }

    private RpcScheduler scheduler(String member) {
        return schedulers.computeIfAbsent(member, name -> new RpcScheduler(session, name, clock));
    }
}
