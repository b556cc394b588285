package io.quorumwatch.state;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.catalogue.Cadence;
import io.quorumwatch.catalogue.SignalNames;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.member.Connectivity;
import io.quorumwatch.state.member.Participation;
import io.quorumwatch.state.member.Reachability;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One configured member and what its scrapes have shown. Immutable. */
public final class ObservedMember {

    /** The signals that describe a member's place in its group, and do not change in a healthy cluster. */
    private static final List<Signal> STRUCTURAL = List.of(
            Signal.LEADS,
            Signal.HEARS_LEADER,
            Signal.ELECTIONS,
            Signal.LEADER_CHANGES,
            Signal.TERM,
            Signal.BONDS,
            Signal.IN_GROUP,
            Signal.COMMITTEE_SIZE,
            Signal.LEARNER,
            Signal.DEGRADED,
            Signal.ELECTOR,
            Signal.CAN_LEAD,
            Signal.CONFIRMATIONS_NEEDED,
            Signal.CAN_CONFIRM,
            Signal.MEMBERS_NEEDED,
            Signal.CHANGES_LEAD);

    private final MemberConfig config;
    private final @Nullable MemberReading latest;
    private final Successes successes;
    private final Connectivity connectivity;
    private final CheckHistory checks;
    private final int failures;

    /** The part that a failed scrape leaves unchanged. */
    private record Successes(
            @Nullable MemberReading last,
            @Nullable MemberReading previous,
            Instant staleAt,
            Lifecycle lifecycle,
            Participation participation,
            AddressHistory address,
            Instant roundAfter,
            @Nullable Instant startIdleSince) {

        static final Successes NONE = new Successes(
                null, null, Instant.MIN, Lifecycle.NONE, Participation.NONE, AddressHistory.NONE, Instant.MIN, null);

        Successes staleFrom(Instant time) {
            return time.isBefore(staleAt)
                    ? new Successes(last, previous, time, lifecycle, participation, address, roundAfter, startIdleSince)
                    : this;
        }
    }

    ObservedMember(MemberConfig config) {
        this(config, null, Successes.NONE, Connectivity.NONE, CheckHistory.NONE, 0);
    }

    private ObservedMember(
            MemberConfig config,
            @Nullable MemberReading latest,
            Successes successes,
            Connectivity connectivity,
            CheckHistory checks,
            int failures) {
        this.config = config;
        this.latest = latest;
        this.successes = successes;
        this.connectivity = connectivity;
        this.checks = checks;
        this.failures = failures;
    }

    /** A check that passed with other settings has not passed with these. */
    ObservedMember with(MemberConfig changed, boolean sameCheckSettings) {
        return changed.equals(config) && sameCheckSettings
                ? this
                : new ObservedMember(
                        changed,
                        latest,
                        successes,
                        connectivity,
                        sameCheckSettings ? checks : checks.unproven(),
                        failures);
    }

    ObservedMember with(MemberReading reading, ClusterState before) {
        CheckHistory checked = checks.with(reading, successes.last(), before);
        if (!reading.seen()) {
            return new ObservedMember(
                    config,
                    reading,
                    isConfirmedFailure(reading, before.plan().cadence())
                            ? successes.staleFrom(reading.answeredAt())
                            : successes,
                    connectivity.with(reading),
                    checked,
                    failures + (reading.extra() ? 0 : 1));
        }
        Instant at = reading.answeredAt();
        MemberReading previous = successes.last();
        AddressHistory address = successes.address().with(previous, reading);
        MemberReading usable = address.isShared(at) ? Readings.clusterWide(reading) : reading;
        Lifecycle lifecycle = lifecycle().with(previous, usable, reachable(at));
        Instant roundAfter = previous != null && increase(previous, usable, Signal.ROUNDS_FINALIZED) > 0
                ? previous.askedAt()
                : lastRoundAfter();
        Instant startIdleSince = Instants.since(
                successes.startIdleSince(), previous != null && SelfReport.startIsIdle(previous, usable), at);
        Instant staleAt = at.plus(before.plan().staleAfter()).plusMillis(1);
        return new ObservedMember(
                config,
                usable,
                new Successes(
                        usable,
                        previous,
                        staleAt,
                        lifecycle,
                        participation().with(usable),
                        address,
                        roundAfter,
                        startIdleSince),
                connectivity.with(usable),
                checked,
                0);
    }

