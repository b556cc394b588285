package io.quorumwatch.profile.mosaik;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.desk.evidence.Truth;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** Tells clients that are not running from clients whose bundles have not reached the committee's ClientRegistry. */
public final class ClientDiagnosis implements Diagnosis {

    private static final String ABSENT = "clients-absent";
    private static final String NOT_REPLICATED = "client-bundles-not-replicated";

    /** How long a registration may take to reach the servers. */
    private static final Duration REPLICATION = Duration.ofSeconds(5);

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        double registered = registered(file);
        List<Fact> common = new ArrayList<>(List.of(shortage(file, registered, now), CommitteeFacts.healthy(file)));
        List<MemberCase> aggregators = CommitteeFacts.withRole(file, "aggregator");
        for (MemberCase aggregator : aggregators) {
            if (aggregator.looked() && !aggregator.answers()) {
                common.add(new Fact(
                        Truth.UNKNOWN,
                        () -> "whether clients are connected: " + aggregator.name()
                                + ", which registers them, does not respond"));
            }
        }
        Fact fewerThanExpected = Fact.of(
                file.stands(Condition.CLIENTS_MISSING),
                () -> "fewer clients are registered than expected",
                () -> "no shortage of clients is known");
        // Registrations from before the last round are reflected in the registry that this round used.
        Optional<LogEvent> registration = CommitteeFacts.loggedAfter(
                        file, EventKind.CLIENT_REGISTERED, lastRound(file, now))
                .filter(event -> Objects.requireNonNull(file.member(event.member()))
                        .events()
                        .beganBefore(
                                event.kind(),
                                now.minus(REPLICATION)
                                        .minus(file.plan().cluster().pollEvery())));
        Fact waiting = clientsWaiting(file, registered, registration);
        List<Fact> unreplicated = new ArrayList<>(common);
        unreplicated.add(waiting);
        MemberCase aggregator = aggregators.isEmpty() ? null : aggregators.get(0);
        return List.of(
                new Hypothesis(
                                ABSENT,
                                null,
                                common,
                                List.of(fewerThanExpected),
                                waiting.isTrue() ? List.of(waiting) : List.of(),
                                () -> absentStep(file, registered))
                        .provenBy(common),
                new Hypothesis(
                                NOT_REPLICATED,
                                null,
                                unreplicated,
                                List.of(fewerThanExpected),
                                List.of(),
                                () -> Step.of(
                                        registration.isPresent() ? NOT_REPLICATED + ".registered" : NOT_REPLICATED,
                                        aggregator))
                        .provenBy(unreplicated));
    }

    /** While some clients are registered, only the configured minimum says that they are too few. */
    private static Step absentStep(CaseFile file, double registered) {
        return registered > 0 && registered < needed(file) && !file.stands(Condition.PARTICIPANTS_ZERO)
                ? Step.of(ABSENT).with("parameter", "min-participants")
                : Step.of(ABSENT);
    }

    /** Empty rounds, or a registry below the minimum. Fewer clients than expected prove nothing, because rounds may not need them. */
    private static Fact shortage(CaseFile file, double registered, Instant now) {
        if (file.stands(Condition.PARTICIPANTS_ZERO)) {
            return new Fact(Truth.TRUE, () -> "rounds are finalized without participants");
        }
        int needed = needed(file);
        if (Double.isNaN(registered) || (registered < needed && CommitteeFacts.rejoining(file, now))) {
            return new Fact(Truth.UNKNOWN, () -> "how many clients are registered");
        }
        String count = "the client registry holds " + (long) registered
                + (needed > 1 ? ", and the parameter min-participants is " + needed : "");
        return registered >= needed && file.stands(Condition.CLIENTS_MISSING)
                ? new Fact(Truth.UNKNOWN, () -> "whether rounds need the unregistered clients: " + count)
                : new Fact(Truth.of(registered < needed), () -> count);
    }

    private static Fact clientsWaiting(CaseFile file, double registered, Optional<LogEvent> registration) {
        if (registered == 0 && registration.isPresent()) {
            return CommitteeFacts.quote(registration.get());
        }
        long running = CommitteeFacts.withRole(file, "client").stream()
                .filter(MemberCase::answers)
                .count();
        Supplier<String> counts = () ->
                "monitored clients running: " + running + ", bundles in the client registry: " + (long) registered;
        if (running > registered) {
            return new Fact(Truth.TRUE, counts);
        }
        return registered < needed(file)
                ? new Fact(Truth.UNKNOWN, () -> "whether more clients are running than the registry holds")
                : new Fact(Truth.FALSE, () -> "no client bundle is known to be missing");
    }

    private static Instant lastRound(CaseFile file, Instant now) {
        Verdict stall = file.verdicts().of(Condition.ROUND_STALL, null);
        return stall == null ? now : Objects.requireNonNullElse(stall.time(Figures.LAST_FINALIZED_AT), Instant.MIN);
    }

    static int needed(CaseFile file) {
        return Math.max(1, file.plan().minParticipants());
    }

    /** The size of the leader's registry, which decides whether a round opens; otherwise the largest one. */
    static double registered(CaseFile file) {
        List<String> leaders = file.leaders();
        return file.committee().stream()
                .filter(server -> !Double.isNaN(server.signal(Signal.CLIENTS_REGISTERED)))
                .max(Comparator.comparing((MemberCase server) -> leaders.equals(List.of(server.name())))
                        .thenComparingDouble(server -> server.signal(Signal.CLIENTS_REGISTERED)))
                .map(server -> server.signal(Signal.CLIENTS_REGISTERED))
                .orElse(Double.NaN);
    }
}
