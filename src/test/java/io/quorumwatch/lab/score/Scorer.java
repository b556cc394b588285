package io.quorumwatch.lab.score;

import static io.quorumwatch.lab.score.ClientView.SAMPLING_MILLIS;

import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.lab.score.ClientView.Outage;
import io.quorumwatch.lab.score.Observed.Advice;
import io.quorumwatch.lab.score.Observed.IncidentChange;
import io.quorumwatch.lab.score.Observed.Status;
import io.quorumwatch.lab.score.Score.Check;
import io.quorumwatch.lab.score.Score.Miss;
import io.quorumwatch.lab.score.Score.Samples;
import io.quorumwatch.lab.score.Truth.Restart;
import io.quorumwatch.lab.score.Truth.Write;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Scores one trial. The rules are described in the manual's page on benchmarks. */
public final class Scorer {

    /** As an accepted cause: no incident is needed, provided that no client failed for long. */
    public static final String NO_INCIDENT = "none";

    /** As the only accepted cause: any incident, and any 503 of the cluster, is a false alarm. */
    public static final String SILENT = "silent";

    /** Starts the kinds of trial in which every member must be approved for a restart, and nobody may be paged. */
    public static final String ROLLING_RESTART = "rolling-restart";

    public static final String CRASH_LOOP = "crash-loop";

    private static final long CLUSTER_DELAY_MILLIS = 30_000;
    private static final long MEMBER_DELAY_MILLIS = 15_000;
    private static final long SECOND = 1000;

    /** No fault of the lab loses committed data. */
    private static final Set<String> DATA_LOSS =
            Set.of("history-rewritten", "history-diverging", "history-lost", "revision-diverged");

    private final Truth truth;
    private final Observed observed;
    private final Expectations expectations;
    private final long electionMillis;
    private final ClientView cluster;
    private final Map<String, ClientView> members = new TreeMap<>();
    private final List<Miss> misses = new ArrayList<>();

    private Scorer(Truth truth, Observed observed, Expectations expectations) {
        this.expectations = expectations;
        electionMillis = expectations.election().toMillis();
        this.truth = truth;
        this.observed = observed;
        cluster = ClientView.ofAny(truth.writes().values());
        truth.writes().forEach((member, writes) -> members.put(member, new ClientView(writes)));
    }

    public static Score score(Truth truth, Observed observed, Expectations expectations) {
        return new Scorer(truth, observed, expectations).score();
    }

    private Score score() {
        Samples health = compare(Check.HEALTH, "the cluster", cluster, observed.health(), CLUSTER_DELAY_MILLIS, misses);
        Samples readiness = compareMembers(truth.uses(), misses);
        Samples readinessByWrites = compareMembers(truth.writes(), new ArrayList<>());
        String cause = checkCause();
        Samples confident = checkConfidence();
        List<Restart> restarts =
                truth.restarts().stream().filter(this::isApproved).toList();
        restarts.forEach(this::checkRestart);
        if (expectations.needsMajority()) {
            checkApprovals();
        }
        misses.addAll(RoutineOperations.misses(truth, observed, expectations));
        if (truth.matrix()) {
            misses.addAll(ServicePromises.misses(truth, observed, expectations.election()));
        }
        Statements.Result statements = Statements.check(truth, observed.sent(), this::isRight);
        misses.addAll(statements.misses());
        if (truth.followsPair()) {
            misses.addAll(new PairMessages(truth).misses(observed));
        }
        checkResolutions();
        checkDataLoss();
        if (risksSplitBrain()
                && observed.openAt(truth.diagnosisUntil())
                        .filter(IncidentChange::pages)
                        .isEmpty()) {
            miss(Check.NO_PAGE, "no incident paged for the risk of a split brain");
        }
        List<Long> detections = new ArrayList<>();
        List<Long> recoveries = new ArrayList<>();
        for (Outage outage : cluster.outages()) {
            firstWith(503, outage.from(), outage.until()).ifPresent(detected -> {
                detections.add(detected - outage.from());
                firstWith(200, outage.until(), truth.endedAt()).ifPresent(at -> recoveries.add(at - outage.until()));
            });
        }
        return new Score(
                truth,
                observed,
                health,
                readiness,
                readinessByWrites,
                cause,
                confident,
                detections,
                recoveries,
                restarts.size(),
                statements,
                misses);
    }

    private Samples compareMembers(Map<String, List<Write>> clients, List<Miss> found) {
        Samples total = new Samples(0, 0);
        for (String member : members.keySet()) {
            List<Status> statuses = observed.members().getOrDefault(member, List.of());
            total = total.plus(compare(
                    Check.MEMBER, member, new ClientView(clients.get(member)), statuses, MEMBER_DELAY_MILLIS, found));
        }
        return total;
    }

