package io.quorumwatch.lab.kubernetes;

import static io.quorumwatch.lab.kubernetes.Node.STATE;
import static io.quorumwatch.lab.kubernetes.Scenario.require;
import static io.quorumwatch.lab.kubernetes.Site.await;
import static io.quorumwatch.lab.testbed.Commands.output;
import static io.quorumwatch.lab.testbed.Commands.run;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The guard when the agent itself is impaired. */
final class AgentScenarios {

    static final List<Scenario> ALL = List.of(
            new Scenario("remote-cluster", AgentScenarios::remoteCluster),
            new Scenario("wrong-certificate", AgentScenarios::wrongCertificate),
            new Scenario("api-server-busy", AgentScenarios::apiServerBusy),
            new Scenario("agent-gone", AgentScenarios::agentGone),
            new Scenario("rollout-without-agent", AgentScenarios::rolloutWithoutAgent),
            new Scenario("ways-out-without-agent", AgentScenarios::waysOutWithoutAgent),
            Scenario.heavy("fleet", AgentScenarios::fleet),
            Scenario.heavy("fleet-split", AgentScenarios::fleetSplit));

    static final Scenario API_SERVER_FROZEN = new Scenario("api-server-frozen", AgentScenarios::apiServerFrozen);

    /** With the default failure policy, any error of the guard would show as an approval. */
    private static final String FLEET = "--set fleet.enabled=true";

    private static final Duration HELD_FOR = Duration.ofSeconds(15);

    private AgentScenarios() {}

    /** The agent also watches a namespace of the same name in another Kubernetes cluster, which is down. */
    private static String remoteCluster(Site site) {
        String remote =
                "{\"name\": \"remote\", \"profile\": \"etcd\", \"discover\": {\"kubernetes\": {\"namespace\": \""
                        + site.namespace()
                        + "\", \"selector\": \"app=etcd\", \"port\": 2379, \"kubeconfig\": \"remote.conf\"}}}";
        site.begin(site.etcd(), "-f " + Members.FILES + "/remote.yaml --set-json 'config.clusters[1]=" + remote + "'");
        String statuses = site.admitsOne("etcd-0", "etcd-1");
        site.awaitRollout();
        return statuses + "; " + site.written();
    }

    /** The agent's requests time out, while more evictions arrive than it reviews at once. */
    private static String apiServerBusy(Site site) {
        site.begin(site.etcd(), "");
        List<Integer> statuses;
        try (Undo repair = site.node.block(site.node.address(site.agents, "quorumwatch-0"), 6443)) {
            statuses = site.evictAtOnce(
                    IntStream.range(0, 45).mapToObj(i -> "etcd-" + i % 3).toArray(String[]::new));
        }
        require(statuses.stream().allMatch(status -> status == 429), "the statuses are " + statuses);
        await("an eviction is admitted again", () -> site.evict("etcd-0").status() == 201);
        site.awaitRollout();
        return statuses.size() + " simultaneous evictions refused, and one admitted afterwards; " + site.written();
    }

    private static String wrongCertificate(Site site) {
        site.create(site.etcd());
        site.awaitRollout();
        String file = "/etc/quorumwatch/secrets/etcd-client/untrusted";
        site.install("--set 'config.clusters[0].tls.cert-file=" + file + ".crt,config.clusters[0].tls.key-file=" + file
                + ".key'");
        // Until the guard's Service has an endpoint, the failure policy allows every eviction.
        await("the guard answers a dry run", () -> site.dryRun("etcd-0").contains("denied the request"));
        long began = Time.now();
        site.observer.reset();
        site.refusedEvictions(Duration.ofSeconds(5), "etcd-0");
        await(
                "the guard falls back to readiness, and says so",
                () -> site.kubectl("delete pod etcd-0 --dry-run=server 2>&1 || true")
                        .contains("decided from the readiness"));
        long seconds = (Time.now() - began) / 1000;
        String statuses = site.admitsOne("etcd-0", "etcd-1");
        site.awaitRollout();
        return "refused for " + seconds + " s, then by readiness: " + statuses + "; " + site.written();
    }

    private static String agentGone(Site site) {
        site.begin(site.etcd(), "");
        stopAgent(site);
        require(site.node.delete(site.namespace(), "etcd-0").status() == 200, "a deletion failed without the agent");
        require(site.evict("etcd-1").status() == 201, "an eviction failed without the agent");
        site.awaitRollout();
        site.uninstall();
        require(
                !output("kubectl get validatingwebhookconfigurations").contains(site.agents),
                "the webhook was left behind");
        require(site.node.delete(site.namespace(), "etcd-2").status() == 200, "a deletion failed after helm uninstall");
        return "pods were deleted and evicted with the agent dead, and deleted after helm uninstall";
    }

