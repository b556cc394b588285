package io.quorumwatch.profile.mosaik;

import io.quorumwatch.bus.EventKind;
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
import io.quorumwatch.state.member.Serving;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What the rounds of a healthy committee are waiting for: a server's bundle, the aggregate or a partial. */
public final class RoundDiagnosis implements Diagnosis {

    private static final String BUNDLE = "server-bundle-missing";
    private static final String AGGREGATE = "aggregate-missing";
    private static final String PARTIAL = "partial-missing";
    private static final Duration GOSSIP_CYCLE = Duration.ofSeconds(15);

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        Fact healthy = healthy(file, CommitteeFacts.rejoining(file, now), now);
        Fact incomplete = serverRegistryIncomplete(file);
        List<Hypothesis> hypotheses = new ArrayList<>();
        Fact hadTime = healthy(file, CommitteeFacts.rejoining(file, now) && !allLackOneBundle(file, now), now);
        hypotheses.add(Hypothesis.likely(BUNDLE, null, List.of(incomplete, hadTime), () -> bundleStep(file))
                .provenBy(List.of(incomplete)));

        Verdict stall = file.verdicts().of(Condition.ROUND_STALL, null);
        boolean registriesComplete =
                !incomplete.isTrue() && !(ClientDiagnosis.registered(file) < ClientDiagnosis.needed(file));
        Map<String, Object> round =
                stall != null && stall.firing() && registriesComplete && !beganWithOutage(file, stall)
                        ? stall.evidence()
                        : Map.of();
        hypotheses.add(aggregateMissing(file, String.valueOf(round.get("waiting_for")), healthy, now));
        for (MemberCase server : file.committee()) {
            Fact late = Fact.of(
                    round.get("late_members") instanceof List<?> names
                            && names.contains(server.name())
                            && !finalizing(file, now),
                    () -> "rounds are waiting for partials from " + server.name(),
                    () -> "no partial of " + server.name() + " is overdue");
            hypotheses.add(
                    Hypothesis.likely(PARTIAL, server.name(), List.of(late, healthy), () -> Step.of(PARTIAL, server))
                            .provenBy(List.of(late)));
        }
        return hypotheses;
    }

    private static Fact healthy(CaseFile file, boolean rejoining, Instant now) {
        return rejoining || hasOtherFault(file, now)
                ? new Fact(Truth.FALSE, () -> "the committee is recovering from another fault")
                : CommitteeFacts.healthy(file);
    }

    /** A server publishes its bundle at its start, so all registries have it one gossip cycle after that server has rejoined. */
    private static boolean allLackOneBundle(CaseFile file, Instant now) {
        return file.verdicts().firing(now).stream().anyMatch(Condition.ROUND_STALL::isOf)
                && file.committee().stream().allMatch(server -> {
                    Serving serving = file.state().serving(server.name(), now);
                    return server.signal(Signal.SERVERS_REGISTERED)
                                    == file.plan().terms().committeeSize() - 1
                            && serving.serves()
                            && Stream.of(serving.since(), server.begunAt())
                                    .allMatch(since -> since == null || !now.isBefore(since.plus(GOSSIP_CYCLE)));
                });
    }

    /** No metric shows whose bundle is missing, so the server that started last is only the first to check. An unwatched one may have started later. */
    private static Step bundleStep(CaseFile file) {
        NavigableMap<Instant, List<String>> byStart = new TreeMap<>();
        for (MemberCase server : file.committee()) {
            byStart.computeIfAbsent(Objects.requireNonNullElse(server.begunAt(), Instant.MIN), at -> new ArrayList<>())
                    .add(server.name());
        }
        List<String> last = byStart.isEmpty() ? List.of() : byStart.lastEntry().getValue();
        boolean allWatched = file.committee().size() >= file.plan().terms().committeeSize();
        return allWatched && last.size() == 1 ? Step.of(BUNDLE).with("last", last.get(0)) : Step.of(BUNDLE);
    }

    /** A round that was open during a committee fault lacks its inputs until its deadline. */
    private static boolean hasOtherFault(CaseFile file, Instant now) {
        return file.verdicts().firing(now).stream()
                .anyMatch(verdict -> (Condition.MEMBER_DOWN.isOf(verdict) && "committee".equals(verdict.text("role")))
                        || Condition.PARTITION.isOf(verdict)
                        || Condition.BOND_MISSING.isOf(verdict)
                        || Condition.LEADER_MULTIPLE.isOf(verdict)
                        || Condition.LEADER_ABSENT.isOf(verdict));
    }

    /** Rounds can stay stuck after a server is back. The outage remains their cause. */
    private static boolean beganWithOutage(CaseFile file, Verdict stall) {
        Instant lastRound = stall.since().minus(file.plan().terms().roundStallLimit());
        return file.committee().stream()
                .anyMatch(server ->
                        server.breaks().after(lastRound) > server.breaks().after(stall.since()));
    }

    private static boolean finalizing(CaseFile file, Instant now) {
        return recent(file, EventKind.ROUND_FINALIZED, now).isPresent();
    }

    private static Optional<LogEvent> recent(CaseFile file, EventKind kind, Instant now) {
        return CommitteeFacts.loggedAfter(
                file,
                kind,
                now.minus(file.plan().terms().roundStallLimit())
                        .plus(file.plan().terms().roundPeriod()));
    }

    private static Fact serverRegistryIncomplete(CaseFile file) {
        int size = file.plan().terms().committeeSize();
        List<String> incomplete = file.committee().stream()
                .filter(server -> server.signal(Signal.SERVERS_REGISTERED) < size)
                .map(server -> (long) server.signal(Signal.SERVERS_REGISTERED) + " on " + server.name())
                .toList();
        return Fact.of(
                !incomplete.isEmpty(),
                () -> "the server registry should hold " + size + " bundles but holds " + Fact.list(incomplete),
                () -> "no server bundle is known to be missing");
    }

    private static Hypothesis aggregateMissing(CaseFile file, String waitingFor, Fact healthy, Instant now) {
        MemberCase aggregator =
                CommitteeFacts.withRole(file, "aggregator").stream().findFirst().orElse(null);
        Optional<LogEvent> forwarded = recent(file, EventKind.AGGREGATE_FORWARDED, now);
        Optional<LogEvent> sealed = recent(file, EventKind.ENVELOPE_SEALED, now);
        boolean silent = aggregator != null && aggregator.log().followed() && forwarded.isEmpty();
        boolean waiting = switch (waitingFor) {
            case "aggregate" -> true;
            case "aggregate or partials" -> forwarded.isEmpty();
            case "aggregate or finalization" -> silent;
            default -> false;
        };
        // An aggregator that is down has a cause of its own.
        boolean down = aggregator != null
                && (file.stands(Condition.MEMBER_DOWN, aggregator.name())
                        || file.stands(Condition.CRASH_LOOP, aggregator.name()));
        List<Fact> required = new ArrayList<>(List.of(
                Fact.of(
                        waiting && !down && !finalizing(file, now),
                        () -> "rounds open but get no aggregate",
                        () -> "rounds are not waiting for a running aggregator"),
                healthy));
        forwarded.or(() -> sealed).map(CommitteeFacts::quote).ifPresent(required::add);
        if (silent) {
            required.add(Fact.observed(() -> "the aggregator's log shows no recently forwarded aggregate"));
        }
        String remedy = AGGREGATE
                + (aggregator == null ? ".unmonitored" : variant(file, forwarded.isPresent(), sealed.isPresent()));
        return Hypothesis.likely(
                        AGGREGATE,
                        aggregator == null ? null : aggregator.name(),
                        required,
                        () -> Step.of(remedy, aggregator))
                .provenIf(waitingFor.equals("aggregate") || silent);
    }

    private static String variant(CaseFile file, boolean forwarded, boolean sealed) {
        if (forwarded) {
            return ".forwarded";
        }
        if (sealed) {
            return ".clients-active";
        }
        return CommitteeFacts.withRole(file, "client").stream()
                        .anyMatch(client -> client.log().followed())
                ? ".clients-idle"
                : "";
    }
}