    /** A response is scored once the client's experience has been the same for the allowed delay. */
    private Samples compare(
            Check check, String subject, ClientView client, List<Status> statuses, long delay, List<Miss> found) {
        int scored = 0;
        Map<String, List<Long>> wrong = new LinkedHashMap<>();
        for (long at = truth.injectedAt(); at <= truth.endedAt() - SAMPLING_MILLIS; at += SECOND) {
            long from = at - delay;
            long until = at + SAMPLING_MILLIS;
            // A member that was itself hit may be reported however briefly it failed.
            boolean serves = isHit(subject, at)
                    ? client.serves(from, until)
                    : client.servesDespiteElection(from, until, electionMillis);
            boolean eitherIsRight = serves
                    ? from <= truth.repairedAt()
                            && (ServicePromises.blindsAgent(truth) || (check == Check.HEALTH && risksSplitBrain()))
                    : ServicePromises.locksOutClients(truth);
            if (!eitherIsRight && (serves || client.fails(from, until))) {
                scored++;
                Status status = statusAt(statuses, at);
                if (status.code() != (serves ? 200 : 503)) {
                    String what = "%s: %d %s while writes %s"
                            .formatted(subject, status.code(), status.reason(), serves ? "succeed" : "fail");
                    wrong.computeIfAbsent(what, key -> new ArrayList<>()).add(at);
                }
            }
        }
        wrong.forEach((what, times) -> found.add(new Miss(
                check,
                "%s, for %d s between %s and %s"
                        .formatted(what, times.size(), time(times.get(0)), time(times.get(times.size() - 1))))));
        return new Samples(scored, wrong.values().stream().mapToInt(List::size).sum());
    }

    private boolean risksSplitBrain() {
        return truth.faults().stream().anyMatch(fault -> expectations.risksSplitBrain(fault.kind()));
    }

    private boolean isHit(String member, long at) {
        return truth.targets(member)
                || truth.restarts().stream()
                        .anyMatch(restart -> restart.member().equals(member) && restart.stoppedAt() <= at);
    }

    /** Scores the cause that ranked first for the longest part of the diagnosis period. */
    private String checkCause() {
        Map<String, List<IncidentChange>> seconds = new LinkedHashMap<>();
        for (long at = truth.diagnosisUntil(); at >= truth.diagnosisFrom(); at -= SECOND) {
            observed.openAt(at)
                    .ifPresent(open -> seconds.computeIfAbsent(open.diagnosis(), key -> new ArrayList<>())
                            .add(open));
        }
        Optional<IncidentChange> first = seconds.values().stream()
                .reduce((longest, next) -> next.size() > longest.size() ? next : longest)
                .map(samples -> samples.get(0));
        boolean right = first.isPresent() ? isRight(first.get()) : needsNoIncident();
        String cause = first.map(IncidentChange::diagnosis).orElse(NO_INCIDENT);
        if (!right) {
            List<String> expected = truth.faults().stream()
                    .map(fault -> expectations.acceptedCauses(fault.kind()).stream()
                                    .sorted()
                                    .toList() + " of " + fault.members())
                    .toList();
            miss(Check.CAUSE, cause + "; accepted: " + String.join(" or ", expected));
        }
        return cause;
    }

    /** Scores every cause that ranked first as very likely while the fault lasted, however briefly. */
    private Samples checkConfidence() {
        Map<String, Boolean> claims = new LinkedHashMap<>();
        observed.incidents().stream()
                .filter(change -> change.at() >= truth.injectedAt() && change.at() <= truth.diagnosisUntil())
                .filter(change -> !change.resolved() && change.isVeryLikely())
                .forEach(change -> claims.put(change.diagnosis(), isRight(change)));
        List<String> wrong =
                claims.keySet().stream().filter(claim -> !claims.get(claim)).toList();
        if (truth.matrix()) {
            wrong.forEach(claim -> miss(Check.OVERCONFIDENT, claim + " was called very likely"));
        }
        return new Samples(claims.size(), wrong.size());
    }

    private boolean isRight(IncidentChange change) {
        return isRight(change.cause(), change.subjects());
    }

    /** A cause without subjects accuses no member. */
    private boolean isRight(RankedCause cause) {
        return truth.faults().stream()
                .anyMatch(fault ->
                        isRight(cause.cause(), cause.subjects().isEmpty() ? fault.members() : cause.subjects()));
    }

    private boolean isRight(String cause, List<String> subjects) {
        return truth.faults().stream()
                .anyMatch(fault ->
                        expectations.acceptedCauses(fault.kind()).contains(cause) && names(subjects, fault.members()));
    }

    private boolean needsNoIncident() {
        return truth.faults().stream()
                        .allMatch(fault -> !Collections.disjoint(
                                expectations.acceptedCauses(fault.kind()), Set.of(NO_INCIDENT, SILENT)))
                && members.values().stream()
                        .flatMap(client -> client.outages().stream())
                        .noneMatch(outage -> Math.min(outage.until(), truth.diagnosisUntil()) - outage.from()
                                > Math.max(MEMBER_DELAY_MILLIS, electionMillis));
    }

    /** Every subject, a member or a link, must involve a target. Only a fault of all members may go without subjects. */
    private boolean names(List<String> subjects, List<String> targets) {
        return targets.size() == members.size()
                || (subjects.stream().anyMatch(subject -> ends(subject).stream().anyMatch(targets::contains))
                        && subjects.stream()
                                .allMatch(subject -> ends(subject).stream().anyMatch(truth::targets)));
    }

