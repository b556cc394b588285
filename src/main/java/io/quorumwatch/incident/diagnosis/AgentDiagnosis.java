package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.state.ObservedMember;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Faults on the agent's side of a request: its certificate, clock, files, descriptors, ports, resolver or proxy. */
final class AgentDiagnosis implements Diagnosis {

    private static final String CERTIFICATE = "agent-certificate-invalid";
    private static final String FILE = "agent-file-unusable";
    private static final String DESCRIPTORS = "agent-descriptors-exhausted";
    private static final String ADDRESS = "agent-address-unavailable";
    private static final String CLOCK = "agent-clock-differs";
    private static final String DNS = "agent-dns-failing";
    private static final String PROXY = "proxy-failing";

    private record Finding(String cause, RequestFailure failure) {}

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        return file.members().stream()
                .flatMap(member -> find(file, member).map(finding -> hypothesis(member, finding)).stream())
                .toList();
    }

    private static Hypothesis hypothesis(MemberCase member, Finding finding) {
        String error = finding.failure().message();
        Fact fact = Fact.observed(() -> "the agent's requests to " + member.name() + " fail: " + error);
        return Hypothesis.proven(
                finding.cause(),
                member.name(),
                List.of(fact),
                () -> Step.of(finding.cause(), member).with("error", error));
    }

    /** A name or a proxy also fails when its member has stopped. It is the cause only if the member still responds, or if all are affected. */
    private static Optional<Finding> find(CaseFile file, MemberCase member) {
        if (member.gone() || member.look().failure() == ScrapeFailure.ACCESS) {
            // AbsenceDiagnosis and SightDiagnosis explain these.
            return Optional.empty();
        }
        return findings(member)
                .filter(finding ->
                        finding.failure().kind().isLocal() || member.answers() || affectsAll(file, finding.cause()))
                .findFirst();
    }

    private static boolean affectsAll(CaseFile file, String cause) {
        return file.members().stream()
                .allMatch(member ->
                        findings(member).anyMatch(finding -> finding.cause().equals(cause)));
    }

    private static Stream<Finding> findings(MemberCase member) {
        ObservedMember observed = member.history().observed();
        boolean hasProxy = observed.config().access().client().proxy() != null;
        // A check has a status as its cause only if a gateway sent it.
        Stream<Finding> checks = observed.checks().stream()
                .flatMap(check -> finding(check.cause(), hasProxy, true)
                        .filter(finding -> finding.failure().kind().isLocal() || !predatesReturn(check, observed)));
        return Stream.concat(
                finding(
                        observed.connectionFailure(),
                        hasProxy,
                        hasProxy && member.look().mayBeAStandIn()),
                checks);
    }

    /** Checks are rarer than scrapes, so the latest one can be from the member's absence. */
    private static boolean predatesReturn(ClientCheck check, ObservedMember member) {
        return check.at().isBefore(member.lifecycle().reachableSince());
    }

    private static Stream<Finding> finding(
            @Nullable RequestFailure failure, boolean hasProxy, boolean statusIsFromProxy) {
        if (failure == null) {
            return Stream.empty();
        }
        String cause = switch (failure.kind()) {
            case AGENT_CERTIFICATE -> CERTIFICATE;
            case AGENT_FILE -> FILE;
            case AGENT_DESCRIPTORS -> DESCRIPTORS;
            case AGENT_ADDRESS -> ADDRESS;
            case AGENT_CLOCK -> CLOCK;
            case DNS -> DNS;
            case UNREACHABLE -> hasProxy ? PROXY : null;
            case STATUS -> statusIsFromProxy ? PROXY : null;
            default -> null;
        };
        return cause == null ? Stream.empty() : Stream.of(new Finding(cause, failure));
    }
}
