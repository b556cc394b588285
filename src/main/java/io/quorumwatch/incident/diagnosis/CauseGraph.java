package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Audience;
import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Availability;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.catalogue.runbook.CauseSpec;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.desk.evidence.Truth;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Which causes can produce which conditions in one cluster, and which conditions matter most. */
public record CauseGraph(CaseFile file) {

    /** What can produce one of these also keeps its own member from serving, whether or not its runbook entry says so. */
    private static final List<Condition> STOP_SERVICE = List.of(
            Condition.MEMBER_DOWN,
            Condition.MEMBER_BOOTING,
            Condition.MEMBER_DEGRADED,
            Condition.MEMBER_UNREADY,
            Condition.NO_SERVING_MEMBER,
            Condition.CONNECTIONS_FAILING);

    /** Whether a cause with this subject can produce the symptom. */
    public boolean explains(String cause, @Nullable String subject, Verdict symptom, Instant now) {
        String condition = symptom.condition();
        MemberCase member = file.member(subject);
        if (member != null
                && Condition.WATCHER_BLIND.isOf(symptom)
                && symptom.texts("unseen").contains(member.name())
                && explains(cause, Condition.MEMBER_DOWN.key())) {
            return true;
        }
        if (member != null
                && Condition.WATCHER_BLIND.isOf(symptom)
                && symptom.texts(Figures.REJECTING).contains(member.name())
                && (explains(cause, Condition.CONNECTIONS_FAILING.key())
                        || explains(cause, Condition.CLIENT_CHECK_FAILING.key()))) {
            return true;
        }
        if ((Condition.MEMBER_NOT_SERVING.isOf(symptom) || Condition.MEMBER_UNSTABLE.isOf(symptom))
                && !cause.equals(Cause.PLANNED_WORK)
                && (member == null || member.name().equals(symptom.subject()))
                && STOP_SERVICE.stream().anyMatch(stop -> explains(cause, stop.key()))) {
            return true;
        }
        if (member != null
                && Condition.CRASH_LOOP.isOf(symptom)
                && cause.equals(Cause.MEMBER_STOPPED)
                && member.name().equals(symptom.subject())) {
            // A removed member exits at every start.
            return PeerFacts.removed(file, member) == Truth.TRUE || explains(cause, condition);
        }
        if (!explains(cause, condition)) {
            return false;
        }
        CauseSpec spec = file.runbook().cause(cause);
        if (member == null || member.name().equals(symptom.subject()) || (spec != null && spec.clusterWide())) {
            return true;
        }
        if (Condition.MEMBER_NOT_SERVING.isOf(symptom) && failsAlone(symptom, member, now)) {
            return false;
        }
        Runbook runbook = file.runbook();
        return runbook.isShared(condition)
                ? member.inCommittee() || runbook.isSharedWith(condition, member.role())
                : symptom.subject() == null;
    }

    /** While a third member leads and serves, the fault of one follower does not keep another from serving. */
    private boolean failsAlone(Verdict notServing, MemberCase faulty, Instant now) {

        String leader = file.state().picture(now).leadership().leader();
        return leader != null
                && !notServing.recovering()
                && !leader.equals(faulty.name())
                && !leader.equals(notServing.subject())
                && file.state().serving(leader, now).serves();
    }

    /** Whether the condition only shows that some fault exists, so that it is no proven cause of its own. */
    boolean isSymptom(String condition) {
        return file.runbook().isShared(condition)
                || Stream.concat(
                                STOP_SERVICE.stream(),
                                Stream.of(
                                        Condition.MEMBER_UNSTABLE,
                                        Condition.CLIENT_CHECK_FAILING,
                                        Condition.OUTAGES_REPEATED))
                        .anyMatch(each -> each.key().equals(condition));
    }

    /** Whether the cause can produce a condition that means an outage. A certificate that is about to expire cannot, for example. */
    public boolean canStopService(String cause) {
        CauseSpec spec = file.runbook().cause(cause);
        return spec != null
                && spec.explains().stream()
                        .anyMatch(condition -> file.plan().availability(condition) != Availability.AFFECTED
                                || Condition.MEMBER_NOT_SERVING.key().equals(condition)
                                || Condition.MEMBER_UNSTABLE.key().equals(condition));
    }

    /** Whether the condition can account for an outage of the cluster. */
    public boolean stopsService(Verdict symptom) {
        MemberCase member = file.member(symptom.subject());
        return file.plan().availability(symptom.condition()) != Availability.AFFECTED
                || (symptom.severity().pages() && file.runbook().isShared(symptom.condition()))
                || (member != null
                        && member.inCommittee()
                        && (Condition.MEMBER_NOT_SERVING.isOf(symptom)
                                || STOP_SERVICE.stream().anyMatch(each -> each.isOf(symptom))));
    }

    /** Whether the cause can produce the condition on any subject. */
    public boolean explains(String cause, String condition) {
        if (cause.equals(Cause.PLANNED_WORK)) {
            return PlannedWork.canInclude(file, condition);
        }
        if (condition.equals(Condition.NO_SERVING_MEMBER.key())
                && (explains(cause, Condition.MEMBER_NOT_SERVING.key())
                        || explains(cause, Condition.LEADER_ABSENT.key()))) {
            return true;
        }
        // Between its starts, a member in a crash loop is a stopped one.
        CauseSpec spec = file.runbook().cause(cause.equals(Condition.CRASH_LOOP.key()) ? Cause.MEMBER_STOPPED : cause);
        return cause.equals(condition) || (spec != null && spec.explains().contains(condition));
    }

    /** The weight of the most important of these conditions; -1 if there is none. */
    int weight(Collection<Verdict> symptoms) {
        return symptoms.stream().mapToInt(this::weight).max().orElse(-1);
    }

    /** Severity decides. Among equals, data at risk comes first and then a lost quorum. Non-voting members and other audiences come last. */
    int weight(Verdict symptom) {
        ConditionSpec condition = file.plan().condition(symptom.condition());
        MemberCase member = file.member(symptom.subject());
        boolean peripheral = (member != null && !member.inCommittee())
                || (condition != null && condition.audience() != Audience.ON_CALL);
        int severity = switch (symptom.severity()) {
            case INFO -> 0;
            case WARNING -> 10;
            case PAGE -> 20;
            case CRITICAL -> 30;
        };
        if (file.runbook().isDataAtRisk(symptom.condition())) {
            return severity + 3;
        }
        return severity + (Condition.QUORUM_LOST.isOf(symptom) ? 2 : peripheral ? 0 : 1);
    }

    public Comparator<Verdict> mostSevereFirst() {
        return Comparator.comparingInt((Verdict verdict) -> -weight(verdict))
                .thenComparing(Verdict::since)
                .thenComparing(Verdict::topic);
    }
}
