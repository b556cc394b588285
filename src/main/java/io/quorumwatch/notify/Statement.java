package io.quorumwatch.notify;

import io.quorumwatch.bus.HeldBackBy;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.state.member.Serving;
import java.util.EnumSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The kinds of statement that a receiver must hear about. Whatever else changes in an incident is no news. */
public enum Statement {
    /** The alert is at least this severe. */
    SEVERITY,
    /** Something pages this audience. */
    PAGE,
    /** The cluster is down, or may serve wrong data. */
    OUTAGE,
    /** There is no proof that the cluster serves. */
    NOT_PROVEN,
    /** This member fails. */
    MEMBER,
    /** This proven cause is present. A guess is never news. */
    CAUSE,
    /** No cause is proven for this condition. */
    UNEXPLAINED,
    /** This step stops a member that serves, or can lose data. */
    DISRUPTIVE_STEP,
    /** A person's message gives the step of this cause. */
    FIRST_STEP,
    /** A person's message asks for this action, which is more than an inspection. */
    ACTION,
    /** A person's message reports this risk to data. */
    DATA,
    /** A person's step is only to read a log, because no cause is proven. */
    LOG_STEP,
    /** A person's message says that this member has stopped, or refuses connections. */
    STOPPED,
    /** A person's message would say that the cluster shows no fault. */
    NO_FAULT,
    /** This member does not respond. */
    ABSENT,

    /** A person's step is about this absent member. */
    AWAITED,

    /** This member is down, and was also down a short while ago. */
    ABSENT_AGAIN,
    /** This symptom of an absence is still there although every member is back. */
    LINGERING,
    /** This {@link HostNote} names the members of a lost host. */
    LOST_HOST,
    /** This {@link HostNote} names the members of a lost host that may still accept writes. */
    FENCES,
    /** The message about this store or host stands for the alert's. No message has this statement. */
    FOLDED,
    /** The page has left its fold for this reason. */
    LEFT_FOLD,
    /** The statement with this key could be due to routine work. */
    ROUTINE,
    /** The statements about steps follow from their actions. Those that 0.6.0 stored follow from their wording. */
    TYPED,
    /** The alert must be sent again although it states the same, as after a rename. */
    CHANGED;

    private static final Map<String, Statement> BY_NAME =
            Stream.of(values()).collect(Collectors.toUnmodifiableMap(Statement::name, kind -> kind));

    /** The kinds that only explain a fault, and so change nothing in the work of a person who knows of it. */
    static final Set<Statement> OF_DIAGNOSIS = Set.of(CAUSE, UNEXPLAINED, LINGERING, ABSENT_AGAIN);

    /** The kinds that report a fault, and not its cause or its step. */
    static final Set<Statement> OF_FAULTS = Set.of(SEVERITY, OUTAGE, NOT_PROVEN, MEMBER, DATA, UNEXPLAINED, LINGERING);

    /** Returns the key under which this statement about the subject is compared and stored. */
    public String key(String subject) {
        return name() + ":" + subject;
    }

    static String subjectOf(String key) {
        return key.substring(key.indexOf(':') + 1);
    }

    /** Returns the kind of a key; null for one that an earlier release stored. */
    public static @Nullable Statement kindOf(String key) {
        return BY_NAME.get(key.substring(0, Math.max(0, key.indexOf(':'))));
    }

    /**
     * Returns the keys of what an alert states about severity, service and members.
     *
     * @param content the part of the incident that the alert reports
     */
    static Set<String> madeBy(Incident content, Incident incident, ConditionLookup lookup) {
        Set<String> keys = new TreeSet<>();
        EnumSet.range(Severity.INFO, content.severity()).forEach(each -> keys.add(SEVERITY.key(each.word())));
        Impact impact = Objects.requireNonNullElse(content.impact(), new Impact(Impact.Service.SERVING, Map.of()));
        if (impact.service() != Impact.Service.SERVING && !isOutagePlanned(incident, lookup)) {
            keys.add(NOT_PROVEN.key(""));
            if (impact.service() != Impact.Service.UNKNOWN) {
                keys.add(OUTAGE.key(impact.service().word()));
            }
        }
        for (IncidentCondition each : content.conditions()) {
            if (each.unplanned() && each.severity().pages()) {
                keys.add(PAGE.key(lookup.audience(each).word()));
            }
            String member = each.subject();
            if (each.unplanned() && member != null && failsByItself(member, impact)) {
                keys.add(MEMBER.key(member));
            }
        }
        return keys;
    }

    private static boolean isOutagePlanned(Incident incident, ConditionLookup lookup) {
        return incident.conditions().stream().anyMatch(each -> each.heldBackBy() == HeldBackBy.PLANNED_WORK)
                && incident.conditions().stream().noneMatch(each -> each.unplanned() && lookup.meansOutage(each));
    }

    /** In an outage every member fails, which says nothing about any one of them. */
    private static boolean failsByItself(String member, Impact impact) {
        String reason = impact.members().get(member);
        return reason != null
                && (impact.service() == Impact.Service.SERVING || reason.equals(Serving.Reason.DOWN.word()));
    }
}
