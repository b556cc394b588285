package io.quorumwatch.lab.kubernetes;

import static io.quorumwatch.lab.kubernetes.Scenario.require;
import static io.quorumwatch.lab.kubernetes.Site.await;
import static io.quorumwatch.lab.testbed.Commands.output;
import static io.quorumwatch.lab.testbed.Commands.run;

import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Drains and power failures of the second node. No other group uses it. */
final class NodeScenarios {

    static final List<Scenario> ALL = List.of(
            new Scenario("drain", NodeScenarios::drain),
            new Scenario("dead-node", NodeScenarios::deadNode),
            new Scenario("dead-node-majority", NodeScenarios::deadNodeMajority),
            new Scenario("deleted-node-majority", NodeScenarios::deletedNodeMajority),
            new Scenario("dead-node-two-of-five", NodeScenarios::deadNodeTwoOfFive),
            Scenario.heavy("agent-drain", NodeScenarios::agentDrain));

    private static final String DRAIN = "kubectl drain second --delete-emptydir-data --timeout 45s";
    private static final String OUT_OF_SERVICE = "node.kubernetes.io/out-of-service=nodeshutdown:NoExecute";

    private NodeScenarios() {}

    private static Members movable(Site site) {
        return site.etcd().withPodSettings(Members.ON_SECOND);
    }

    /** Starts a measurement on new pods, of which the highest are on the second node. */
    private static void begin(Site site, Members members, int size, int onSecond, String options) {
        run("kubectl cordon second");
        site.discard();
        site.create(members.with("replicas: 3", "replicas: " + (size - onSecond)));
        await(
                "the first pods are scheduled",
                () -> podsOn(site, site.namespace(), "node").size() == size - onSecond);
        run("kubectl uncordon second");
        site.apply(members.with("replicas: 3", "replicas: " + size));
        site.awaitRollout();
        require(podsOn(site, site.namespace(), "second").size() == onSecond, "the pods are on the wrong nodes");
        site.install(options);
        site.settle();
    }

    private static List<String> podsOn(Site site, String namespace, String node) {
        return site.node.pods(namespace).entrySet().stream()
                .filter(pod -> pod.getValue().at("/spec/nodeName").asText().equals(node))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static String drain(Site site) {
        begin(site, movable(site), 3, 3, "");
        run("%s --dry-run=server", DRAIN);
        require(!site.advice("etcd-0").has("reservation"), "a dry run has reserved");
        long began = Time.now();
        StringBuilder printed = new StringBuilder();
        await(
                "the drain has finished",
                () -> printed.append(output("%s 2>&1 || true", DRAIN)).indexOf("node/second drained") >= 0);
        long seconds = (Time.now() - began) / 1000;
        require(printed.indexOf("will retry") >= 0, "no eviction was refused: " + printed);
        site.awaitRollout();
        return "three members moved to the other node in " + seconds + " s; " + site.undisturbed();
    }

    /** Returns when Kubernetes has noticed. */
    private static Undo powerFailure(Site site) {
        run("scripts/kubernetes-node second-kill");
        await("the node is not ready", () -> !isReady(site));
        return () -> {
            run("kubectl taint node second %s- || true; scripts/kubernetes-node second-up", OUT_OF_SERVICE);
            await("the node is ready", () -> isReady(site));
        };
    }

    private static boolean isReady(Site site) {
        return site.node
                .get("/api/v1/nodes/second")
                .at("/status/conditions")
                .valueStream()
                .anyMatch(each -> each.path("type").asText().equals("Ready")
                        && each.path("status").asText().equals("True"));
    }

    /** Returns how many seconds pass until every member runs on the first node, and writes succeed. */
    private static long awaitReplacement(Site site) {
        long began = Time.now();
        await(
                "the dead node's pods are gone",
                () -> podsOn(site, site.namespace(), "second").isEmpty());
        site.awaitRollout();
        site.awaitWrite();
        return (Time.now() - began) / 1000;
    }

    /** The controller's deletion of the lost pod is no planned work. */
    private static String deadNode(Site site) {
        begin(site, movable(site), 3, 1, "");
        try (Undo power = powerFailure(site)) {
            await("the controller has deleted the pod", () -> !site.pods().containsKey("etcd-2"));
            site.refusedEvictions(Duration.ofSeconds(15), "etcd-0", "etcd-1");
            require(site.cluster().path("maintenance").isEmpty(), "silenced: " + site.cluster());
            require(
                    site.notified("member-down") && !site.notified("planned-work"),
                    "notified: " + site.observer.notifications);
            run("kubectl taint node second %s", OUT_OF_SERVICE);
            return "notified and not silenced; replaced " + awaitReplacement(site)
                    + " s after the out-of-service taint; " + site.written();
        }
    }

    private static String deadNodeMajority(Site site) {
        begin(site, movable(site), 3, 2, "");
        try (Undo power = powerFailure(site)) {
            site.refusedEvictions(Duration.ofSeconds(15), "etcd-0");
            run("kubectl taint node second %s", OUT_OF_SERVICE);
            return "the survivor was kept; writes resumed " + awaitReplacement(site)
                    + " s after the out-of-service taint";
        }
    }

    /** The garbage collector marks the pods as failed, while their containers still seem to run. */
    private static String deletedNodeMajority(Site site) {
        begin(site, movable(site).with(", tolerationSeconds: 5", ""), 3, 2, "");
        run("scripts/kubernetes-node second-kill; kubectl delete node second");
        try (Undo power = () -> {
            run("scripts/kubernetes-node second-up");
            await("the node is ready", () -> isReady(site));
        }) {
            return "writes resumed " + awaitReplacement(site) + " s after the node was deleted";
        }
    }

    private static String deadNodeTwoOfFive(Site site) {
        begin(site, movable(site).withFiveVoters(), 5, 2, "");
        try (Undo power = powerFailure(site)) {
            site.refusedEvictions(Duration.ofSeconds(15), "etcd-0", "etcd-1", "etcd-2");
            run("kubectl taint node second %s", OUT_OF_SERVICE);
            return "both were replaced " + awaitReplacement(site) + " s after the out-of-service taint; "
                    + site.written();
        }
    }

    /** The node holds agents, and a member that the majority needs because a rollout has broken another. */
    private static String agentDrain(Site site) {
        String tolerates = " --set 'tolerations[0].key=second,tolerations[0].operator=Exists'";
        begin(site, movable(site).alwaysReady(), 3, 2, Site.FLEET + tolerates);
        List<String> agents = podsOn(site, site.agents, "second");
        require(!agents.isEmpty(), "no agent is on the second node");
        Map<String, String> before = site.startBadRollout();
        try (Undo retries = site.retrying();
                Undo uncordon = () -> run("kubectl uncordon second")) {
            await("the agents have moved", () -> {
                // Failed calls end a drain, so it is repeated.
                run("%s || true", DRAIN);
                return podsOn(site, site.agents, "second").isEmpty()
                        && site.node.isRolledOut(site.agents, "quorumwatch");
            });
            site.refusedEvictions(Duration.ofSeconds(10), "etcd-0", "etcd-1");
        }
        require(site.kept(before) == 2, "the rollout or the eviction was released");
        return "the drain moved " + agents.size()
                + " of three agents; the rollout and a member's eviction stayed refused; " + site.written();
    }
}
