package io.quorumwatch.lab.kubernetes;

import static io.quorumwatch.lab.kubernetes.Scenario.require;
import static io.quorumwatch.lab.kubernetes.Site.await;
import static io.quorumwatch.lab.testbed.Commands.run;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import io.quorumwatch.testing.CanIgnoreReturnValue;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The chart's examples for Vault and ZooKeeper. */
final class SystemScenarios {

    static final List<Scenario> ALL = List.of(
            new Scenario("vault-rollout", SystemScenarios::vaultRollout),
            new Scenario("vault-all-sealed", SystemScenarios::vaultAllSealed),
            Scenario.heavy("zookeeper-rollout", SystemScenarios::zookeeperRollout),
            Scenario.heavy("zookeeper-two-evictions", SystemScenarios::zookeeperTwoEvictions),
            Scenario.heavy("namespace-deleted", SystemScenarios::namespaceDeleted));

    private static final Members ZOOKEEPER =
            new Members("zookeeper", "coordination", "zookeeper", "zookeeper", Members.read("zookeeper"));
    private static final Members VAULT = new Members("vault", "secrets", "vault", "vault", Members.read("vault"));
    /** With this policy, only the guard's own decisions let pods go. ZooKeeper exports no start time, so a scrape must see each restart. */
    private static final String FAIL = "--set 'guard.failurePolicy=Fail,config.clusters[0].poll-every=1s'";

    /** Vault and Patroni take seconds to hand over from a leader that stops. */
    static final double MAX_HANDOVER_SECONDS = 30;

    private SystemScenarios() {}

    @CanIgnoreReturnValue
    private static JsonNode vault(Site site, String address, String path, String body) {
        return site.node
                .send("PUT", "https://" + address + ":8200/v1/" + path, body, Duration.ofSeconds(50))
                .join()
                .body();
    }

    /** Starts a measurement on new servers, and returns a task that unseals every pod that runs. */
    private static Runnable beginVault(Site site) {
        site.discard();
        site.create(VAULT);
        site.awaitRollout();
        JsonNode keys =
                vault(site, site.address("vault-0"), "sys/init", "{\"secret_shares\": 1, \"secret_threshold\": 1}");
        require(keys.has("root_token"), "Vault was not initialized: " + keys);
        String key = "{\"key\": " + keys.at("/keys/0") + "}";
        Runnable unseal = () -> site.node.pods(site.namespace()).values().stream()
                .map(pod -> pod.at("/status/podIP").asText())
                .filter(address -> !address.isEmpty())
                .forEach(address -> vault(site, address, "sys/unseal", key));
        site.observer.writeTo(
                site.namespace(),
                address -> site.node
                        .send(
                                "POST",
                                "https://" + address + ":8200/v1/cubbyhole/lab",
                                "{\"k\": \"v\"}",
                                Observer.TIMEOUT,
                                "X-Vault-Token",
                                keys.path("root_token").asText())
                        .thenApply(response -> response.status() == 204));
        try (Undo operator = Time.repeat(Duration.ofSeconds(2), unseal)) {
            site.install("");
            site.settle();
        }
        return unseal;
    }

    private static String vaultRollout(Site site) {
        Runnable unseal = beginVault(site);
        Map<String, String> before = site.pods();
        site.kubectl("rollout restart statefulset/vault");
        try (Undo retries = site.retrying()) {
            await("the first pod is replaced", () -> site.kept(before) < 3);
            site.refusedEvictions(Duration.ofSeconds(30), "vault-0", "vault-1");
        }
        require(site.kept(before) == 2, "a sealed pod did not hold the rollout");
        try (Undo operator = Time.repeat(Duration.ofSeconds(2), unseal)) {
            site.awaitRollout();
            await(
                    "the last pod is unsealed",
                    () -> site.advice("vault-1").path("safe").asBoolean());
        }
        require(site.kept(before) == 0, "a pod was not replaced");
        // A sealed pod needs a person, so a warning is right.
        require(
                !site.notified("\"severity\":\"page\"") && site.observer.unhealthy.get() == 0,
                "paged or 503: " + site.observer.notifications);
        return "held while the first pod was sealed, and finished as each was unsealed; no page, no 503, "
                + site.observer.notifications.size() + " notifications; "
                + site.written(MAX_HANDOVER_SECONDS);
    }

    /** A new seal configuration must reach pods that are all sealed. One of them is still reserved. */
    private static String vaultAllSealed(Site site) {
        Runnable unseal = beginVault(site);
        await("the first eviction is admitted", () -> site.evict("vault-0").status() == 201);
        site.kubectl("annotate pod vault-1 vault-2 quorumwatch.io/allow-deletion=true");
        site.kubectl("delete pod vault-1 vault-2 --wait=false");
        site.awaitRollout();
        long began = Time.now();
        await("a sealed pod may go", () -> site.evict("vault-2").status() == 201);
        long seconds = (Time.now() - began) / 1000;
        site.refusedEvictions(Duration.ofSeconds(10), "vault-1");
        try (Undo operator = Time.repeat(Duration.ofSeconds(2), unseal)) {
            site.awaitWrite();
        }
        return "one sealed pod could go after " + seconds + " s, and the next had to wait";
    }

    private static String zookeeperRollout(Site site) {
        site.begin(ZOOKEEPER, FAIL);
        return "three pods replaced in " + site.restart() + " s; " + site.quiet();
    }

    private static String zookeeperTwoEvictions(Site site) {
        site.begin(ZOOKEEPER, FAIL);
        return site.admitsOne("zookeeper-0", "zookeeper-1") + "; " + site.quiet();
    }

    private static String namespaceDeleted(Site site) {
        site.begin(ZOOKEEPER, FAIL);
        site.discard();
        run("kubectl delete namespace zookeeper --wait=false");
        await(
                "the namespace is gone",
                () -> site.node.get("/api/v1/namespaces/zookeeper").path("code").asInt() == 404);
        return "all three pods went, with failurePolicy Fail";
    }
}
