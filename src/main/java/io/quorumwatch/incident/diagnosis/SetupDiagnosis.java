package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.TlsFault;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.runbook.Behaviour;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.config.EventBusAddress;
import io.quorumwatch.config.access.UrlHost;
import io.quorumwatch.config.discovery.DiscoverConfig;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Mistakes in the agent's own configuration: no members, or the wrong profile, address, scheme, path or credentials. */
final class SetupDiagnosis implements Diagnosis {

    private static final Map<TlsFault, String> TLS_STEPS = Map.of(
            TlsFault.CLIENT_CERTIFICATE, Cause.CLIENT_CERTIFICATE_REQUIRED,
            TlsFault.UNTRUSTED, "certificate-untrusted",
            TlsFault.WRONG_NAME, "certificate-untrusted.name",
            TlsFault.EXPIRED, "certificate-expired");

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        if (file.members().isEmpty()) {
            return List.of(noMembers(file.plan().cluster().discover()));
        }
        return file.members().stream()
                .flatMap(member -> diagnose(file, member, now).stream())
                .toList();
    }

    private static Hypothesis noMembers(@Nullable DiscoverConfig discover) {
        List<String> sources = new ArrayList<>(discover == null ? List.of() : discover.fileSd());
        if (discover != null && discover.dnsName() != null) {
            sources.add(discover.dnsName());
        }
        if (discover != null && discover.kubernetes() != null) {
            Step step = Step.of("no-members.pods")
                    .with("namespace", discover.kubernetes().namespace())
                    .with("selector", discover.kubernetes().selector());
            return proven(
                    Cause.NO_MEMBERS,
                    "the agent has found no " + discover.kubernetes().pods(),
                    step);
        }
        // Only the member limit can leave a cluster without discovery empty.
        Step step = sources.isEmpty()
                ? Step.of("no-members.limit")
                : Step.of(Cause.NO_MEMBERS).with("sources", String.join(", ", sources));
        return proven(Cause.NO_MEMBERS, "the agent has no members to scrape", step);
    }

    private static Optional<Hypothesis> diagnose(CaseFile file, MemberCase member, Instant now) {
        if (lacksMetrics(file, member) && nothingFitsTheProfile(file)) {
            Fact lacking = Fact.observed(() -> member.name() + " responds without the leader metrics of profile "
                    + file.plan().cluster().profile());
            return Optional.of(Hypothesis.likely(
                    Cause.WRONG_PROFILE,
                    member.name(),
                    List.of(lacking),
                    () -> Step.of("wrong-profile.unknown", member)));
        }
        String failure =
                "scraping " + member.name() + " fails: " + member.look().failureText();
        String profile = member.look().otherProfile();
        if (profile != null) {
            Step step = file.members().stream().anyMatch(other -> other.page() != null)
                    ? Step.of("wrong-profile.member", member)
                    : Step.of(Cause.WRONG_PROFILE, member);
            return Optional.of(proven(Cause.WRONG_PROFILE, failure, step.with("profile", profile)));
        }
        if (hasStatus(member, 429)) {
            return Optional.of(
                    proven(Cause.SCRAPES_RATE_LIMITED, failure, Step.of(Cause.SCRAPES_RATE_LIMITED, member)));
        }
        String withheld = file.runbook().causeWith(Behaviour.METRICS_WITHHELD);
        if (withheld != null && withholdsMetrics(member)) {
            return Optional.of(proven(withheld, failure, Step.of(withheld, member)));
        }
        if (member.look().failure() == ScrapeFailure.UNAUTHORIZED && !Starting.awaitsCredentials(file, member, now)) {
            Step step = Step.of(Cause.CREDENTIALS_REJECTED, member)
                    .with("accepted_before", member.page() != null)
                    .with("unauthenticated", hasStatus(member, 401));
            String denial = hasStatus(member, 401) || hasStatus(member, 403) ? null : complaint(member);
            return Optional.of(
                    proven(Cause.CREDENTIALS_REJECTED, failure, denial == null ? step : step.with("denial", denial)));
        }
        RequestFailure tls = member.history().observed().connectionFailure();
        String step = tls == null || tls.tls() == null || tls.kind().isLocal() ? null : TLS_STEPS.get(tls.tls());
        if (tls != null && step != null) {
            String evidence = "new connections to " + member.name() + " fail: "
                    + tls.reason().text(tls.detail());
            return Optional.of(proven(
                    step.split("\\.", 2)[0],
                    evidence,
                    Step.of(step, member).with("accepted_before", member.page() != null)));
        }
        // A URL that has worked before is not mistyped.
        if (member.page() != null) {
            return Optional.empty();
        }
        if (member.look().suggestsOtherScheme() && !member.presence().hasEnded()) {
            return wrongScheme(file, member, failure);
        }
        if (member.gone() && PeerFacts.keptTo(member)) {
            String evidence = failure + ", but its peers have " + file.term("links") + " to every member";
            return Optional.of(proven(Cause.WRONG_ADDRESS, evidence, Step.of(Cause.WRONG_ADDRESS, member)));
        }
        // On the event bus, a malformed reply is more likely the fault of the adapter than of the address.
        if (member.look().isWrongEndpoint() && EventBusAddress.of(member.member()) == null) {
            URI url = member.member().metrics();
            boolean slash = UrlHost.path(url).endsWith("/");
            return Optional.of(proven(
                    Cause.WRONG_URL, failure, Step.of(slash ? "wrong-url.trailing-slash" : Cause.WRONG_URL, member)));
        }
        return Optional.empty();
    }

    /**
     * A TLS port may close a plain connection without a response, but so does a proxy whose member is down. That is therefore no proof, and
     * not even a reason to suspect a scheme that has worked for any member.
     */
    private static Optional<Hypothesis> wrongScheme(CaseFile file, MemberCase member, String failure) {
        if (!member.look().mayBeAStandIn()) {
            return Optional.of(proven(Cause.WRONG_SCHEME, failure, Step.of(Cause.WRONG_SCHEME, member)));
        }
        boolean hasWorked = file.members().stream()
                .anyMatch(each -> each.page() != null && scheme(each).equalsIgnoreCase(scheme(member)));
        return hasWorked
                ? Optional.empty()
                : Optional.of(Hypothesis.likely(
                        Cause.WRONG_SCHEME,
                        member.name(),
                        List.of(Fact.observed(() -> failure)),
                        () -> Step.of("wrong-scheme.closed", member)));
    }

    private static String scheme(MemberCase member) {
        URI url = member.member().metrics();
        return url == null ? "" : String.valueOf(url.getScheme());
    }

    /** A system that must be configured to serve metrics denies, redirects or rejects a request for the right path until then. */
    private static boolean withholdsMetrics(MemberCase member) {
        URI url = member.member().metrics();
        ScrapeFailure failure = member.look().failure();
        return url != null
                && UrlHost.path(url).endsWith("/metrics")
                && (failure == ScrapeFailure.UNAUTHORIZED
                        || failure == ScrapeFailure.REDIRECT
                        || (hasStatus(member, 400) && !mayRequireTls(member)));
    }

    /** Servers also answer 400 to HTTP on a TLS port, and then say so if they explain anything. */
    private static boolean mayRequireTls(MemberCase member) {
        String complaint = complaint(member);
        return member.look().suggestsOtherScheme() && (complaint == null || complaint.contains("HTTPS"));
    }

    /** The server's own text for its latest error. */
    private static @Nullable String complaint(MemberCase member) {
        MemberReading latest = member.history().observed().latest();
        return latest == null ? null : latest.complaint();
    }

    private static boolean hasStatus(MemberCase member, int status) {
        RequestFailure failure = member.look().cause();
        return failure != null && failure.status() == status;
    }

    /** A member that has yet to join lacks the same metrics, as does a whole cluster that is waiting for its universe. */
    private static boolean nothingFitsTheProfile(CaseFile file) {
        return file.plan().universe() == null
                && file.members().stream()
                        .noneMatch(member -> member.participation().everInGroup());
    }

    private static boolean lacksMetrics(CaseFile file, MemberCase member) {
        return member.answers()
                && member.inCommittee()
                && !member.participation().everInGroup()
                && member.group() == null
                && !member.claim().reportsRole()
                && file.plan().timing(Condition.LEADER_ABSENT) != null;
    }

    private static Hypothesis proven(String cause, String evidence, Step step) {
        List<Fact> proof = List.of(Fact.observed(() -> evidence));
        return Hypothesis.proven(cause, step.member(), proof, () -> step);
    }
}
