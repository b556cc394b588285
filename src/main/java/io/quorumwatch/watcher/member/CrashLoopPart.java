package io.quorumwatch.watcher.member;

import static io.quorumwatch.catalogue.Condition.CRASH_LOOP;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.RestartPolicy;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.Evidence;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.judge.StartLines;
import io.quorumwatch.time.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Whether a member starts again and again, as its pages or its log tell; a member without a page is known from its log alone. */
final class CrashLoopPart {

    private static final Duration WARNING_WINDOW = Duration.ofMinutes(10);

    /** A page with one of these shows it when its process began anew. */
    private static final Set<Signal> TELL_OF_STARTS = Collections.unmodifiableSet(EnumSet.of(
            Signal.START_TIME,
            Signal.PROCESS_ACTIVITY,
            Signal.GROUP_ACTIVITY,
            Signal.ROUNDS_FINALIZED,
            Signal.PARTIALS_SUBMITTED));

    private WatchPlan plan;
    private final Map<String, StartLedger> starts = new HashMap<>();
    private final Map<String, String> identities = new HashMap<>();
    private final Set<String> followed = new HashSet<>();
    private final Set<String> paged = new HashSet<>();
    private final StartLines startLines = new StartLines();

    CrashLoopPart(WatchPlan plan) {
        this.plan = plan;
    }

    void change(WatchPlan changed, Set<String> members) {
        plan = changed;
        starts.keySet().retainAll(members);
        identities.keySet().retainAll(members);
        followed.retainAll(members);
        paged.retainAll(members);
        startLines.keepOnly(members);
    }

    void resume(Verdict before, Instant now) {
        if (CRASH_LOOP.isOf(before) && before.subject() != null) {
            ledger(before.subject()).resume(before.timesUntil(now));
        }
    }

    void read(MemberReading reading) {
        boolean replaced = isReplacement(reading);
        if (replaced) {
            starts.remove(reading.member());
        }
        StartLedger known = ledger(reading.member());
        if (reading.restarted() && !replaced) {
            known.seen(reading.answeredAt());
        }
        if (reading.seen()) {
            if (!paged.contains(reading.member()) && tellsOfStarts(reading.signals())) {
                paged.add(reading.member());
            }
            known.plannedStops().scraped(reading.answeredAt(), reading.restarted(), needsRepair(reading.signals()));
            known.alive(reading.answeredAt(), reading.signals().isFalse(Signal.IN_GROUP));
        } else if (reading.provesProcessGone()) {
            known.refused(reading.answeredAt());
        } else if (wasAccepted(reading.failure())) {
            known.accepted(reading.answeredAt());
        }
    }

    /** Where ids come from a member list, a new one means that the member was removed and added again. Elsewhere each start may have one. */
    private boolean isReplacement(MemberReading reading) {
        String identity = reading.identity();
        if (identity == null || !plan.catalogue().has("membership-list")) {
            return false;
        }
        String previous = identities.put(reading.member(), identity);
        return previous != null && !previous.equals(identity);
    }

    /** A timeout proves nothing: the network may have dropped a refusal. */
    private static boolean wasAccepted(@Nullable ScrapeFailure failure) {
        return failure != null && (failure == ScrapeFailure.CLOSED || failure.provesAnAnswer());
    }

    private boolean needsRepair(Signals signals) {
        for (RestartPolicy.Repair repair : RestartPolicy.of(plan.catalogue()).repairs()) {
            if (repair.signal() != null && signals.get(repair.signal()) > 0) {
                return true;
            }
        }
        return false;
    }

    private static boolean tellsOfStarts(Signals page) {
        return TELL_OF_STARTS.stream().anyMatch(page::has);
    }

    void hear(LogEvent event) {
        if (event.kind() == EventKind.LOG_LOST) {
            followed.remove(event.member());
            return;
        }
        followed.add(event.member());
        if (startLines.tellsOfStart(event)) {
            ledger(event.member()).told(event.at());
        } else if (event.kind() == EventKind.SHUTTING_DOWN) {
            ledger(event.member()).plannedStops().add(event.at());
        }
    }

    private StartLedger ledger(String member) {
        return starts.computeIfAbsent(member, name -> new StartLedger());
    }

    void assess(Instant now, MemberView member, Findings findings) {
        StartLedger known = ledger(member.name());
        List<Instant> counted = known.counted(now, followed.contains(member.name()));
        int inThirty = counted.size();
        long inTen =
                counted.stream().filter(now.minus(WARNING_WINDOW)::isBefore).count();
        Supplier<Map<String, Object>> evidence = () -> new Evidence()
                .number("starts_in_10_minutes", inTen)
                .number("starts_in_30_minutes", inThirty)
                .with("failed_starts", known.failed(now) == 0 ? null : known.failed(now))
                .with("role", member.role())
                .times(counted)
                .get();
        boolean pages = inThirty >= plan.limit(Limit.STARTS_PAGE);
        if (inThirty > 0 && (pages || inTen >= plan.limit(Limit.STARTS_WARNING))) {
            findings.reportTrue(
                    CRASH_LOOP,
                    member.name(),
                    counted.get(inThirty - 1),
                    pages ? Severity.CRITICAL : Severity.WARNING,
                    evidence);
        } else if (!paged.contains(member.name()) && !followed.contains(member.name())) {
            findings.reportUnknown(CRASH_LOOP, member.name(), silence(member), evidence);
        } else {
            findings.reportFalse(CRASH_LOOP, member.name(), evidence);
        }
    }

    /** Why neither its pages nor its log would tell of a start. */
    private static UnknownReason silence(MemberView member) {
        if (member.hasPage() && member.page() == null) {
            return member.whyUnseen();
        }
        return member.signals().isFalse(Signal.IN_GROUP) ? UnknownReason.BOOTING : UnknownReason.NO_SIGNAL;
    }

    Instant nextDeadline(Instant now) {
        Instant next = Instant.MAX;
        for (StartLedger known : starts.values()) {
            Instant leaving = known.nextLeaving(now, WARNING_WINDOW);
            next = Instants.earlier(next, leaving);
        }
        return next;
    }
}