    private static String rolloutWithoutAgent(Site site) {
        site.begin(site.etcd(), "");
        Map<String, String> before = holdRollout(site);
        run("kubectl scale -n %s statefulset/quorumwatch --replicas 1", site.agents);
        long began = Time.now();
        // Without a nudge, so that the controller's own retry resumes it.
        await("the rollout resumes", () -> site.kept(before) < 3);
        long seconds = (Time.now() - began) / 1000;
        site.awaitRollout();
        require(site.kept(before) == 0, "a pod was not replaced");
        return "the rollout waited, and resumed " + seconds + " s after the agent's start; " + site.written();
    }

    private static String waysOutWithoutAgent(Site site) {
        site.begin(site.etcd(), "");
        site.discard();
        site.kubectl("run unrelated --image localhost/pause:lab");
        Map<String, String> before = holdRollout(site);
        require(site.evict("unrelated").status() == 201, "an unrelated eviction failed");
        await("the evicted pod is gone", () -> !site.node.pods(site.namespace()).containsKey("unrelated"));

        site.kubectl("annotate pod etcd-2 quorumwatch.io/allow-deletion=true");
        try (Undo retries = site.retrying()) {
            awaitReplacement(site, "etcd-2", before);
            Time.sleep(HELD_FOR);
        }
        require(site.kept(before) == 2, "the override released another pod");

        site.kubectl("delete pod etcd-1 --wait=false");
        awaitReplacement(site, "etcd-1", before);
        require(site.kept(before) == 1, "the rollout went on");
        return "an unrelated pod was evicted, the override and kubectl delete each replaced one pod, and the last was held; "
                + site.written();
    }

    private static void stopAgent(Site site) {
        run("kubectl scale -n %s statefulset/quorumwatch --replicas 0", site.agents);
        await("the agent is gone", () -> site.node.pods(site.agents).isEmpty());
    }

    /** Stops the agent, and starts a rollout that must wait. Returns the pods. */
    private static Map<String, String> holdRollout(Site site) {
        stopAgent(site);
        Map<String, String> before = site.pods();
        site.kubectl("delete events --all");
        site.kubectl("rollout restart statefulset/etcd");
        await(
                "the controller reports the failed call",
                () -> site.kubectl("describe statefulset etcd").contains("failed calling webhook \"rollout-0."));
        Time.sleep(HELD_FOR);
        require(site.kept(before) == 3, "the rollout did not wait");
        return before;
    }

    /** The new pod has the same name, so it exists only once the kubelet has cleaned up the terminating one. */
    private static void awaitReplacement(Site site, String name, Map<String, String> before) {
        await(name + " is replaced", () -> {
            JsonNode pod = site.node.get("/api/v1/namespaces/" + site.namespace() + "/pods/" + name);
            return !pod.at("/metadata/uid").asText().equals(before.get(name))
                    && pod.at("/status/containerStatuses/0/ready").asBoolean();
        });
    }

    private static String fleet(Site site) {
        site.begin(site.etcd(), FLEET);
        String two = site.admitsOne("etcd-0", "etcd-1") + "; " + site.undisturbed();
        site.settle();
        int evictions;
        try (Undo repair = site.node.cutOff(site.address("etcd-0"))) {
            String owner = site.cluster().at("/agents/0").asText();
            require(
                    site.node.evict(site.agents, owner).join().status() == 201,
                    "the agent " + owner + " was not evicted");
            evictions = site.refusedEvictions(Duration.ofSeconds(40), "etcd-1", "etcd-2");
        }
        return "two evictions: " + two + ". With a member cut off and its agent evicted, " + evictions
                + " evictions refused";
    }

    private static String fleetSplit(Site site) {
        site.begin(site.etcd(), FLEET);
        List<Undo> blocks = new ArrayList<>();
        int evictions;
        try (Undo repair = Undo.all(blocks)) {
            for (String agent : site.node.pods(site.agents).keySet()) {
                blocks.add(site.node.block(site.node.address(site.agents, agent), 5701));
                blocks.add(site.node.block(site.node.address(site.agents, agent), 5801));
            }
            evictions = site.refusedEvictions(Duration.ofSeconds(75), "etcd-0", "etcd-1", "etcd-2");
        }
        long began = Time.now();
        await("an eviction is admitted again", () -> site.evict("etcd-0").status() == 201);
        return evictions + " evictions refused while three agents were apart, and one admitted "
                + (Time.now() - began) / 1000 + " s afterwards; " + site.written();
    }

    private static String apiServerFrozen(Site site) {
        site.begin(site.etcd(), "");
        run("kill -STOP $(cat %s/api-server.pid)", STATE);
        try (Undo resume = () -> run("kill -CONT $(cat %s/api-server.pid)", STATE)) {
            Time.sleep(Duration.ofSeconds(50));
            require(site.cluster().at("/members/up").asInt() == 3, "members were lost: " + site.cluster());
        }
        require(
                output("kubectl logs -n %s quorumwatch-0", site.agents).contains("api_error"),
                "the agent did not report the failure");
        return "three members watched for 50 s; " + site.undisturbed();
    }
}
