package io.quorumwatch.desk.incident;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.RoundFigures;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.Timing;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.Maintenance;
import io.quorumwatch.desk.blindspot.BlindSpot;
import io.quorumwatch.desk.blindspot.BlindSpots;
import io.quorumwatch.desk.diagnosis.Cause;
import io.quorumwatch.desk.diagnosis.CauseFinder;
import io.quorumwatch.desk.diagnosis.PlannedWork;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.StandingVerdicts;
import io.quorumwatch.desk.journal.ClusterMemory;
import io.quorumwatch.state.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The incidents of one cluster: at most one is open. It opens with the first condition that fires at warning or above, and is
 * resolved when none does any more and none that its cause explains is about to; what cannot be seen resolves nothing. Pure; used by
 * one thread at a time.
 */
public final class IncidentLedger {

    private static final DateTimeFormatter ID_TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** As often as a judge repeats itself; the shortest time that a cause asks for. */
    static final Duration TIME_TELLS = Duration.ofSeconds(5);

    private final CaseFile file;
    private final IncidentConditions conditions = new IncidentConditions();
    private CauseFinder finder;
    private @Nullable Incident open;
    private boolean moved;
    private boolean urgent;
    private Instant reviewedAt = Instant.MIN;

    public IncidentLedger(WatchPlan plan) {
        file = new CaseFile(plan);
        finder = new CauseFinder(file);
    }

    /**
     * Goes on where an agent before this one stopped. What was open then stays open, with its causes, until the judges have seen that it
     * is over.
     */
    public void resume(ClusterMemory memory, Instant now) {
        memory.standing().forEach(verdict -> hear(verdict.saidAt(now)));
        Incident before = memory.open();
        if (before != null) {
            conditions.resume(before.conditions());
            open = new Incident(
                    before.watched(),
                    before.id(),
                    before.state(),
                    before.at(),
                    before.openedAt(),
                    null,
                    before.severity(),
                    before.conditions(),
                    finder.resume(before, now));
        }
    }

    /** What an agent that begins anew must know to go on from here. */
    public ClusterMemory memory(Instant now) {
        List<Verdict> verdicts = new ArrayList<>();
        for (Verdict symptom : file.verdicts().symptoms()) {
            Verdict verdict = conditions.asItFired(symptom);
            if (StandingVerdicts.stands(verdict)) {
                verdicts.add(verdict);
            }
        }
        verdicts.addAll(file.verdicts().counting());
        return ClusterMemory.of(file.plan(), now, open, verdicts);
    }

    /** The cluster has other members from now on; what is known of those that stay stays known. */
    void change(WatchPlan plan) {
        file.change(plan);
        moved = true;
    }

    /** Exactly these conditions are judged from now on; no other one keeps an incident open. */
    public void judges(Set<? extends ConditionSpec> judged) {
        file.verdicts().keepOnly(judged.stream().map(ConditionSpec::key).collect(Collectors.toSet()));
        moved = true;
    }

    /** This work is declared from now on, on whichever clusters, and no other. */
    public void declare(Collection<Maintenance> declared) {
        file.declare(declared);
        moved = true;
    }

    /** Stores the scrape result and returns whether it changed the evidence. */
    public boolean hear(ClusterState state) {
        boolean changed = file.read(state);
        moved |= changed;
        return changed;
    }

    /** Remembers what the log said. */
    public void hear(LogEvent event) {
        file.hear(event);
        moved = true;
    }

    /** Remembers what the judge said, a change or a heartbeat. */
    public void hear(Verdict verdict) {
        urgent |= file.hear(verdict);
    }

    /** Whether a judge has said something since the last review that should be reviewed at once; each opening begins with that. */
    public boolean isUrgent() {
        return urgent;
    }

    /**
     * Whether a review may find something else than the last one did: an incident is open and its evidence has moved, or so much time
     * has passed that time itself is evidence. What looks and logs say comes in such numbers that it is reviewed in turns.
     */
    public boolean isDue(Instant now) {
        boolean fresh = !now.isBefore(reviewedAt) && now.isBefore(reviewedAt.plus(TIME_TELLS));
        return open != null && (moved || urgent || !fresh || file.verdicts().anyHandedOver());
    }

    /** The open incident with its causes as they stood at the last review; null when nothing is wrong. */
    public @Nullable Incident open() {
        return open;
    }

    /** What the members' logs leave in the dark, and who is not looked at where somebody else is. */
    List<BlindSpot> blindSpots(Instant now) {
        return BlindSpots.of(file, now);
    }

