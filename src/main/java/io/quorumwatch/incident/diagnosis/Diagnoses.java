package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.Layers;
import io.quorumwatch.catalogue.ProfileClasses;
import io.quorumwatch.catalogue.ProfileNode;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.internal.ErrorBarrier;
import io.quorumwatch.restart.DcsHealth;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The generic diagnoses together with those of one profile. */
public final class Diagnoses {

    private static final List<Diagnosis> GENERIC = List.of(
            new MaintenanceDiagnosis(),
            new AgentDiagnosis(),
            new SetupDiagnosis(),
            new PodDiagnosis(),
            new AbsenceDiagnosis(),
            new StandstillDiagnosis(),
            new StuckLeaderDiagnosis(),
            new RestartDiagnosis(),
            new CrashDiagnosis(),
            new GroupDiagnosis(),
            new MembershipDiagnosis(),
            new SharedIdDiagnosis(),
            new CertificateDiagnosis(),
            new DescriptorDiagnosis(),
            new SightDiagnosis(),
            new StartDiagnosis(),
            new ClientCheckDiagnosis(),
            new ConditionDiagnosis());

    private final List<Diagnosis> all = new ArrayList<>(GENERIC);

    /** Instantiates the profile's diagnoses while it is loaded. */
    public Diagnoses(Layers layers) {
        all.addAll(layers.allItems("diagnoses", Diagnoses::load));
    }

    public static Diagnoses of(Catalogue catalogue) {
        return catalogue.section(Diagnoses.class, (layers, unused) -> new Diagnoses(layers));
    }

    private static Diagnosis load(ProfileNode name) {
        try {
            return ProfileClasses.load(name)
                    .asSubclass(Diagnosis.class)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException | ClassCastException e) {
            throw name.invalid("the name of a public Diagnosis class with a constructor without arguments");
        }
    }

    /** Every hypothesis at this time, likely or not. A diagnosis that throws neither proposes nor excludes any. */
    public List<Hypothesis> consider(CaseFile file, DcsHealth dcs, Instant now, ErrorBarrier barrier) {
        List<Diagnosis> diagnoses = new ArrayList<>(List.of(new DcsDiagnosis(dcs)));
        all.forEach(diagnosis -> diagnoses.add(new Guarded(diagnosis, barrier)));
        barrier.run(
                ReplicationClassifier.class.getName(),
                () -> diagnoses.add(new Guarded(new ReplicationClassifier(file, now), barrier)));
        return diagnoses.stream()
                .flatMap(diagnosis -> diagnosis.consider(file, now).stream())
                .map(hypothesis -> applyProfile(hypothesis, diagnoses, file, now))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static Hypothesis applyProfile(
            Hypothesis hypothesis, List<Diagnosis> diagnoses, CaseFile file, Instant now) {
        List<Fact> excluding = new ArrayList<>(hypothesis.excluding());
        diagnoses.forEach(diagnosis -> excluding.addAll(diagnosis.excludes(hypothesis, file, now)));
        MemberCase member = file.member(hypothesis.subject());
        String cause = member == null ? hypothesis.cause() : file.runbook().causeFor(hypothesis.cause(), member.role());
        return new Hypothesis(
                cause,
                hypothesis.subject(),
                hypothesis.required(),
                hypothesis.supporting(),
                excluding,
                cause.equals(hypothesis.cause()) ? hypothesis.next() : () -> Step.of(cause, member),
                hypothesis.reach(),
                hypothesis.proof());
    }

    /** Runs a diagnosis behind the barrier, including the steps and the texts of facts, which are computed later. */
    private record Guarded(Diagnosis diagnosis, ErrorBarrier barrier) implements Diagnosis {

        @Override
        public List<Hypothesis> consider(CaseFile file, Instant now) {
            return call(
                    () -> diagnosis.consider(file, now).stream()
                            .map(this::guard)
                            .toList(),
                    List.of());
        }

        @Override
        public List<Fact> excludes(Hypothesis other, CaseFile file, Instant now) {
            return call(() -> guard(diagnosis.excludes(other, file, now)), List.of());
        }

        private Hypothesis guard(Hypothesis hypothesis) {
            return new Hypothesis(
                    Objects.requireNonNull(hypothesis.cause()),
                    hypothesis.subject(),
                    guard(hypothesis.required()),
                    guard(hypothesis.supporting()),
                    guard(hypothesis.excluding()),
                    () -> call(hypothesis.next(), Step.of(Cause.UNKNOWN).with("condition", hypothesis.cause())),
                    Objects.requireNonNull(hypothesis.reach()),
                    guard(hypothesis.proof()));
        }

        private List<Fact> guard(List<Fact> facts) {
            return facts.isEmpty()
                    ? List.of()
                    : facts.stream()
                            .map(fact -> new Fact(fact.truth(), () -> call(fact::text, "(text unavailable)")))
                            .toList();
        }

        private <T> T call(Supplier<T> work, T fallback) {
            return barrier.call(
                    diagnosis.getClass().getName(), () -> Objects.requireNonNull(work.get()), () -> fallback);
        }
    }
}
