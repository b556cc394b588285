package io.quorumwatch.face.notify;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.JsonForm;
import java.util.Map;
import java.util.TreeMap;

/** Renders one incident change as the JSON body of a request. */
interface MessageFormat {

    Map<String, Object> render(Incident incident, ClusterContext context);

    /** The incident as on the event bus, with its labels, links and deduplication key. */
    static Map<String, Object> webhook(Incident incident, ClusterContext context) {
        Map<String, Object> json = new TreeMap<>(JsonForm.of(incident));
        json.put("dedup_key", context.dedupKey());
        json.put("labels", context.labels());
        json.putAll(context.links(
                incident, Alert.notifiable(incident).stream().findFirst().orElse(null)));
        return json;
    }
}
