package io.quorumwatch.lab.score;

import static io.quorumwatch.lab.score.ClientView.SAMPLING_MILLIS;

import io.quorumwatch.lab.score.Observed.IncidentChange;
import io.quorumwatch.lab.score.Score.Check;
import io.quorumwatch.lab.score.Score.Miss;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;

/** Scores what a trial of the fault matrix said about the service: no hidden outage, no invented one, and no needless page. */
public final class ServicePromises {

    public static final String CREDENTIALS_REVOKED = "credentials-revoked";
    public static final String MONITORING_BLOCKED = "monitoring-blocked";
    public static final String CHECK_REJECTED = "check-rejected";
    public static final String CLIENTS_LOCKED_OUT = "clients-locked-out";

    /** How long beyond the election time a total outage may keep status 200. */
    public static final Duration DETECTION = Duration.ofSeconds(30);

    /** How long a statement may outlast the outage that it was about. */
    private static final long RECOVERY_MILLIS = 30_000;

    private final Truth truth;
    private final Observed observed;
    private final ClientView cluster;
    private final List<Miss> misses = new ArrayList<>();

    private ServicePromises(Truth truth, Observed observed) {
        this.truth = truth;
        this.observed = observed;
        cluster = ClientView.ofAny(truth.writes().values());
    }

    /** Whether the fault hits only the agent. Status 503 and a page are then right, but "not serving" is not. */
    static boolean blindsAgent(Truth truth) {
        return truth.faults().stream()
                .anyMatch(fault ->
                        List.of(CREDENTIALS_REVOKED, MONITORING_BLOCKED).contains(fault.kind()));
    }

    /** The agent cannot tell this fault from one of its own credentials. It must notify, but may keep status 200. */
    static boolean locksOutClients(Truth truth) {
        return truth.faults().stream().anyMatch(fault -> fault.kind().equals(CLIENTS_LOCKED_OUT));
    }

    static List<Miss> misses(Truth truth, Observed observed, Duration election) {
        ServicePromises promises = new ServicePromises(truth, observed);
        promises.checkOutages(election.plus(DETECTION).toMillis());
        promises.checkPages();
        return promises.misses;
    }

    private void checkOutages(long allowed) {
        LongPredicate down =
                at -> at - allowed >= truth.injectedAt() && cluster.fails(at - allowed, at + SAMPLING_MILLIS);
        LongPredicate up = at -> cluster.serves(at - RECOVERY_MILLIS, at + SAMPLING_MILLIS);
        count(
                Check.HIDDEN_OUTAGE,
                "200 while all writes fail",
                down.and(at -> Scorer.statusAt(observed.health(), at).code() == 200)
                        .and(at ->
                                !locksOutClients(truth) || observed.openAt(at).isEmpty()));
        count(Check.FALSE_OUTAGE, "\"is not serving\" while writes succeed", up.and(at -> says("not-serving", at)));
        count(Check.WRONG_IMPACT, "\"is serving\" while all writes fail", down.and(at -> says("serving", at)));
    }

    /** A page is needless if no client of any member had failed since the fault began. */
    private void checkPages() {
        observed.incidents().stream()
                .filter(change -> change.pages() && change.at() >= truth.injectedAt() && !blindsAgent(truth))
                .findFirst()
                .filter(page -> truth.writes().values().stream()
                        .allMatch(writes ->
                                new ClientView(writes).serves(truth.injectedAt(), page.at() + SAMPLING_MILLIS)))
                .ifPresent(page -> misses.add(new Miss(
                        Check.FALSE_PAGE,
                        "%s %s at %s".formatted(page.diagnosis(), page.conditions(), truth.relative(page.at())))));
    }

    private boolean says(String impact, long at) {
        Optional<IncidentChange> open = observed.openAt(at);
        return open.isPresent() && impact.equals(open.get().impact());
    }

    private void count(Check check, String what, LongPredicate wrong) {
        long[] times = LongStream.iterate(
                        truth.injectedAt(), at -> at <= truth.endedAt() - SAMPLING_MILLIS, at -> at + 1000)
                .filter(wrong)
                .toArray();
        if (times.length > 0) {
            misses.add(new Miss(check, "%s, for %d s from %s".formatted(what, times.length, truth.relative(times[0]))));
        }
    }
}
