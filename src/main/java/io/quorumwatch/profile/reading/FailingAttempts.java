package io.quorumwatch.profile.reading;

import io.quorumwatch.profile.definition.Source;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Evaluates one member's {@code mostly-failing} sources, which compare a scrape with earlier ones. */
final class FailingAttempts {

    /** A member that is reported as failing may get no more requests, so the result must not wait for one to succeed. */
    private static final Duration EXPIRY = Duration.ofSeconds(10);

    private record Counts(double failures, double attempts, Instant failingUntil) {}

    private final Map<Source, Counts> latest = new HashMap<>();

    /** The signals whose latest attempts mostly failed, however long ago. A restart proves no repair, so it keeps them. */
    private final Set<String> lastFailed = new HashSet<>();

    /** Whether more than half of the attempts failed in the latest recent interval between scrapes that had any. */
    boolean mostlyFail(String signal, Source source, double failures, double attempts, Instant now) {
        Counts before = latest.get(source);
        Instant failingUntil;
        if (before == null || attempts < before.attempts) {
            failingUntil = Instant.MIN;
            if (attempts > 0 && 2 * failures <= attempts) {
                lastFailed.remove(signal);
            }
        } else if (attempts == before.attempts) {
            failingUntil = before.failingUntil;
        } else if (2 * (failures - before.failures) > attempts - before.attempts) {
            failingUntil = now.plus(EXPIRY);
            lastFailed.add(signal);
        } else {
            failingUntil = Instant.MIN;
            lastFailed.remove(signal);
        }
        latest.put(source, new Counts(failures, attempts, failingUntil));
        return now.isBefore(failingUntil);
    }

    Set<String> lastFailed() {
        return lastFailed;
    }

    void forget() {
        latest.clear();
    }
}
