package io.quorumwatch.runtime;

import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.health.Aggregate;
import io.quorumwatch.state.member.Serving;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.healthchecks.Status;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Procedures for the optional vertx-health-check. They read the latest results and send no request. An unknown cluster or member is down,
 * as is everything while the agent does not run.
 */
public final class HealthProcedures {

    private HealthProcedures() {}

    public static Handler<Promise<Status>> cluster(Supplier<@Nullable AgentRuntime> agent, String cluster) {
        return whileRunning(agent, running -> {
            HealthReport all = running.health();
            HealthReport health = Aggregate.of(Aggregate.partOf(all, cluster), all.generatedAt(), Map.of());
            return new Status()
                    .setOk(health.status().healthy())
                    .setData(JsonObject.of("status", health.status().word(), "causes", health.causes()));
        });
    }

    public static Handler<Promise<Status>> member(
            Supplier<@Nullable AgentRuntime> agent, String cluster, String member) {
        return whileRunning(agent, running -> {
            Map<String, Object> serving = running.serving(cluster, member);
            return serving == null
                    ? Status.KO(JsonObject.of("error", "member not found"))
                    : new Status()
                            .setOk(Serving.SERVING.equals(serving.get("state")))
                            .setData(new JsonObject(serving));
        });
    }

    private static Handler<Promise<Status>> whileRunning(
            Supplier<@Nullable AgentRuntime> agent, Function<AgentRuntime, Status> check) {
        return result -> {
            AgentRuntime runtime = agent.get();
            result.complete(
                    runtime == null || runtime.isStopping()
                            ? Status.KO(JsonObject.of("error", "the agent is not running"))
                            : check.apply(runtime));
        };
    }
}