    /** Whether scrapes have now failed for as long as a reading lasts at the usual interval. */
    private boolean isConfirmedFailure(MemberReading failed, Cadence cadence) {
        Instant since = failingSince();
        return cadence.isSlow() && since != null && !failed.askedAt().isBefore(since.plus(cadence.usuallyStaleAfter()));
    }

    /** The newest entry that its clients can see. */
    double index() {
        return signals().get(signals().has(Signal.APPLIED_INDEX) ? Signal.APPLIED_INDEX : Signal.COMMIT_INDEX);
    }

    /** Whether it has committed entries or finalized rounds between its last two successful scrapes. */
    public boolean advanced() {
        return up() && (increase(Signal.COMMIT_INDEX) > 0 || increase(Signal.ROUNDS_FINALIZED) > 0);
    }

    /** Whether both scrapes succeeded, and show the same process in the same role with the same links, closing no new connection. */
    boolean repeats(ObservedMember before) {
        if (latest == null || !up() || !before.up() || latest.restarted() || !links().equals(before.links())) {
            return false;
        }
        if (TurnedAway.affects(this)
                || SelfReport.transition(this) != null
                || !ReportedPeers.areUnchanged(before.signals(), signals())) {
            return false;
        }
        for (Signal signal : STRUCTURAL) {
            if (Double.compare(signals().get(signal), before.signals().get(signal)) != 0) {
                return false;
            }
        }
        return true;
    }

    public MemberConfig config() {
        return config;
    }

    public String name() {
        return config.name();
    }

    /** The latest reading, successful or not; null before the first scrape. */
    public @Nullable MemberReading latest() {
        return latest;
    }

    /** The latest successful reading, however old. */
    public @Nullable MemberReading lastSuccess() {
        return successes.last();
    }

    /** The successful reading before {@link #lastSuccess()}. */
    public @Nullable MemberReading previousSuccess() {
        return successes.previous();
    }

    /** The signals of {@link #lastSuccess()}. */
    public Signals signals() {
        MemberReading last = lastSuccess();
        return last == null ? Signals.NONE : last.signals();
    }

    /** The probe results of {@link #lastSuccess()}. */
    public MemberStatus status() {
        MemberReading last = lastSuccess();
        return last == null ? MemberStatus.NONE : last.status();
    }

    /** The client checks of the latest reading, even if its scrape failed. */
    public List<ClientCheck> checks() {
        return latest == null ? List.of() : latest.status().checks();
    }

    /** Those of {@link #checks()} that did not pass, and what each means. */
    public List<CheckFailure> checkFailures() {
        return checks.failures();
    }

    /** Those of {@link #checks()} that show that clients fail. */
    public List<ClientCheck> outageChecks() {
        return checkFailures().stream()
                .filter(failure -> failure.meaning() == CheckFailure.Meaning.OUTAGE)
                .map(CheckFailure::check)
                .toList();
    }

    /** Whether it reports that it is the only voter of its cluster. */
    public boolean isAlone() {
        return signals().isTrue(SignalNames.ALONE);
    }

    /** Whether the latest request that needs a leader with a quorum succeeded. */
    public boolean passesConsensusCheck() {
        return outageChecks().isEmpty()
                && (Objects.equals(status().healthy(), true)
                        || checks().stream()
                                .anyMatch(check -> check.passed() && check.kind() != ClientCheck.Kind.CONNECT));
    }

    /** Whether a check of this kind has ever had a result. */
    public boolean hasRun(ClientCheck.Kind kind) {
        return checks.ran().contains(kind);
    }

    CheckHistory checkHistory() {
        return checks;
    }

    /** Why the latest scrape failed; null if it did not. */
    public @Nullable RequestFailure scrapeFailure() {
        return latest == null ? null : latest.cause();
    }

    /** Whether its host name led to it before, and no longer resolves. */
    public boolean lostItsName() {
        return latest != null && latest.failure() == ScrapeFailure.DNS && lastSuccess() != null;
    }

    /** The error of the latest scrape if the member's certificate is outside its validity period, so that every client rejects it. */
    public @Nullable String certificateError() {
        RequestFailure failure = scrapeFailure();
        return failure != null && failure.tls() != null && failure.tls().affectsEveryClient()
                ? failure.message()
                : null;
    }

    /** Why the latest new connection failed: that of a failed scrape, or that of the probe beside a scrape that still works. */
    public @Nullable RequestFailure connectionFailure() {
        MemberStatus.Connection probe = status().connection();
        return up() && probe != null ? probe.cause() : scrapeFailure();
    }

