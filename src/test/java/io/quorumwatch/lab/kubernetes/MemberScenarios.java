package io.quorumwatch.lab.kubernetes;

import static io.quorumwatch.lab.kubernetes.Node.STATE;
import static io.quorumwatch.lab.kubernetes.Scenario.require;
import static io.quorumwatch.lab.kubernetes.Site.await;
import static io.quorumwatch.lab.testbed.Commands.run;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Routine work and faults on the members, under a single agent. */
final class MemberScenarios {

    static final List<Scenario> ALL = List.of(
            new Scenario("rollout", MemberScenarios::rollout),
            new Scenario("two-evictions", MemberScenarios::twoEvictions),
            new Scenario("disruption-budget", MemberScenarios::disruptionBudget),
            new Scenario("cut-off", MemberScenarios::cutOff),
            new Scenario("out-of-memory", MemberScenarios::outOfMemory),
            new Scenario("member-removed", MemberScenarios::memberRemoved));

    private MemberScenarios() {}

    private static String rollout(Site site) {
        site.begin(site.etcd(), "");
        long seconds = site.restart();
        // A notification could still follow when the last silence ends.
        await("the silence has ended", () -> site.cluster().path("maintenance").isEmpty());
        return "three pods replaced in " + seconds + " s; " + site.undisturbed();
    }

    private static String twoEvictions(Site site) {
        site.begin(site.etcd(), "");
        return site.admitsOne("etcd-0", "etcd-1") + "; " + site.undisturbed();
    }

    private static String disruptionBudget(Site site) {
        site.begin(site.etcd(), "");
        site.kubectl("create pdb none --selector app=etcd --min-available 3");
        try (Undo budget = () -> site.kubectl("delete pdb none")) {
            site.kubectl("wait pdb/none --for jsonpath={.status.expectedPods}=3 --timeout 50s");
            await(
                    "the guard names the budget",
                    () -> site.evict("etcd-0").body().toString().contains("(disruption-budget)"));
            require(!site.advice("etcd-1").has("reservation"), "reserved: " + site.advice("etcd-1"));
            return "the eviction was refused without a reservation";
        }
    }

    private static String cutOff(Site site) {
        site.begin(site.etcd(), "");
        Map<String, String> before = site.pods();
        int evictions;
        try (Undo repair = site.node.cutOff(site.address("etcd-0"));
                Undo retries = site.retrying()) {
            site.kubectl("rollout restart statefulset/etcd");
            evictions = site.refusedEvictions(Duration.ofSeconds(45), "etcd-1", "etcd-2");
            require(site.pods().equals(before), "a pod was deleted");
            String hint = "kubectl delete pod -n " + site.namespace() + " etcd-0";
            await(
                    "a refusal names the broken pod",
                    () -> site.evict("etcd-1").body().toString().contains(hint));
            // Its replacement has another address, which is not cut off.
            Time.require(
                    "the named pod may go",
                    Duration.ofSeconds(30),
                    () -> site.node.delete(site.namespace(), "etcd-0").status() == 200);
            site.awaitRollout();
        }
        return evictions + " evictions and the rollout refused; it finished after the named pod was deleted; "
                + site.written();
    }

    /** Clients read more from one member than fits into its limit. The run is recorded, for CI to replay. */
    private static String outOfMemory(Site site) {
        site.begin(site.etcd(), "");
        site.discard();
        String member = "https://" + site.address("etcd-1") + ":2379/v3/kv/";
        String value = Base64.getEncoder().encodeToString(new byte[500_000]);
        for (int i = 0; i < 20; i++) {
            String key = Base64.getEncoder().encodeToString(new byte[] {'z', (byte) i});
            site.node
                    .download(member + "put", "{\"key\": \"" + key + "\", \"value\": \"" + value + "\"}")
                    .join();
        }
        // On a busy node, the recorder's first discovery can time out.
        run(
                "cp %2$s/record.yaml %1$s; (for attempt in 1 2 3; do %3$s/bin/java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar target/quorumwatch.jar record --config %1$s/record.yaml --to %1$s/recording --for 70s && touch %1$s/recorded && break; done) >%1$s/log/record.log 2>&1 &",
                STATE, Members.FILES, System.getProperty("java.home"));
        Time.sleep(Duration.ofSeconds(20));
        Supplier<JsonNode> named = () -> site.observer.notifications.stream()
                .map(incident -> incident.at("/causes/0"))
                .filter(cause -> cause.path("cause").asText().equals("pod-oom-killed"))
                .findFirst()
                .orElse(null);
        Time.require("a notification names the OOM kill", Duration.ofMinutes(3), () -> {
            IntStream.range(0, 20)
                    .mapToObj(i -> site.node.download(
                            member + "range", "{\"key\": \"eg==\", \"range_end\": \"ew==\", \"serializable\": true}"))
                    .toList()
                    .forEach(CompletableFuture::join);
            return named.get() != null;
        });
        require(named.get().path("subjects").toString().equals("[\"etcd-1\"]"), "the cause is " + named.get());
        await("the recording has ended", () -> Files.exists(Path.of(STATE, "recorded")));
        return "first cause pod-oom-killed: " + named.get().at("/for/0").asText();
    }

    private static String memberRemoved(Site site) {
        site.begin(site.etcd(), "");
        site.discard();
        ScalingScenarios.removeMember(site, "etcd-2");
        long began = Time.now();
        site.kubectl("scale statefulset/etcd --replicas 2");
        Time.require(
                "the agent watches two members",
                Duration.ofMinutes(2),
                () -> site.cluster().at("/members/total").asInt() == 2);
        return "the pod of a removed member was deleted and dropped after " + (Time.now() - began) / 1000 + " s; "
                + site.written();
    }
}
