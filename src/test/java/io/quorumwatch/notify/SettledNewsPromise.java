package io.quorumwatch.notify;

import io.quorumwatch.bus.Action;
import io.quorumwatch.bus.FirstStep;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Impact.Service;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.incident.summary.IncidentSummary;
import io.quorumwatch.incident.summary.MessageComposer;
import io.quorumwatch.notify.ModelReceiver.Message;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * No first warning to chat says that there is no fault. During an open page, chat reads that a member has stopped, or "may not be
 * serving" after "down", only once that has lasted ten seconds.
 *
 * @param incidents those of the cluster, oldest first
 */
record SettledNewsPromise(WatchPlan plan, List<Incident> incidents) {

    private static final Duration SETTLING = Duration.ofSeconds(10);

    /** Describes each of the cluster's chat messages that breaks the promise. */
    List<String> violations(List<Message> messages) {
        List<String> violations = new ArrayList<>();
        Message previous = null;
        for (Message message : messages) {
            Severity severity = message.severity();
            boolean first = previous == null || previous.severity() == null;
            if (severity != null && first && !severity.pages() && showsNoFault(at(message.at()))) {
                violations.add("a first warning without a fault: " + describe(message));
            }
            if (!first && severity != null && severity.pages() && severity == previous.severity()) {
                if (isFleeting(at(previous.at()), at(message.at()), message.at())) {
                    violations.add("an update that has not lasted: " + describe(message));
                }
            }
            previous = message;
        }
        return violations;
    }

    private boolean isFleeting(Incident before, Incident now, Instant sentAt) {
        // An outage is sent at once, even if the message is rendered a moment after the agent has lost sight of it.
        boolean worse = incidents.stream()
                .filter(each -> each.at().isAfter(before.at()) && !each.at().isAfter(sentAt))
                .map(SettledNewsPromise::service)
                .anyMatch(each -> each != service(before) && each != Service.SERVING && each != Service.UNKNOWN);
        if (worse || !risksToData(before).containsAll(risksToData(now))) {
            return false;
        }
        boolean doubt = service(before) == Service.NOT_SERVING && service(now) == Service.UNKNOWN;
        boolean withdrawsStep = isWithdrawnAtOnce(summary(before).leading());
        if (doubt && !lasted(each -> service(each) == Service.UNKNOWN, sentAt)) {
            return !withdrawsStep || risksToData(now).isEmpty();
        }
        return !withdrawsStep
                && stopped(now).stream()
                        .filter(member -> !stopped(before).contains(member))
                        .anyMatch(member -> !lasted(each -> stopped(each).contains(member), sentAt));
    }

    /** A restart that only the full procedure has needs an approval anyway. */
    private static boolean isWithdrawnAtOnce(Situation leading) {
        FirstStep step = leading.firstStep();
        return leading.disruptive()
                && (step == null
                        || step.actions().stream().anyMatch(Action::restarts)
                        || step.then().stream().noneMatch(Action::restarts)
                        || step.then().stream()
                                .anyMatch(action -> action.kind() == Action.Kind.STOP || action.losesWrites()));
    }

    private boolean lasted(Predicate<Incident> statement, Instant until) {
        Instant from = until.minus(SETTLING);
        return statement.test(at(from))
                && incidents.stream()
                        .filter(each -> each.at().isAfter(from) && !each.at().isAfter(until))
                        .allMatch(statement);
    }

    private static List<String> stopped(Incident incident) {
        return Situation.of(incident).stream()
                .filter(each -> each.cause().equals("member-stopped"))
                .flatMap(each -> each.subjects().stream())
                .toList();
    }

    private static Service service(Incident incident) {
        Impact impact = incident.impact();
        return impact == null ? Service.SERVING : impact.service();
    }

    private List<String> risksToData(Incident incident) {
        return summary(incident).dataConditions().toList();
    }

    private boolean showsNoFault(Incident incident) {
        return new MessageComposer(summary(incident)).showsNoFault();
    }

    private IncidentSummary summary(Incident incident) {
        return new IncidentSummary(incident, plan);
    }

    /** The latest incident at that time, or else the first. */
    private Incident at(Instant time) {
        return incidents.stream()
                .filter(each -> !each.at().isAfter(time))
                .reduce((earlier, later) -> later)
                .orElse(incidents.get(0));
    }

    private static String describe(Message message) {
        return message.at() + " " + message.json().getString("text");
    }
}
