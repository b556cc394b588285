package io.quorumwatch.lab.kubernetes;

import static io.quorumwatch.lab.kubernetes.Scenario.require;
import static io.quorumwatch.lab.kubernetes.Site.await;

import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** Pods that stop slowly, have other containers, or return under new names. */
final class WorkloadScenarios {

    static final List<Scenario> ALL = List.of(
            new Scenario("terminating-peer", WorkloadScenarios::terminatingPeer),
            new Scenario("scale-down", WorkloadScenarios::scaleDown),
            new Scenario("first-container-fails", WorkloadScenarios::firstContainerFails),
            new Scenario("deployments", WorkloadScenarios::deployments));

    private WorkloadScenarios() {}

    /** They keep serving for longer than the reservation of a pod that is scaled away. */
    private static Members slowToStop(Site site) {
        return site.etcd()
                .withPodSettings("      terminationGracePeriodSeconds: 100\n")
                .with(
                        "          resources:",
                        "          lifecycle: {preStop: {sleep: {seconds: 75}}}\n          resources:");
    }

    private static String terminatingPeer(Site site) {
        site.begin(slowToStop(site), "");
        site.kubectl("annotate pod etcd-0 quorumwatch.io/allow-deletion=true");
        require(site.node.delete(site.namespace(), "etcd-0").status() == 200, "the override was refused");
        int evictions = site.refusedEvictions(Duration.ofSeconds(30), "etcd-1", "etcd-2");
        site.kubectl("delete pod etcd-0 --grace-period 1 --wait=false");
        site.awaitRollout();
        return evictions + " evictions refused while an overridden pod was terminating and serving; " + site.written();
    }

    private static String scaleDown(Site site) {
        site.begin(slowToStop(site), "");
        site.discard();
        site.kubectl("scale statefulset/etcd --replicas 1");
        try (Undo retries = site.retrying()) {
            await(
                    "the first pod has stopped",
                    () -> site.node.pods(site.namespace()).size() < 3);
            Time.sleep(Duration.ofSeconds(15));
        }
        require(site.pods().size() == 2, "the pods are " + site.pods().keySet());
        return "scaling three voters to one stopped at two, although a pod takes 75 s to stop; " + site.written();
    }

    /** No container declares the port, so the agent takes the first for the member's. */
    private static String firstContainerFails(Site site) {
        site.create(
                site.etcd().withFirstContainer("{name: backup, image: localhost/servers:lab, command: [\"false\"]}"));
        site.discard();
        site.awaitWrite();
        site.install("");
        await(
                "every member may be restarted",
                () -> IntStream.range(0, 3)
                        .allMatch(index ->
                                site.advice("etcd-" + index).path("safe").asBoolean()));
        site.observer.reset();
        String statuses = site.admitsOne("etcd-0", "etcd-1", "etcd-2");
        Time.sleep(Duration.ofSeconds(10));
        return statuses + "; " + site.written();
    }

    private static String deployments(Site site) {
        site.create(Members.etcdDeployments(site.namespace()));
        site.awaitWrite();
        site.install("");
        site.settle();
        long began = Time.now();
        for (String pod : site.pods().keySet()) {
            Time.require(
                    pod + " is evicted",
                    Duration.ofMinutes(4),
                    () -> site.evict(pod).status() == 201);
        }
        long seconds = (Time.now() - began) / 1000;
        return "three pods that return under new names were evicted in " + seconds + " s; " + site.undisturbed();
    }
}
