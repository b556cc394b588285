package io.quorumwatch.cli.replay;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.source.scrape.json.JsonResponse;
import io.quorumwatch.source.scrape.probe.ProbeResult;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One line of {@code pages.jsonl.gz}.
 *
 * @param line its number in the file, from 1
 * @param askedAt when the member was asked
 * @param answeredAt when it had answered or was given up
 * @param member the member's name
 * @param failure why there is no metrics page; null when there is one
 * @param status the answer's HTTP status; 0 when there is none
 * @param body what was answered, in the characters of {@link PageText}; the recorded error of a failed scrape; otherwise empty
 * @param extra whether it was asked out of turn, because a connection closed unexpectedly
 * @param probe the latest probe of the member; null if none was recorded
 * @param responses the responses to the profile's JSON requests, by name
 * @param checks the latest client check of each kind
 * @param cause why the scrape failed; null if it did not, and in recordings of releases up to 0.3.0
 * @param explanation the server's own text for an error status
 * @param date the response's {@code Date} header, if the profile reads it
 */
public record RecordedLook(
        long line,
        Instant askedAt,
        Instant answeredAt,
        String member,
        @Nullable ScrapeFailure failure,
        int status,
        String body,
        boolean extra,
        @Nullable ProbeResult probe,
        Map<String, JsonResponse> responses,
        List<ClientCheck> checks,
        @Nullable RequestFailure cause,
        @Nullable String explanation,
        @Nullable Instant date) {}
