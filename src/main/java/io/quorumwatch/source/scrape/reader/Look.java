package io.quorumwatch.source.scrape.reader;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.scrape.json.JsonResponse;
import io.quorumwatch.source.scrape.probe.ProbeResult;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One look at one member, before anybody has said what it means.
 *
 * @param watched the cluster's name
 * @param member the member that was looked at
 * @param askedAt when the look began
 * @param answeredAt when the answer was complete or was given up
 * @param failure why there is no page; null when there is one
 * @param error more of why, for people; null where there is a page, or no more is known
 * @param page what was read; empty when the look failed
 * @param extra whether the look was asked out of turn: after an unexpected close, a changed probe result or a refresh request
 * @param body the page as it was written; null when there is none, and where nobody keeps pages ({@code ScrapeSettings.keptBytes})
 * @param probe the latest completed probe of the member; null before the first
 * @param responses the latest response to each of the profile's JSON requests, by name; empty if the scrape failed, except for 401 and 403
 * @param explanation the server's own text for an error status, as one short line without our credentials; null if it gave none
 * @param checks the latest client check of each kind
 * @param cause the failure as a type; null exactly if {@code failure} is
 * @param date the {@code Date} header of the response; null if it has none
 */
public record Look(
        String watched,
        MemberConfig member,
        Instant askedAt,
        Instant answeredAt,
        @Nullable ScrapeFailure failure,
        @Nullable String error,
        Page page,
        boolean extra,
        @Nullable ByteBuffer body,
        @Nullable ProbeResult probe,
        Map<String, JsonResponse> responses,
        @Nullable String explanation,
        List<ClientCheck> checks,
        @Nullable RequestFailure cause,
        @Nullable Instant date) {

    public Look {
        responses = Map.copyOf(responses);
        if (cause == null && failure != null) {
            cause = RequestFailure.fromText(failure, error);
        }
    }

    /** A scrape without an explanation. */
    public Look(
            String watched,
            MemberConfig member,
            Instant askedAt,
            Instant answeredAt,
            @Nullable ScrapeFailure failure,
            @Nullable String error,
            Page page,
            boolean extra,
            @Nullable ByteBuffer body,
            @Nullable ProbeResult probe,
            Map<String, JsonResponse> responses) {
        this(
                watched,
                member,
                askedAt,
                answeredAt,
                failure,
                error,
                page,
                extra,
                body,
                probe,
                responses,
                null,
                List.of(),
                null,
                null);
    }

    /** A look of whose failure nothing but the word is known, and whose page nobody keeps. */
    public Look(
            String watched,
            MemberConfig member,
            Instant askedAt,
            Instant answeredAt,
            @Nullable ScrapeFailure failure,
            Page page,
            boolean extra) {
        this(watched, member, askedAt, answeredAt, failure, null, page, extra, null, null, Map.of());
    }

    /** A scrape that failed. */
    public static Look failed(
            String watched,
            MemberConfig member,
            Instant askedAt,
            Instant endedAt,
            RequestFailure cause,
            boolean extra) {
        return new Look(
                watched,
                member,
                askedAt,
                endedAt,
                cause.reason(),
                cause.detail(),
                Page.EMPTY,
                extra,
                null,
                null,
                Map.of(),
                null,
                List.of(),
                cause,
                null);
    }

    /** A copy that carries the given probe. */
    public Look withProbe(@Nullable ProbeResult latest) {
        return with(latest, responses, explanation, checks, date);
    }

    /** A copy that carries the given responses. */
    public Look withResponses(Map<String, JsonResponse> others) {
        return with(probe, others, explanation, checks, date);
    }

    /** A copy that carries the server's text for an error status. */
    public Look withExplanation(@Nullable String text) {
        return with(probe, responses, text, checks, date);
    }

    /** A copy that carries the given checks. */
    public Look withChecks(List<ClientCheck> latest) {
        return latest.equals(checks) ? this : with(probe, responses, explanation, latest, date);
    }

    /** A copy that carries the given {@code Date} header. */
    public Look withDate(@Nullable Instant sent) {
        return with(probe, responses, explanation, checks, sent);
    }

    private Look with(
            @Nullable ProbeResult probed,
            Map<String, JsonResponse> json,
            @Nullable String text,
            List<ClientCheck> checked,
            @Nullable Instant sent) {
        return new Look(
                watched,
                member,
                askedAt,
                answeredAt,
                failure,
                error,
                page,
                extra,
                body,
                probed,
                json,
                text,
                checked,
                cause,
                sent);
    }
}
