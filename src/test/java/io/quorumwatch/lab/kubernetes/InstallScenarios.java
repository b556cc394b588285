package io.quorumwatch.lab.kubernetes;

import static io.quorumwatch.lab.kubernetes.Node.STATE;
import static io.quorumwatch.lab.kubernetes.Scenario.require;
import static io.quorumwatch.lab.kubernetes.Site.await;
import static io.quorumwatch.lab.testbed.Commands.output;
import static io.quorumwatch.lab.testbed.Commands.run;

import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Installing and extending the release, and new pods that cannot rejoin. */
final class InstallScenarios {

    static final List<Scenario> ALL = List.of(
            new Scenario("add-cluster", InstallScenarios::addCluster),
            new Scenario("volume-replaced", InstallScenarios::volumeReplaced),
            new Scenario("removed-on-termination", InstallScenarios::removedOnTermination),
            Scenario.heavy("first-commands", InstallScenarios::firstCommands));

    private InstallScenarios() {}

    private static String addCluster(Site site) {
        site.create(site.etcd());
        site.awaitRollout();
        site.install(
                "--set 'guard.failurePolicy=Fail,config.clusters[0].name=other,config.clusters[0].discover.kubernetes.namespace=default'");
        site.observer.reset();
        site.upgrade("--set guard.failurePolicy=Fail");
        long began = Time.now();
        // The API server takes a moment to notice the webhook's change.
        Time.sleep(Duration.ofSeconds(2));
        Map<String, String> before = site.pods();
        // kubectl delete would wait for each pod's turn.
        String printed = before.keySet().stream()
                .map(pod -> site.evict(pod).body().toString())
                .collect(Collectors.joining("\n"));
        require(site.kept(before) >= 2, "the pods were not guarded: " + printed);
        await("a pod may go", () -> site.dryRun("etcd-0").contains("(server dry run)"));
        return printed.lines().filter(line -> line.contains("(not-loaded)")).count()
                + " evictions refused as not-loaded; one could go after " + (Time.now() - began) / 1000 + " s; "
                + site.written();
    }

    private static String volumeReplaced(Site site) {
        site.begin(site.etcd(), "");
        site.discard();
        site.kubectl("delete pvc data-etcd-2 --wait=false");
        await("etcd-2 is evicted", () -> site.evict("etcd-2").status() == 201);
        return replacementFails(site);
    }

    /** Some charts remove the member in a preStop hook. This one does not add it again. */
    private static String removedOnTermination(Site site) {
        site.begin(
                site.etcd()
                        .with(
                                "          resources:",
                                "          lifecycle: {preStop: {sleep: {seconds: 8}}}\n          resources:"),
                "");
        site.discard();
        await("etcd-2 is evicted", () -> site.evict("etcd-2").status() == 201);
        ScalingScenarios.removeMember(site, "etcd-2");
        return replacementFails(site);
    }

    private static String replacementFails(Site site) {
        long seconds = site.awaitNotification("etcd-2");
        require(seconds < 90, "notified only after " + seconds + " s");
        require(!site.messages().toString().contains("planned-work"), "notified: " + site.messages());
        AtomicReference<String> refusal = new AtomicReference<>();
        Time.require(
                "the refusal gives the cause",
                Duration.ofMinutes(1),
                () -> refusal.updateAndGet(last -> site.dryRun("etcd-0")).contains("CrashLoopBackOff"));
        require(
                refusal.get()
                                .startsWith(
                                        "Error from server (TooManyRequests): admission webhook \"delete-0.guard.quorumwatch.io\" denied the request: ")
                        && !refusal.get().contains("kubectl delete"),
                refusal.get());
        return site.messages() + " after " + seconds + " s; " + refusal.get();
    }

    /** Runs the manual's commands. Only the registry and the example's namespace are filled in. */
    private static String firstCommands(Site site) {
        site.create(site.etcd());
        site.uninstall();
        site.awaitRollout();
        site.discard();
        List<String> blocks = manualBlocks();
        String image = blocks.get(0).substring(blocks.get(0).lastIndexOf(' ')).strip();
        run("ctr --namespace k8s.io images tag --force localhost/quorumwatch:lab %s", image);
        run(
                "mkdir -p %1$s/manual; ln -sfn $PWD/conf %1$s/manual/conf; cd %1$s/manual; cp ../pki/ca.crt .; cp ../pki/%2$s/client.crt tls.crt; cp ../pki/%2$s/client.key tls.key;"
                        + " sed 's/namespace: storage/namespace: %2$s/' conf/helm/quorumwatch/examples/etcd-statefulset.yaml >etcd-statefulset.yaml",
                STATE, site.namespace());
        try (Undo cleanup = () -> run(
                "helm uninstall quorumwatch -n monitoring --ignore-not-found; kubectl delete namespace monitoring --wait=false")) {
            long began = Time.now();
            type(blocks.get(1), () -> {});
            require(site.node.pods("monitoring").size() == 1, "the recipe does not begin with one agent");
            type(blocks.get(2), () -> {});
            type(
                    blocks.get(3),
                    () -> require(
                            site.dryRun("etcd-0").contains("(server dry run)"), "the installation blocked a deletion"));
            long seconds = (Time.now() - began) / 1000;
            type(blocks.get(4), () -> {});
            await(
                    "all agents enforce",
                    () -> output("kubectl logs -n monitoring -l app.kubernetes.io/name=quorumwatch --tail -1")
                                    .lines()
                                    .filter(line -> line.contains("config_reloaded"))
                                    .count()
                            >= 3);
            String statuses = site.admitsOne("etcd-0", "etcd-1");
            run("kubectl scale -n monitoring statefulset/quorumwatch --replicas 0");
            await("the agents are gone", () -> site.node.pods("monitoring").isEmpty());
            String byController = "etcd-2 --as system:serviceaccount:kube-system:statefulset-controller";
            require(site.dryRun(byController).contains("failed calling webhook"), "a rollout passed without an agent");
            site.kubectl("annotate pod etcd-2 quorumwatch.io/allow-deletion=true");
            require(site.dryRun(byController).contains("(server dry run)"), "the override needs an agent");
            run("kubectl delete validatingwebhookconfiguration quorumwatch-monitoring");
            return "installed in " + seconds + " s without blocking; then enforced: " + statuses
                    + "; the override needed no agent";
        }
    }

    /** In the background, because Helm waits longer than a command of the lab may take. */
    private static void type(String commands, Runnable meanwhile) {
        run(
                "cd %s/manual; rm -f status; (if sh -ec '%s'; then echo passed; else echo failed; fi; touch status) >output 2>&1 &",
                STATE, commands);
        await("the commands have finished", () -> {
            meanwhile.run();
            return Files.exists(Path.of(STATE, "manual/status"));
        });
        String printed = output("cat %s/manual/output", STATE).strip();
        require(printed.endsWith("passed"), printed);
    }

    private static List<String> manualBlocks() {
        return Pattern.compile("(?s)```sh\n(.*?)```")
                .matcher(output("cat src/docs/guide/kubernetes.md"))
                .results()
                .map(block -> block.group(1).replace("REGISTRY", "localhost"))
                .toList();
    }
}
