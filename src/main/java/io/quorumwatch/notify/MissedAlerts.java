package io.quorumwatch.notify;

import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Resolution;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.incident.summary.Message;
import io.quorumwatch.notify.AttemptHistory.FailurePeriod;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The alerts that began and ended while a chat or a mailbox could not be reached. One note replaces all their messages. */
public final class MissedAlerts {

    private static final String CAUSE = "cut-off";

    private final SortedSet<String> unseen = new TreeSet<>();
    private final SortedSet<String> others = new TreeSet<>();
    private @Nullable FailurePeriod failures;

    /** Adds an alert whose resolution was dropped. A mere warning that has ended is not worth a note. */
    public void add(Alert dropped, FailurePeriod period) {
        Durations durations = dropped.content().durations();
        boolean lostSight = durations != null && durations.unseenMs() > 0;
        if (dropped.cluster().equals(ClusterConfig.AGENT)
                || !(lostSight || dropped.severity().pages())) {
            return;
        }
        (lostSight ? unseen : others).add(dropped.cluster());
        failures = new FailurePeriod(failures == null ? period.from() : failures.from(), period.until());
    }

    public boolean isEmpty() {
        return failures == null;
    }

    public void clear() {
        unseen.clear();
        others.clear();
        failures = null;
    }

    /** Returns the note. It is a resolved alert of the agent, so it wakes nobody and needs no second message. */
    public Alert note(String agent, ClusterContext context, Instant now) {
        FailurePeriod period = Objects.requireNonNull(failures);
        List<String> facts = List.of(
                "Its requests failed from " + AlertText.TIME.format(period.from()) + " to "
                        + AlertText.TIME.format(period.until()) + ".",
                describeClusters());
        String condition = Condition.NOTIFIER_FAILING.key();
        RankedCause cause = new RankedCause(
                CAUSE,
                Likelihood.VERY_LIKELY,
                List.of(agent),
                facts,
                List.of(),
                List.of(),
                "",
                List.of(condition),
                false);
        Incident incident = new Incident(
                ClusterConfig.AGENT,
                ClusterConfig.AGENT + "-" + agent + "-" + CAUSE + "-" + now.toEpochMilli(),
                IncidentState.OPENED,
                now,
                period.from(),
                null,
                Severity.WARNING,
                List.of(new IncidentCondition(condition, null, Severity.WARNING, period.from(), true, null)),
                List.of(cause));
        return Alert.assumed(context, Channel.ON_CALL, incident, now)
                .resolve(incident.resolvedAs(Resolution.RECOVERED, now));
    }

    private String describeClusters() {
        String lostSight =
                unseen.isEmpty() ? "" : "It also lost sight of " + Prose.list(List.copyOf(unseen)) + " for a while. ";
        String ended =
                others.isEmpty() ? "" : "Pages for " + Prose.list(List.copyOf(others)) + " began and ended meanwhile.";
        return (lostSight + ended).strip();
    }

    /** Returns the alias of the note, which must differ from that of the agent's own alert. */
    public static String alias(String agent) {
        return ClusterConfig.AGENT + "/" + agent + "/" + CAUSE;
    }

    /** Returns what a person reads if the incident is such a note, and null otherwise. */
    static @Nullable Message message(Incident content) {
        if (!content.watched().equals(ClusterConfig.AGENT)
                || !content.firstCause().cause().equals(CAUSE)) {
            return null;
        }
        RankedCause cause = content.firstCause();
        return new Message(
                "the agent " + cause.subjects().get(0) + " could not notify you for a while",
                cause.supporting(),
                "",
                "");
    }
}
