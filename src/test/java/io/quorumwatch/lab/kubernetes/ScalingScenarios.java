package io.quorumwatch.lab.kubernetes;

import static io.quorumwatch.lab.kubernetes.Node.PATIENCE;
import static io.quorumwatch.lab.kubernetes.Scenario.require;
import static io.quorumwatch.lab.kubernetes.Site.await;

import io.quorumwatch.lab.testbed.Time;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** StatefulSets that shrink, stop or are deleted. */
final class ScalingScenarios {

    static final List<Scenario> ALL = List.of(
            new Scenario("zero-and-back", ScalingScenarios::zeroAndBack),
            new Scenario("reinstall", ScalingScenarios::reinstall),
            new Scenario("five-to-three", ScalingScenarios::fiveToThree),
            new Scenario("statefulset-per-member", ScalingScenarios::statefulSetPerMember));

    private ScalingScenarios() {}

    static void removeMember(Site site, String name) {
        String url = "https://" + site.address("etcd-0") + ":2379/v3/cluster/member/";
        String id = site.node
                .send("POST", url + "list", "{}", PATIENCE)
                .join()
                .body()
                .path("members")
                .valueStream()
                .filter(member -> member.path("name").asText().equals(name))
                .findFirst()
                .orElseThrow()
                .path("ID")
                .toString();
        await(
                name + " is removed",
                () -> site.node
                                .send("POST", url + "remove", "{\"ID\": " + id + "}", PATIENCE)
                                .join()
                                .status()
                        == 200);
    }

    private static String zeroAndBack(Site site) {
        site.begin(site.etcd(), "");
        site.kubectl("scale statefulset/etcd --replicas 0");
        String paged = site.pagedOnce("statefulset-scaled-to-zero");
        site.kubectl("scale statefulset/etcd --replicas 3");
        site.awaitNotification("\"resolution\":\"recovered\"");
        require(
                site.messages()
                        .equals(List.of("page statefulset-scaled-to-zero", "resolved statefulset-scaled-to-zero")),
                "notified: " + site.messages());
        return paged + ", and its resolution";
    }

    private static String reinstall(Site site) {
        site.begin(site.etcd(), "");
        site.discard();
        // The warning ends when the new cluster has as many entries as the old one.
        String url = "https://" + site.address("etcd-0") + ":2379/v3/kv/put";
        for (int i = 0; i < 400; i++) {
            site.node.download(url, "{\"key\": \"aw==\"}").join();
        }
        site.kubectl("delete statefulset,pvc --all --wait=false");
        String paged = site.pagedOnce("statefulset-deleted");
        site.apply(site.etcd()
                .with("- --client-cert-auth", "- --client-cert-auth\n            - --initial-cluster-token=second"));
        site.awaitNotification("history-lost");
        Time.sleep(Duration.ofSeconds(20));
        // The update is still a page if it comes while the outage's conditions are clearing.
        require(
                String.join(", ", site.messages()).matches("page statefulset-deleted, (page|warning) history-lost"),
                "notified: " + site.messages());
        String response = site.dryRun("etcd-0");
        require(
                response.matches("(?s).*(\\(server dry run\\)|\\d\\d:\\d\\dZ).*"),
                "the refusal has no end: " + response);
        return paged + ", then one warning; " + response;
    }

    /** The operator takes a while between the two steps, in which the removed member's container keeps exiting. */
    private static String fiveToThree(Site site) {
        site.begin(site.etcd().withFiveVoters().with("replicas: 3", "replicas: 5"), "");
        site.discard();
        for (int last = 4; last >= 3; last--) {
            removeMember(site, "etcd-" + last);
            Time.sleep(Duration.ofSeconds(last == 4 ? 30 : 0));
            site.kubectl("scale statefulset/etcd --replicas " + last);
            site.awaitRollout();
        }
        Time.require(
                "the next pod may go",
                Duration.ofSeconds(45),
                () -> site.dryRun("etcd-0").contains("(server dry run)"));
        return site.undisturbed();
    }

    private static String statefulSetPerMember(Site site) {
        Members one = site.etcd().with("replicas: 3", "replicas: 1");
        for (int i = 0; i < 3; i++) {
            one = one.with("etcd-%1$d=http://etcd-%1$d.".formatted(i), "etcd-%1$d-0=http://etcd-%1$d-0.".formatted(i));
        }
        List<String> sets = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            sets.add(one.with("{name: etcd}", "{name: etcd-" + i + "}")
                    .with("abels: {app: etcd}", "abels: {app: etcd, set: s" + i + "}")
                    .manifest());
        }
        site.create(new Members(one.example(), one.cluster(), one.namespace(), one.name(), String.join("---\n", sets)));
        site.discard();
        site.awaitWrite();
        site.install("");
        site.settle();
        site.kubectl("delete statefulset etcd-1 etcd-2 --wait=false");
        await("one pod has gone", () -> site.pods().size() < 3);
        Time.sleep(Duration.ofSeconds(20));
        require(site.pods().size() == 2, "the pods are " + site.pods().keySet());
        String written = site.written();
        site.kubectl("delete statefulset etcd-0 --wait=false");
        await("all pods have gone", () -> site.pods().isEmpty());
        return "deleting two of three StatefulSets removed one pod, and deleting the third removed all; " + written;
    }
}
