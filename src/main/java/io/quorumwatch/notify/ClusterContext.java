package io.quorumwatch.notify;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.alerting.AlertLabels;
import io.quorumwatch.internal.ErrorBarrier;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a notification contains besides the incident.
 *
 * @param alias see {@link Alert#alias}
 * @param labels the cluster's labels
 * @param shared the agent's current labels
 * @param baseUrl the agent's external URL, if it has one
 * @param runbookUrl the page with this cluster's runbook, if there is one
 * @param others the clusters that its messages may stand for
 * @param previous the content of the message that this one updates, if the receiver is known to have it
 * @param endedAt when the alert ended, if it is sent as firing all the same; see {@link UndeliveredPages}
 */
public record ClusterContext(
        String alias,
        ConditionLookup conditions,
        Map<String, String> labels,
        AlertLabels shared,
        @Nullable String baseUrl,
        @Nullable String runbookUrl,
        RecentAbsences.Notable absences,
        OtherClusters others,
        @Nullable Incident previous,
        @Nullable Instant endedAt) {

    public static final String INCIDENT_URL = "incident_url";
    public static final String RUNBOOK_URL = "runbook_url";

    private static final String RUNBOOK_PATH = "/runbook/";

    static ClusterContext of(
            String alias, String cluster, @Nullable WatchPlan plan, @Nullable String baseUrl, @Nullable URI runbook) {
        String served = baseUrl == null ? null : baseUrl + RUNBOOK_PATH + encode(cluster);
        Map<String, String> labels =
                plan == null ? Map.of() : plan.cluster().options().labels();
        return new ClusterContext(
                alias,
                new ConditionLookup(plan, ErrorBarrier.NONE),
                labels,
                AlertLabels.NONE,
                baseUrl,
                runbook == null ? served : runbook.toString(),
                RecentAbsences.Notable.NONE,
                OtherClusters.NONE,
                null,
                null);
    }

    ClusterContext withLabels(Map<String, String> changed) {
        return new ClusterContext(
                alias, conditions, changed, shared, baseUrl, runbookUrl, absences, others, previous, endedAt);
    }

    ClusterContext guardedBy(ErrorBarrier barrier) {
        return new ClusterContext(
                alias,
                new ConditionLookup(conditions.plan(), barrier),
                labels,
                shared,
                baseUrl,
                runbookUrl,
                absences,
                others,
                previous,
                endedAt);
    }

    ClusterContext withShared(AlertLabels changed) {
        return new ClusterContext(
                alias, conditions, labels, changed, baseUrl, runbookUrl, absences, others, previous, endedAt);
    }

    ClusterContext withAbsences(RecentAbsences.Notable changed) {
        return new ClusterContext(
                alias, conditions, labels, shared, baseUrl, runbookUrl, changed, others, previous, endedAt);
    }

    ClusterContext withOthers(OtherClusters changed) {
        return new ClusterContext(
                alias, conditions, labels, shared, baseUrl, runbookUrl, absences, changed, previous, endedAt);
    }

    ClusterContext updating(@Nullable Incident sent) {
        return new ClusterContext(
                alias, conditions, labels, shared, baseUrl, runbookUrl, absences, others, sent, endedAt);
    }

    ClusterContext ended(@Nullable Instant at) {
        return new ClusterContext(
                alias, conditions, labels, shared, baseUrl, runbookUrl, absences, others, previous, at);
    }

    Map<String, String> allLabels() {
        return shared.with(labels);
    }

    /** Returns the available links to the incident and to the runbook's section with its step, by annotation name. */
    public Map<String, String> links(Incident incident, @Nullable IncidentCondition condition) {
        Map<String, String> links = new TreeMap<>();
        if (baseUrl != null) {
            boolean own = incident.watched().equals(ClusterConfig.AGENT);
            links.put(INCIDENT_URL, baseUrl + (own ? "/health/agent" : "/#/incidents/" + encode(incident.id())));
        }
        if (runbookUrl != null && condition != null) {
            // A page goes out even if its causes cannot be read.
            String anchor = conditions
                    .barrier()
                    .call("the incident summary", () -> anchor(incident, condition), condition::condition);
            links.put(RUNBOOK_URL, runbookUrl + "#" + encode(anchor));
        }
        return links;
    }

    /** The agent's own runbook has a section for each cause. One that the user keeps may only have those of the conditions. */
    private String anchor(Incident incident, IncidentCondition condition) {
        Situation leading = Situation.of(incident).get(0);
        boolean served = baseUrl != null && runbookUrl != null && runbookUrl.startsWith(baseUrl + RUNBOOK_PATH);
        return served && leading.proven() && conditions.hasRunbookSection(leading.cause())
                ? "cause-" + leading.cause()
                : condition.condition();
    }

    private static String encode(String segment) {
        return URLEncoder.encode(segment, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