    /** The member's id in the watched system, if known. */
    public @Nullable String identity() {
        MemberReading last = lastSuccess();
        return last == null ? null : last.identity();
    }

    /** The id that all copies of the same data share, such as PostgreSQL's system identifier, if known. */
    public @Nullable String dataId() {
        return status().attributes().get("cluster");
    }

    /** Whether each link was up at {@link #lastSuccess()}, by the peer's configured name or else its id. */
    public Map<String, Boolean> links() {
        MemberReading last = lastSuccess();
        return last == null ? Map.of() : last.links();
    }

    /** Whether this member reports its link to the peer as up; null if it does not name the peer. */
    public @Nullable Boolean linkTo(ObservedMember peer) {
        MemberReading last = lastSuccess();
        return last == null ? null : last.linkTo(peer.name(), peer.lastSuccess());
    }

    /** The value in the latest scrape; NaN if that failed. */
    public double current(Signal signal) {
        return up() ? signals().get(signal) : Double.NaN;
    }

    /** How much a counter grew between the last two successful scrapes; 0 if unknown or across a restart. */
    public double increase(Signal counter) {
        return increase(previousSuccess(), lastSuccess(), counter);
    }

    private static double increase(@Nullable MemberReading previous, @Nullable MemberReading last, Signal counter) {
        if (last == null || previous == null || last.restarted()) {
            return 0;
        }
        double increase = last.signals().get(counter) - previous.signals().get(counter);
        return increase > 0 ? increase : 0;
    }

    /** A time after which its counter shows a finalized round; {@link Instant#MIN} if it has shown none. */
    Instant lastRoundAfter() {
        return successes.roundAfter();
    }

    /** Since when it has reported that it is starting, without a change of its indexes; null unless it does so now. */
    public @Nullable Instant startIdleSince() {
        return up() ? successes.startIdleSince() : null;
    }

    /** Whether the latest scrape succeeded. */
    public boolean up() {
        return latest != null && latest.seen();
    }

    /** Whether the latest scrape proved that no process listens. */
    public boolean stopped() {
        return latest != null && latest.provesProcessGone();
    }

    /** Tolerates failed scrapes until {@link #staleAt()}, except for a refused connection. */
    public Reachability reachability(Instant now) {
        if (stopped()) {
            return Reachability.REFUSED;
        }
        return now.isBefore(staleAt()) ? Reachability.REACHABLE : Reachability.UNKNOWN;
    }

    public boolean reachable(Instant now) {
        return reachability(now) == Reachability.REACHABLE;
    }

    /** When {@link #lastSuccess()} becomes too old to rely on. */
    public Instant staleAt() {
        return successes.staleAt();
    }

    /** Whether the address leads to several members in turn. Its readings then hold only cluster-wide signals. */
    public boolean loadBalanced() {
        MemberReading last = lastSuccess();
        return last != null && successes.address().isShared(last.answeredAt());
    }

    @Nullable
    String group() {
        MemberReading last = lastSuccess();
        return last == null ? null : last.group();
    }

    /** Consecutive failures of scheduled scrapes. */
    public int failures() {
        return failures;
    }

    /** Since when every scrape has failed; null if the latest one succeeded. */
    public @Nullable Instant failingSince() {
        Connectivity.Failing failing = connectivity.failing();
        return failing == null ? null : failing.since();
    }

    public Connectivity connectivity() {
        return connectivity;
    }

    public Participation participation() {
        return successes.participation();
    }

    public Lifecycle lifecycle() {
        return successes.lifecycle();
    }

    /** Whether its process reports a start after this time, by its own clock. */
    public boolean startedAfter(Instant time) {
        Instant started = Instants.ofEpochSeconds(signals().get(Signal.START_TIME));
        return started != null && started.isAfter(time);
    }

    /** Since when it has been observed leading. Time in which it was unreachable does not count: it may have been paused. */
    public Instant leadsSince() {
        MemberReading last = lastSuccess();
        double reported = signals().get(Signal.LEADS_SINCE);
        if (last == null || Double.isNaN(reported)) {
            return lifecycle().leadingSince();
        }
        Instant since = Instant.EPOCH.plus(Math.round(reported * 1e6), ChronoUnit.MICROS);
        return Instants.earlier(last.answeredAt(), Instants.later(lifecycle().reachableSince(), since));
    }
}
