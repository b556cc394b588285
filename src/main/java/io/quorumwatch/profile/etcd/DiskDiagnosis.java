package io.quorumwatch.profile.etcd;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.desk.evidence.Truth;
import io.quorumwatch.incident.diagnosis.Cause;
import io.quorumwatch.state.DiskSync;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** A member that responds to scrapes and falls behind because of its disk. Restarting it does not help, and its network is not at fault. */
public final class DiskDiagnosis implements Diagnosis {

    private static final String STALLED = "disk-stalled";
    private static final String SLOW = "disk-slow";

    /** A shorter wait counts as one slow fsync. */
    private static final double MIN_STALL_SECONDS = 5;

    private static final Set<String> LOOKALIKES = Set.of(Cause.MEMBER_FROZEN, Cause.MEMBER_STARVED);

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        List<Hypothesis> hypotheses = new ArrayList<>();
        for (MemberCase member : file.committee()) {
            List<Fact> stalled = List.of(stalled(member));
            hypotheses.add(new Hypothesis(
                    STALLED, member.name(), stalled, stalled, List.of(), () -> Step.of(STALLED, member)));
            Fact slow = slow(file, member);
            // The percentile stays high for a while after one stall.
            boolean fastAgain =
                    signals(member).get(DiskSync.MEAN_SIGNAL) <= file.plan().limit(Limit.FSYNC_SECONDS);
            if (slow.isTrue() && !fastAgain && !stalled.get(0).isTrue()) {
                hypotheses.add(new Hypothesis(
                        SLOW, member.name(), List.of(slow), List.of(), List.of(), () -> Step.of(SLOW, member)));
            }
        }
        return hypotheses;
    }

    @Override
    public List<Fact> excludes(Hypothesis other, CaseFile file, Instant now) {
        String subject = other.subject();
        if (subject != null && other.cause().equals(Cause.LINK_CUT)) {
            // A stalled member sends nothing, so the silence of its links says nothing about the network.
            return file.history().links().stream()
                    .filter(link -> link.isNamed(subject))
                    .flatMap(link -> file.committee().stream().filter(end -> link.hasEnd(end.history())))
                    .map(DiskDiagnosis::stalled)
                    .filter(Fact::isTrue)
                    .toList();
        }
        MemberCase member = file.member(subject);
        if (member == null || !LOOKALIKES.contains(other.cause())) {
            return List.of();
        }
        boolean waits = signals(member).isTrue(DiskSync.WAIT_SIGNAL);
        return List.of(new Fact(
                Truth.of(waits || slow(file, member).isTrue()), () -> member.name() + " is waiting for its disk"));
    }

    /** On a disk that is known to be slow, only a wait well beyond its usual fsync is a stall. */
    private static Fact stalled(MemberCase member) {
        double waited = signals(member).get(DiskSync.WAIT_SIGNAL);
        return Fact.of(
                waited >= MIN_STALL_SECONDS && !(waited < 2 * member.signal(Signal.FSYNC_P99)),
                () -> "the WAL fsync count of " + member.name()
                        + " stands still while entries wait, and it sends no Raft messages",
                () -> member.name() + " is not waiting for an fsync");
    }

    private static Fact slow(CaseFile file, MemberCase member) {
        return Fact.of(
                DiskSync.isSlow(signals(member), file.plan()),
                () -> "the WAL fsyncs of " + member.name() + " are slow",
                () -> "the WAL fsyncs of " + member.name() + " are not slow");
    }

    private static Signals signals(MemberCase member) {
        MemberReading reading = member.page();
        return reading != null && member.answers() ? reading.signals() : Signals.NONE;
    }
}
