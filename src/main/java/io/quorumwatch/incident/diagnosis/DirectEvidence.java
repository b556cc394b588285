package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.runbook.CauseSpec;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.incident.diagnosis.Candidate.Status;
import java.util.Objects;
import java.util.Set;

/** Lists what proves a cause at once. Any other cause has to last before it is named. */
final class DirectEvidence {

    /** Causes that are read from a port, an error response, a pod or the configuration, and not inferred from timing or lost peers. */
    private static final Set<String> OBSERVED_DIRECTLY = Set.of(
            Cause.MEMBER_STOPPED,
            Cause.NO_MEMBERS,
            Cause.WRONG_PROFILE,
            Cause.WRONG_URL,
            Cause.WRONG_SCHEME,
            Cause.CREDENTIALS_REJECTED,
            Cause.CLIENT_CERTIFICATE_REQUIRED,
            Cause.SCRAPES_RATE_LIMITED,
            Cause.METRICS_DISABLED,
            "certificate-expired",
            "certificate-untrusted",
            "pod-oom-killed",
            "pod-evicted",
            "pod-pending",
            "statefulset-deleted",
            "statefulset-scaled-to-zero");

    private DirectEvidence() {}

    static boolean proves(Candidate candidate, Runbook runbook) {
        CauseSpec spec = runbook.cause(candidate.id().cause());
        if (spec == null) {
            // The condition is its own cause. A warning can wait for a better explanation.
            return (candidate.is(Condition.CRASH_LOOP.key()) && candidate.isCertain())
                    || candidate.explained().stream()
                            .anyMatch(verdict -> verdict.severity().pages());
        }
        if (OBSERVED_DIRECTLY.contains(Objects.requireNonNullElse(spec.replaces(), spec.key()))) {
            return candidate.status() == Status.ACTIVE;
        }
        if (candidate.is(Cause.MEMBER_RESTARTED)) {
            return candidate.explained().stream()
                    .anyMatch(verdict ->
                            Objects.equals(verdict.subject(), candidate.id().subject()));
        }
        // A condition that proves its cause has outlasted its own pending period. Only shared symptoms have competing
        // causes.
        boolean proven =
                candidate.explained().stream().anyMatch(verdict -> spec.when().contains(verdict.condition()));
        boolean uncontested = spec.explains().stream().noneMatch(runbook::isShared);
        return candidate.is(Cause.PLANNED_WORK) || (candidate.isCertain() && (proven || uncontested));
    }
}
