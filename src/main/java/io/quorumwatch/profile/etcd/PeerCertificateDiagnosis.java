package io.quorumwatch.profile.etcd;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.MemberStatus.Peer;
import io.quorumwatch.bus.MemberStatus.PeerCertificate;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.desk.evidence.Truth;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.member.AuthorityExpiry;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A certificate at a peer port that the other members reject, or soon will. Open links survive it, so it often shows after a restart. */
public final class PeerCertificateDiagnosis implements Diagnosis {

    private static final String INVALID = "peer-certificate-invalid";
    private static final String CLIENT_EXPIRED = "certificate-expired";
    private static final String CHECKED_AT = "checked_at";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        if (file.members().stream().noneMatch(MemberCase::answers)) {
            return file.members().stream()
                    .flatMap(member -> lastSeenInvalid(file, member).stream())
                    .toList();
        }
        List<Hypothesis> hypotheses = new ArrayList<>();
        for (MemberCase member : file.members()) {
            MemberEntries.of(file.state(), member.name()).filter(Peer::usesTls).ifPresent(entry -> {
                hypotheses.add(invalid(file, member, entry, now));
                Verdict verdict = file.verdicts().of(Condition.CERTIFICATE_EXPIRING, member.name());
                if (verdict == null
                        || !(verdict.evidence().containsKey("client_certificate")
                                || verdict.evidence().containsKey(AuthorityExpiry.EVIDENCE))) {
                    expiring(member, entry, now).ifPresent(hypotheses::add);
                }
            });
        }
        return hypotheses;
    }

    @Override
    public List<Fact> excludes(Hypothesis other, CaseFile file, Instant now) {
        MemberCase member = file.member(other.subject());
        if (member == null) {
            return List.of();
        }
        if (other.cause().equals(CLIENT_EXPIRED)) {
            Instant expiry = scrapedExpiry(member);
            Instant earliest = member.history().observed().status().certificateExpiry();
            boolean onlyPeer = earliest != null
                    && !earliest.isAfter(now)
                    && other.required().stream().allMatch(Fact::isTrue)
                    && (expiry == null || expiry.isAfter(now));
            return List.of(new Fact(
                    Truth.of(onlyPeer), () -> "only the peer certificate of " + member.name() + " has expired"));
        }
        return JoinDiagnosis.FROM_SILENCE.contains(other.cause())
                ? MemberEntries.of(file.state(), member.name())
                        .filter(Peer::usesTls)
                        .map(entry -> List.of(cannotRejoin(file, member, entry, now)))
                        .orElse(List.of())
                : List.of();
    }

    static boolean anyInvalid(CaseFile file, Instant now) {
        return results(file).anyMatch(certificate -> certificate.invalidAt(now));
    }

    private static Hypothesis invalid(CaseFile file, MemberCase member, Peer entry, Instant now) {
        PeerCertificate checked = results(file)
                .filter(each -> each.url().equals(entry.peerUrl()) && each.expiry() != null)
                .findFirst()
                .orElse(null);
        String subject = "the certificate of " + member.name() + " at " + entry.peerUrl();
        List<Fact> required = new ArrayList<>();
        List<Fact> supporting = List.of();
        if (checked != null && checked.invalidAt(now)) {
            required.add(Fact.observed(() -> subject
                    + (checked.wrongName()
                            ? " does not name that host"
                            : " expired at " + Fact.time(checked.expiry()))));
            supporting = required;
        } else {
            required.add(cannotRejoin(file, member, entry, now));
            if (checked != null) {
                required.add(
                        Fact.unknown(() -> "whether its peers trust " + subject + ", whose name and dates are valid"));
            }
        }
        Step step = JoinDiagnosis.step(INVALID, member, entry);
        Step next = supporting.isEmpty() ? step : step.with(CHECKED_AT, TIME.format(now));
        return new Hypothesis(INVALID, member.name(), required, supporting, List.of(), () -> next).provenBy(supporting);
    }

    /** Members that restart with such certificates respond to nothing, so the last response is all the evidence that there will be. */
    private static Optional<Hypothesis> lastSeenInvalid(CaseFile file, MemberCase member) {
        MemberReading last = file.members().stream()
                .flatMap(each -> Stream.ofNullable(each.page()))
                .filter(reading -> !reading.status().peerCertificates().isEmpty())
                .max(Comparator.comparing(MemberReading::answeredAt))
                .orElse(null);
        if (last == null) {
            return Optional.empty();
        }
        Instant at = last.answeredAt();
        Fact seen = Fact.observed(() ->
                "the peer certificate of " + member.name() + " had a wrong name or had expired at " + Fact.time(at));
        return last.status().peerCertificates().stream()
                .filter(each -> each.invalidAt(at)
                        && MemberEntries.wasAt(file.state(), member.history().observed(), each.url()))
                .findFirst()
                .map(each -> JoinDiagnosis.withPeerUrl(Step.of(INVALID + ".earlier", member), each.url())
                        .with(CHECKED_AT, TIME.format(at)))
                .map(step -> Hypothesis.proven(INVALID, member.name(), List.of(seen), () -> step));
    }

    private static Fact cannotRejoin(CaseFile file, MemberCase member, Peer entry, Instant now) {
        return Fact.of(
                entry.started() && !member.seenUp() && JoinDiagnosis.listensAlone(file, member, entry, now),
                () -> member.name() + " has started and accepts connections, but no peer has a link to it at "
                        + entry.peerUrl(),
                () -> member.name() + " is not locked out by its peers");
    }

    /** The general step of {@code certificate-expiring} would point to the scraped port. */
    private static Optional<Hypothesis> expiring(MemberCase member, Peer entry, Instant now) {
        MemberReading reading = member.page();
        Instant expiry = reading == null ? null : reading.status().certificateExpiry();
        if (expiry == null || !expiry.isAfter(now) || expiry.equals(scrapedExpiry(member))) {
            return Optional.empty();
        }
        String cause = Condition.CERTIFICATE_EXPIRING.key();
        Fact fact =
                Fact.observed(() -> "the peer certificate of " + member.name() + " expires at " + Fact.time(expiry));
        return Optional.of(Hypothesis.likely(
                        cause,
                        member.name(),
                        List.of(fact),
                        () -> JoinDiagnosis.step(cause + ".peer", member, entry).with("expires_at", Fact.time(expiry)))
                .provenBy(List.of(fact)));
    }

    private static @Nullable Instant scrapedExpiry(MemberCase member) {
        MemberReading reading = member.page();
        MemberStatus.Connection connection =
                reading == null ? null : reading.status().connection();
        return connection == null ? null : connection.certificateExpiry();
    }

    private static Stream<PeerCertificate> results(CaseFile file) {
        return file.state().members().stream()
                .filter(ObservedMember::up)
                .flatMap(member -> member.status().peerCertificates().stream());
    }
}
