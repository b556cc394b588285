package io.quorumwatch.face.notify;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.catalogue.WatchPlan;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a notification contains besides the incident.
 *
 * @param dedupKey has no incident ID or time, so that agents agree on it even when they cannot reach each other
 * @param baseUrl the agent's external URL, if it has one
 * @param runbookUrl the page with this cluster's runbook, if there is one
 */
record ClusterContext(
        ConditionLookup conditions,
        Map<String, String> labels,
        String dedupKey,
        @Nullable String baseUrl,
        @Nullable String runbookUrl) {

    static final String INCIDENT_URL = "incident_url";
    static final String RUNBOOK_URL = "runbook_url";

    private static final String KEY_PREFIX = "quorumwatch/";

    static ClusterContext of(
            String cluster, @Nullable WatchPlan plan, @Nullable String baseUrl, @Nullable URI runbook) {
        String served = baseUrl == null ? null : baseUrl + "/runbook/" + encode(cluster);
        String runbookUrl = runbook == null ? served : runbook.toString();

        Map<String, String> labels =
                plan == null ? Map.of() : plan.cluster().options().labels();
        return new ClusterContext(
                new ConditionLookup(plan), new TreeMap<>(labels), KEY_PREFIX + cluster, baseUrl, runbookUrl);
    }

    static ClusterContext withoutLinks(String cluster, Map<String, String> labels) {
        return new ClusterContext(new ConditionLookup(null), new TreeMap<>(labels), KEY_PREFIX + cluster, null, null);
    }

    /** Returns the available links to the incident and to the condition's runbook section, by annotation name. */
    Map<String, String> links(Incident incident, @Nullable IncidentCondition condition) {
        Map<String, String> links = new TreeMap<>();
        if (baseUrl != null) {
            links.put(INCIDENT_URL, baseUrl + "/#/incidents/" + encode(incident.id()));
        }
        if (runbookUrl != null && condition != null) {
            links.put(RUNBOOK_URL, runbookUrl + "#" + encode(condition.condition()));
        }
        return links;
    }

    private static String encode(String segment) {
        return URLEncoder.encode(segment, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