    /**
     * Looks at everything anew.
     *
     * @return what has happened, or null when nothing did that a person would have to be told: the same conditions, equally loud, with
     *     the same causes in the same order. The evidence of {@link #open()} is brought up to date either way.
     */
    public @Nullable Incident review(Instant now) {
        Incident news = reviewed(now);
        // Only now: what could not be reviewed is still to be.
        moved = false;
        urgent = false;
        reviewedAt = now;
        return news;
    }

    private @Nullable Incident reviewed(Instant now) {
        List<Verdict> firing = file.verdicts().firing(now).stream()
                .filter(IncidentLedger::warns)
                .toList();
        Incident before = open;
        if (firing.isEmpty() && (before == null || !goesOn(before, now))) {
            return before == null ? null : resolve(before, finder.conclude(now), now);
        }
        conditions.note(file.plan(), firing, PlannedWork.at(file, now)::includes);
        List<RankedCause> found =
                finder.causes(firing.stream().map(conditions::asItFired).toList(), now);
        // Mostly nothing new was found, and then nothing new need be remembered.
        List<RankedCause> causes = before != null && before.causes().equals(found) ? before.causes() : found;
        Instant openedAt = before == null ? now : before.openedAt();
        Severity severity = conditions.severity(before == null ? Severity.WARNING : before.severity());
        Incident reviewed = new Incident(
                file.plan().watched(),
                before == null ? id(now) : before.id(),
                before == null ? IncidentState.OPENED : before.state(),
                now,
                openedAt,
                null,
                severity,
                conditions.sorted(),
                causes);
        boolean changed = before != null && (news(before, reviewed) || finder.adviceChanged());
        open = changed ? reviewed.in(IncidentState.CHANGED) : reviewed;
        return before == null || changed ? open : null;
    }

    /** Whether its cause shows in another way already, which will fire when its hold is over: that is no second incident. */
    private boolean goesOn(Incident before, Instant now) {

        return file.verdicts().pending().stream()
                        .anyMatch(verdict -> warns(verdict)
                                && before.causes().stream()
                                        .anyMatch(cause -> (cause.equals(before.firstCause())
                                                        || cause.likelihood() == Likelihood.VERY_LIKELY)
                                                && finder.explains(cause, verdict.condition()))
                                && file.plan().firesBy(verdict, now.plus(Timing.SOON)))
                || awaitsRound(before, now);
    }

    /** Whether no round has been finalized since the trouble began, so that a stall, which has no hold, is to be told soon. */
    private boolean awaitsRound(Incident before, Instant now) {
        Verdict stall = file.verdicts().of(Condition.ROUND_STALL, null);
        RoundFigures rounds = stall == null ? null : RoundFigures.of(stall.evidence());
        boolean mayStall = before.causes().stream()
                .anyMatch(cause -> finder.explains(cause, Condition.ROUND_STALL.key())
                        || cause.cause().equals(Cause.WATCHER_CUT_OFF));
        if (rounds == null || !mayStall) {
            return false;
        }
        Instant last = rounds.lastAt();
        boolean finalizedSince = last != null
                && before.conditions().stream()
                        .allMatch(condition -> condition.since().isBefore(last));
        // An agent that has taken the incident over may have seen no round at all.
        Instant stalls = (last == null ? before.openedAt() : last)
                .plus(file.plan().terms().roundStallLimit());
        return !finalizedSince && now.isBefore(stalls) && !stalls.isAfter(now.plus(Timing.SOON));
    }

    private static boolean warns(Verdict verdict) {
        return verdict.severity().compareTo(Severity.WARNING) >= 0;
    }

    /**
     * The cluster is not watched any more: what is open can be followed no longer.
     *
     * @return the end of the open incident, or null when none is open
     */
    public @Nullable Incident close(Instant now) {
        Incident before = open;
        return before == null ? null : resolve(before, before.causes(), now);
    }

    private Incident resolve(Incident before, List<RankedCause> causes, Instant now) {
        conditions.calm();
        Incident resolved = new Incident(
                before.watched(),
                before.id(),
                IncidentState.RESOLVED,
                now,
                before.openedAt(),
                now,
                conditions.worst(before.severity()),
                conditions.sorted(),
                causes);
        open = null;
        conditions.forget();
        finder = new CauseFinder(file);
        return resolved;
    }

    private static boolean news(Incident before, Incident after) {
        return before.severity() != after.severity()
                || !before.conditions().equals(after.conditions())
                || !ranking(before).equals(ranking(after));
    }

    private static List<String> ranking(Incident incident) {
        return incident.causes().stream()
                .map(cause ->
                        cause.cause() + " " + cause.likelihood() + " " + cause.subjects() + " " + cause.recovered())
                .toList();
    }

    private String id(Instant at) {
        return file.plan().watched() + "-" + ID_TIME.format(at);
    }
}
