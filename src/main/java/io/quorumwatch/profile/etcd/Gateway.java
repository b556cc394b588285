package io.quorumwatch.profile.etcd;

import io.quorumwatch.source.scrape.probe.ProbeResult;
import io.quorumwatch.source.scrape.probe.ProbeResult.Response;
import io.quorumwatch.state.member.GatewayFailure;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The requests that one member's JSON gateway fails with a server error. A failure lasts until that request gets another response, so it
 * outlasts a restart that does not repair it.
 */
final class Gateway {

    static final List<String> REQUESTS = List.of(EtcdApi.STATUS.name(), EtcdApi.MEMBERS.name(), EtcdApi.ALARMS.name());

    private static final int SERVER_ERROR = 500;

    /** The requests that have passed on any member of the cluster. One that never has may be blocked by a proxy on purpose. */
    private final Set<String> passed;

    private final Map<String, GatewayFailure> failures = new LinkedHashMap<>();

    Gateway(Set<String> passed) {
        this.passed = passed;
    }

    /**
     * Takes in a new probe.
     *
     * @param serves false for a learner, and for a member that is unhealthy or has no leader, whose errors are routine or reported elsewhere
     */
    void observe(ProbeResult probe, boolean serves) {
        if (probe.responses().containsKey(EtcdApi.READ.name())) {
            // Probes over gRPC bypass the gateway.
            return;
        }
        for (String request : REQUESTS) {
            Response response = probe.responses().get(request);
            if (response == null || response.failure() != null) {
                continue;
            }
            if (response.status() == 200) {
                passed.add(request);
            }
            String error = serverError(response);
            if (error == null) {
                failures.remove(request);
            } else if (serves && passed.contains(request)) {
                failures.put(request, new GatewayFailure(error, failures.containsKey(request)));
            }
        }
    }

    @Nullable
    GatewayFailure failure() {
        return failures.values().stream()
                .max(Comparator.comparing(GatewayFailure::repeated))
                .orElse(null);
    }

    /** etcd gives some denials of the agent's user the status 500. They say nothing about other clients. */
    private static @Nullable String serverError(Response response) {
        if (response.status() < SERVER_ERROR) {
            return null;
        }
        String message = EtcdApi.parse(response).path("message").asText();
        if (message.startsWith("auth:")) {
            return null;
        }
        return message.isBlank() ? "HTTP " + response.status() : ProbeReport.quotable(message.replace('"', '\''));
    }
}
