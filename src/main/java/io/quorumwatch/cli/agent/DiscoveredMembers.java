package io.quorumwatch.cli.agent;

import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.profile.MemberLists;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.discovery.DiscoveryProblem;
import io.quorumwatch.source.discovery.DiscoverySettings;
import io.quorumwatch.source.discovery.MemberDiscovery;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Finds out once who the members of clusters are that say {@code discover}, by the agent's own discovery. */
public record DiscoveredMembers(Vertx vertx, Profiles profiles, AgentClock clock) {

    /** Beyond the discovery's own patience: for a machine that is busy. */
    private static final Duration SLACK = Duration.ofSeconds(30);

    /** Told of each cluster whose members are discovered. */
    @FunctionalInterface
    public interface Told {

        /**
         * @param members how many were found beside those that are configured
         * @param problems what stood in the way, a line each
         */
        void discovered(String watched, int members, List<String> problems);
    }

    /** The configuration with all members that are there at present. */
    public AgentConfig of(AgentConfig config, Told told) {
        if (config.clusters().stream().allMatch(cluster -> cluster.discover() == null)) {
            return config;
        }
        MemberDiscovery discovery = new MemberDiscovery(
                cluster -> MemberLists.terms(profiles, cluster),
                (configured, changed) -> {},
                DiscoverySettings.once(),
                clock,
                null);
        AgentConfig found = await(vertx.deployVerticle(discovery).compose(id -> discovery.watch(config)));
        Map<String, List<DiscoveryProblem>> problems = await(discovery.problems());
        Void ended = await(vertx.undeploy(discovery.deploymentID()));
        found.clusters().forEach(cluster -> {
            if (cluster.discover() != null) {
                List<String> complaints = problems.getOrDefault(cluster.name(), List.of()).stream()
                        .map(DiscoveryProblem::text)
                        .toList();
                told.discovered(
                        cluster.name(), cluster.members().size() - configured(config, cluster.name()), complaints);
            }
        });
        return found;
    }

    private static <T> T await(Future<T> step) {
        return AgentRun.await(step, SLACK, failure -> CommandFailure.failed("member discovery failed: " + failure));
    }

    private static int configured(AgentConfig config, String cluster) {
        return config.clusters().stream()
                .filter(each -> each.name().equals(cluster))
                .mapToInt(each -> each.members().size())
                .sum();
    }
}
