package io.quorumwatch.notify;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.testing.ConfigSchemas;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** An alert and receivers for the tests of single integrations. */
final class ExampleAlerts {

    static final Instant NOW = Instant.parse("2027-01-15T22:00:00Z");
    static final ClusterContext CONTEXT = ClusterContext.of("kv", "kv", null, "https://watch.test", null);

    private ExampleAlerts() {}

    static Alert page(String id, String evidence) {
        return page(id, evidence, "m0");
    }

    static Alert page(String id, String evidence, String member) {
        RankedCause cause = new RankedCause(
                        "member-stopped",
                        Likelihood.VERY_LIKELY,
                        List.of(member),
                        List.of(evidence),
                        List.of(),
                        List.of(),
                        "Start m0.")
                .asProven();
        IncidentCondition condition = new IncidentCondition("member-down", member, Severity.PAGE, NOW, true, null);
        Incident incident = new Incident(
                "kv", id, IncidentState.OPENED, NOW, NOW, null, Severity.PAGE, List.of(condition), List.of(cause));
        return Alert.assumed(CONTEXT, Channel.ON_CALL, incident, NOW);
    }

    /** Returns the receivers of a {@code notify} section, with their names. */
    static Map<Receiver, String> receivers(String notify) throws InvalidConfigException {
        String text = "notify: {" + notify + "}\nclusters: [{name: kv, profile: etcd, members: ['127.0.0.1:1']}]";
        return ReceiverNames.of(ConfigLoader.parse(text, Path.of("test.yaml"), ConfigSchemas.VOCABULARY)
                .notification());
    }
}
