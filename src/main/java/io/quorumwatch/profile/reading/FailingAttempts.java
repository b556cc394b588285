package io.quorumwatch.profile.reading;

import io.quorumwatch.profile.definition.Source;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** Evaluates one member's {@code mostly-failing} sources, which compare a scrape with earlier ones. */
final class FailingAttempts {

    /** A member that is reported as failing may get no more requests, so the result must not wait for one to succeed. */
    private static final Duration EXPIRY = Duration.ofSeconds(10);

    private record Counts(double failures, double attempts, Instant failingUntil) {}

    private final Map<Source, Counts> latest = new HashMap<>();

    /** Whether more than half of the attempts failed in the latest recent interval between scrapes that had any. */
    boolean mostlyFail(Source source, double failures, double attempts, Instant now) {
        Counts before = latest.get(source);
        Instant failingUntil;
        if (before == null || attempts < before.attempts) {
            failingUntil = Instant.MIN;
        } else if (attempts == before.attempts) {
            failingUntil = before.failingUntil;
        } else {
            failingUntil =
                    2 * (failures - before.failures) > attempts - before.attempts ? now.plus(EXPIRY) : Instant.MIN;
        }
        latest.put(source, new Counts(failures, attempts, failingUntil));
        return now.isBefore(failingUntil);
    }

    void forget() {
        latest.clear();
    }
}
