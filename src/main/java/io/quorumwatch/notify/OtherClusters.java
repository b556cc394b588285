package io.quorumwatch.notify;

import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.bus.Resolution;
import io.quorumwatch.incident.summary.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a cluster's messages say about the clusters that depend on it, or that have lost the same host. Pure.
 *
 * @param dependents the clusters that name it as their store, sorted
 * @param notServing the impact on those of them that are not known to serve
 * @param lostHost null unless one of its members is on a lost host
 * @param toFence the possible primaries on that host; null unless it has one of several
 */
public record OtherClusters(
        List<String> dependents,
        Map<String, Impact.Service> notServing,
        @Nullable HostNote lostHost,
        @Nullable HostNote toFence) {

    static final OtherClusters NONE = new OtherClusters(List.of(), Map.of(), null, null);

    /** Returns the statements about the lost host. A page keeps the primaries that it named when it woke a person, and gains none later. */
    Stream<String> statements(Alert alert, News known) {
        HostNote primaries = known.lastSaid(Statement.PAGE) ? HostNote.find(Statement.FENCES, known.latest()) : toFence;
        return Stream.of(lostHost, primaries)
                .filter(Objects::nonNull)
                .filter(note -> alert.channel().equals(Channel.ON_CALL) && note.isReportedBy(alert.content()))
                .map(HostNote::key);
    }

    /** This message may be the only one for the other clusters, so it names them even if it has no room for another fact. */
    Message addTo(Message message, Alert alert) {
        HostNote host = HostNote.find(Statement.LOST_HOST, alert.news().current());
        HostNote primaries = HostNote.find(Statement.FENCES, alert.news().current());
        List<String> facts = new ArrayList<>(message.facts());
        if (host != null) {
            String fact = alert.resolved() ? host.factOfEnd() : host.fact();
            facts.add(0, facts.size() < Message.MAX_FACTS ? fact : fact + " " + facts.remove(0));
        }
        String sentence = alert.resolved() ? afterOutage(alert.content()) : duringOutage(alert.content());
        if (!sentence.isEmpty()) {
            facts.add(facts.size() < Message.MAX_FACTS ? sentence : facts.remove(facts.size() - 1) + " " + sentence);
        }
        boolean atRisk = alert.content().conditions().stream()
                .anyMatch(each -> FoldRule.isFormerLeader(each) && !each.recovering());
        String step = message.step();
        if (primaries != null && atRisk) {
            step += " " + primaries.step(alert.cluster());
        } else if (host != null && !alert.severity().pages() && !step.isEmpty()) {
            step = host.firstStep() + " " + step;
        }
        return new Message(message.title(), facts, step, message.details());
    }

    private String duringOutage(Incident content) {
        IncidentFact witnesses = IncidentFact.find(content.facts(), IncidentFact.Kind.DEPENDENTS_CUT_OFF);
        if (dependents.isEmpty() || (witnesses == null && !Outages.isProvenDown(content))) {
            return "";
        }
        return Prose.list(dependents) + (dependents.size() == 1 ? " depends on " : " depend on ") + content.watched()
                + "." + (witnesses == null ? "" : " No member of " + witnesses.detail() + " can reach it.");
    }

    private String afterOutage(Incident content) {
        if (notServing.isEmpty() || content.outage() == null || content.resolution() != Resolution.RECOVERED) {
            return "";
        }
        boolean proven = notServing.values().stream().allMatch(Impact.Service.NOT_SERVING::equals);
        String verb = notServing.size() == 1 ? " is still down." : " are still down.";
        return Prose.list(dependents.stream().filter(notServing::containsKey).toList())
                + (proven ? verb : " may still be down.")
                + " A dependent that stays down has an alert of its own within two minutes.";
    }
}
