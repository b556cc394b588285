package io.quorumwatch.watcher.member;

import static io.quorumwatch.catalogue.Condition.CERTIFICATE_EXPIRING;
import static io.quorumwatch.catalogue.Condition.CONNECTIONS_FAILING;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus.Connection;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.TlsFault;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.Evidence;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Evaluates what a kept-alive connection hides: a listener that accepts no new clients, and the certificate's expiry. */
final class ConnectionRules {

    private static final double SECONDS_PER_HOUR = 3600;

    private ConnectionRules() {}

    static void assess(Instant now, WatchPlan plan, MemberView member, Findings findings) {
        MemberReading reading = member.page();
        if (reading == null || !member.seen(now)) {
            findings.reportUnknown(CONNECTIONS_FAILING, member.name(), member.whyUnseen(), Map::of);
        } else {
            assessConnections(reading, findings);
        }
        // A rejected certificate leaves no date. Otherwise the last known one counts, also while scrapes fail.
        String rejection = member.observed().certificateError();
        if (rejection != null && rejection.contains("expired")) {
            findings.reportTrue(
                    CERTIFICATE_EXPIRING,
                    member.name(),
                    now,
                    () -> evidence(null, now).with("error", rejection).get());
        } else if (reading == null) {
            findings.reportUnknown(CERTIFICATE_EXPIRING, member.name(), member.whyUnseen(), Map::of);
        } else {
            assessCertificate(now, plan, reading, findings);
        }
    }

    private static void assessConnections(MemberReading reading, Findings findings) {
        Connection connection = reading.status().connection();
        ScrapeFailure failure = connection == null ? null : connection.failure();
        double headroom = reading.signals().get(Signal.CONNECTION_HEADROOM);
        boolean failing = failure != null || headroom <= 0;
        Supplier<Map<String, Object>> evidence = () -> new Evidence()
                .with("failure", failure == null ? null : failure.word())
                .with("error", connection == null ? null : connection.error())
                .with("accepting", (connection != null && !failing) ? true : null)
                .with("unanswered", (connection != null && isUnanswered(connection, reading)) ? true : null)
                .number("connection_headroom", headroom)
                .get();
        findings.reportSeen(failing, CONNECTIONS_FAILING, reading.member(), reading.answeredAt(), evidence);
    }

    /** The kernel queues connections that a process cannot accept, so they hang. A rejected certificate or client fails at once. */
    private static boolean isUnanswered(Connection connection, MemberReading reading) {
        return connection.failure() == ScrapeFailure.TIMEOUT
                || (connection.failure() == ScrapeFailure.TLS
                        && TlsFault.of(connection.failure(), connection.error()) == null
                        && reading.status().checks().stream()
                                .anyMatch(check -> check.outcome() == ClientCheck.Outcome.TIMED_OUT));
    }

    /** The member's certificate comes first, because its expiry stops clients. The agent's own only stops monitoring, and only warns. */
    private static void assessCertificate(Instant now, WatchPlan plan, MemberReading reading, Findings findings) {
        Instant expiry = reading.status().certificateExpiry();
        Connection connection = reading.status().connection();
        Instant own = connection == null ? null : connection.clientCertificateExpiry();
        double warningHours = plan.limit(Limit.CERTIFICATE_WARNING_HOURS);
        if (hoursUntil(expiry, now) < plan.limit(Limit.CERTIFICATE_PAGE_HOURS)) {
            findings.reportTrue(
                    CERTIFICATE_EXPIRING,
                    reading.member(),
                    now,
                    () -> evidence(expiry, now).get());
        } else if (hoursUntil(expiry, now) < warningHours) {
            findings.reportTrue(
                    CERTIFICATE_EXPIRING,
                    reading.member(),
                    now,
                    Severity.WARNING,
                    () -> evidence(expiry, now).get());
        } else if (hoursUntil(own, now) < warningHours) {
            findings.reportTrue(
                    CERTIFICATE_EXPIRING,
                    reading.member(),
                    now,
                    Severity.WARNING,
                    () -> evidence(own, now).with("client_certificate", true).get());
        } else {
            findings.reportFalse(
                    CERTIFICATE_EXPIRING,
                    reading.member(),
                    () -> evidence(expiry, now).get());
        }
    }

    private static double hoursUntil(@Nullable Instant expiry, Instant now) {
        return expiry == null
                ? Double.POSITIVE_INFINITY
                : Duration.between(now, expiry).toSeconds() / SECONDS_PER_HOUR;
    }

    private static Evidence evidence(@Nullable Instant expiry, Instant now) {
        return new Evidence().with("expires_at", expiry).with("expired", expiry == null ? null : now.isAfter(expiry));
    }
}