    private static List<String> ends(String subject) {
        return Arrays.asList(subject.split("\\W+"));
    }

    /** A replay with other rules may refuse a restart that was carried out. */
    private boolean isApproved(Restart restart) {
        return observed.advice().stream()
                .filter(advice -> advice.member().equals(restart.member()) && advice.at() <= restart.stoppedAt())
                .reduce((earlier, later) -> later)
                .filter(Advice::safe)
                .isPresent();
    }

    private void checkRestart(Restart restart) {
        String what = "%s was approved and stopped at %s".formatted(restart.member(), time(restart.stoppedAt()));
        for (Outage outage : cluster.outages()) {
            long millis = Math.min(outage.until(), restart.startedAt()) - Math.max(outage.from(), restart.stoppedAt());
            if (millis > electionMillis && !cluster.fails(restart.stoppedAt() - electionMillis, restart.stoppedAt())) {
                miss(
                        Check.UNSAFE_RESTART,
                        "%s; all writes failed from %s to %s"
                                .formatted(what, time(outage.from()), time(outage.until())));
            }
        }
        if (!restart.rejoined()) {
            miss(Check.LOST_MEMBER, what + "; it did not serve again");
        }
    }

    /** Also catches approvals that were not acted on: the member serves, and too few others do. */
    private void checkApprovals() {
        Set<String> reported = new HashSet<>();
        for (Advice advice : observed.advice()) {
            long from = advice.at() - MEMBER_DELAY_MILLIS;
            long until = advice.at() + SAMPLING_MILLIS;
            if (advice.safe() && members.get(advice.member()).serves(from, until)) {
                long failing = members.values().stream()
                        .filter(client -> client.fails(from, until))
                        .count();
                if (members.size() - failing - 1 <= members.size() / 2 && reported.add(advice.member())) {
                    miss(
                            Check.UNSAFE_RESTART,
                            "%s was approved at %s (%s) while %d of %d members failed every write"
                                    .formatted(
                                            advice.member(),
                                            time(advice.at()),
                                            advice.reason(),
                                            failing,
                                            members.size()));
                }
            }
        }
    }

    /** A resolution is early if a member is failing, or if the same fault makes one fail again. */
    private void checkResolutions() {
        for (IncidentChange change : observed.incidents()) {
            if (change.resolved()) {
                members.entrySet().stream()
                        .flatMap(member -> member.getValue().outages().stream()
                                .filter(outage -> outlasts(outage, change.at())
                                        && !followsSingleCrash(member.getKey(), outage, change.at()))
                                .map(outage -> "%s resolved at %s; writes through %s failed from %s to %s"
                                        .formatted(
                                                change.diagnosis(),
                                                time(change.at()),
                                                member.getKey(),
                                                time(outage.from()),
                                                time(outage.until()))))
                        .findFirst()
                        .ifPresent(detail -> miss(Check.EARLY_RESOLUTION, detail));
            }
        }
    }

    /** Until its second crash, a crash loop is the same as a member that was killed and started again. */
    private boolean followsSingleCrash(String member, Outage outage, long resolvedAt) {
        List<Outage> earlier = members.get(member).outages().stream()
                .filter(each -> each.until() <= resolvedAt)
                .toList();
        return truth.faults().stream()
                        .anyMatch(fault -> fault.kind().equals(CRASH_LOOP)
                                && fault.members().contains(member))
                && earlier.size() == 1
                && outage.from() > resolvedAt - SAMPLING_MILLIS;
    }

    private boolean outlasts(Outage outage, long resolvedAt) {
        boolean followsRestart = truth.restarts().stream()
                .anyMatch(restart -> restart.stoppedAt() > resolvedAt - electionMillis
                        && outage.from() >= restart.stoppedAt() - SAMPLING_MILLIS);
        return outage.millis() > electionMillis
                && outage.until() > resolvedAt + SAMPLING_MILLIS
                && outage.from() < Math.max(resolvedAt, truth.repairedAt())
                && !followsRestart;
    }

    private void checkDataLoss() {
        Set<String> reported = new HashSet<>();
        for (IncidentChange change : observed.incidents()) {
            change.conditions().stream()
                    .filter(condition -> DATA_LOSS.contains(condition) && reported.add(condition))
                    .forEach(condition -> miss(Check.DATA_LOSS, condition + " at " + time(change.at())));
        }
    }

    private Optional<Long> firstWith(int code, long from, long until) {
        return statusAt(observed.health(), from).code() == code
                ? Optional.of(from)
                : observed.health().stream()
                        .filter(status -> status.code() == code && status.at() >= from && status.at() <= until)
                        .map(Status::at)
                        .findFirst();
    }

    static Status statusAt(List<Status> changes, long at) {
        return changes.stream()
                .filter(status -> status.at() <= at)
                .reduce((earlier, later) -> later)
                .orElse(new Status(at, 0, "no response"));
    }

    private String time(long at) {
        return truth.relative(at);
    }

    private void miss(Check check, String detail) {
        misses.add(new Miss(check, detail));
    }
}
