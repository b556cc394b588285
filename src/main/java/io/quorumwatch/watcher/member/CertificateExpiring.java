package io.quorumwatch.watcher.member;

import static io.quorumwatch.catalogue.Condition.CERTIFICATE_EXPIRING;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.ClientCheck.ServerCertificate;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.TlsFault;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.state.member.AuthorityExpiry;
import io.quorumwatch.watcher.rule.Evidence;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** True for a member if its certificate, its CA in {@code ca-file}, or the agent's own certificate for it, has expired or will within {@link Limit#CERTIFICATE_WARNING_HOURS}. */
final class CertificateExpiring implements ScrapedMemberRule {

    private static final double SECONDS_PER_HOUR = 3600;

    private static final String CLIENT_PORT = "client_port";

    @Override
    public void evaluate(Instant now, ClusterView view, MemberView member, Findings findings) {
        MemberReading reading = member.page();
        // A rejected certificate leaves no date. Otherwise the last known one counts, also while scrapes fail.
        RequestFailure rejection = member.observed().scrapeFailure();
        ClientCheck rejected = member.observed().checks().stream()
                .filter(check -> check.fault() == ClientCheck.Fault.CERTIFICATE_EXPIRED)
                .findFirst()
                .orElse(null);
        if (rejection != null && rejection.tls() == TlsFault.EXPIRED) {
            findings.reportTrue(
                    CERTIFICATE_EXPIRING,
                    member.name(),
                    now,
                    () -> evidence(null, now).with("error", rejection.message()).get());
        } else if (rejected != null
                && (reading == null || hoursUntil(reading.status().certificateExpiry(), now) > 0)) {
            ServerCertificate known = rejected.serverCertificate();
            Instant expiry = known == null || known.expiry().isAfter(now) ? null : known.expiry();
            findings.reportTrue(
                    CERTIFICATE_EXPIRING,
                    member.name(),
                    now,
                    () -> evidence(expiry, now)
                            .with(CLIENT_PORT, true)
                            .with("error", rejected.error())
                            .get());
        } else if (reading == null) {
            findings.reportUnknown(CERTIFICATE_EXPIRING, member.name(), member.whyUnseen(), Map::of);
        } else {
            evaluateDates(now, view.plan(), reading, findings);
        }
    }

    /** The member's certificate comes first, because its expiry stops clients. The agent's own only warns, as do one that no check verifies and an old copy of the CA. */
    private static void evaluateDates(Instant now, WatchPlan plan, MemberReading reading, Findings findings) {
        Certificate first = earliest(reading, false);
        Certificate verified = earliest(reading, true);
        Instant expiry = first == null ? null : first.expiry();
        Instant own = ownExpiry(reading.status());
        double warningHours = plan.limit(Limit.CERTIFICATE_WARNING_HOURS);
        if (verified != null && hoursUntil(verified.expiry(), now) < plan.limit(Limit.CERTIFICATE_PAGE_HOURS)) {
            findings.reportTrue(CERTIFICATE_EXPIRING, reading.member(), now, () -> describe(verified, reading, now));
        } else if (first != null && hoursUntil(expiry, now) < warningHours) {
            findings.reportTrue(
                    CERTIFICATE_EXPIRING, reading.member(), now, Severity.WARNING, () -> describe(first, reading, now));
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

    /** If two ports have the same certificate, the scraped one stands for both. A CA that the member sends counts as part of its chain. */
    private static @Nullable Certificate earliest(MemberReading reading, boolean onlyVerified) {
        MemberStatus status = reading.status();
        Instant scraped = status.certificateExpiry();
        Certificate earliest = scraped == null ? null : new Certificate(scraped, null);
        for (ClientCheck check : status.checks()) {
            ServerCertificate presented = check.serverCertificate();
            if (presented != null
                    && (presented.verified() || !onlyVerified)
                    && (earliest == null || presented.expiry().isBefore(earliest.expiry()))) {
                earliest = new Certificate(presented.expiry(), CLIENT_PORT);
            }
        }
        Instant authority = onlyVerified && AuthorityExpiry.mayBeOutdated(reading.signals())
                ? null
                : AuthorityExpiry.of(reading.signals());
        return authority != null && (earliest == null || authority.isBefore(earliest.expiry()))
                ? new Certificate(authority, AuthorityExpiry.EVIDENCE)
                : earliest;
    }

    /** A check may use a certificate that scrapes do not. */
    private static @Nullable Instant ownExpiry(MemberStatus status) {
        Instant earliest =
                status.connection() == null ? null : status.connection().clientCertificateExpiry();
        for (ClientCheck check : status.checks()) {
            Instant expiry = check.clientCertificateExpiry();
            if (expiry != null && (earliest == null || expiry.isBefore(earliest))) {
                earliest = expiry;
            }
        }
        return earliest;
    }

    private static double hoursUntil(@Nullable Instant expiry, Instant now) {
        return expiry == null
                ? Double.POSITIVE_INFINITY
                : Duration.between(now, expiry).toSeconds() / SECONDS_PER_HOUR;
    }

    private static Map<String, Object> describe(Certificate certificate, MemberReading reading, Instant now) {
        boolean outdated =
                AuthorityExpiry.EVIDENCE.equals(certificate.place()) && AuthorityExpiry.isOutdated(reading.signals());
        Evidence evidence =
                evidence(certificate.expiry(), now).with(AuthorityExpiry.OUTDATED_EVIDENCE, outdated ? true : null);
        return (certificate.place() == null ? evidence : evidence.with(certificate.place(), true)).get();
    }

    private static Evidence evidence(@Nullable Instant expiry, Instant now) {
        return new Evidence().with("expires_at", expiry).with("expired", expiry == null ? null : now.isAfter(expiry));
    }

    /** One of the member's certificates, and the evidence key that says where it is, unless the probes have seen it. */
    private record Certificate(Instant expiry, @Nullable String place) {}
}
