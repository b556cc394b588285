package io.quorumwatch.cli.replay;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.source.scrape.json.JsonResponse;
import io.quorumwatch.source.scrape.probe.ProbeResult;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Recorded scrapes without client checks. */
public final class RecordedLooks {
    private RecordedLooks() {}

    public static RecordedLook of(
            long line,
            Instant askedAt,
            Instant answeredAt,
            String member,
            @Nullable ScrapeFailure failure,
            int status,
            String body,
            boolean extra) {
        return of(line, askedAt, answeredAt, member, failure, status, body, extra, null);
    }

    public static RecordedLook of(
            long line,
            Instant askedAt,
            Instant answeredAt,
            String member,
            @Nullable ScrapeFailure failure,
            int status,
            String body,
            boolean extra,
            @Nullable ProbeResult probe) {
        return of(line, askedAt, answeredAt, member, failure, status, body, extra, probe, Map.of());
    }

    public static RecordedLook of(
            long line,
            Instant askedAt,
            Instant answeredAt,
            String member,
            @Nullable ScrapeFailure failure,
            int status,
            String body,
            boolean extra,
            @Nullable ProbeResult probe,
            Map<String, JsonResponse> responses) {
        return new RecordedLook(
                line,
                askedAt,
                answeredAt,
                member,
                failure,
                status,
                body,
                extra,
                probe,
                responses,
                List.of(),
                null,
                null,
                null);
    }
}
