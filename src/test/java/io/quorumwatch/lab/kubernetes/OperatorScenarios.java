package io.quorumwatch.lab.kubernetes;

import static io.quorumwatch.lab.kubernetes.Node.PATIENCE;
import static io.quorumwatch.lab.kubernetes.PatroniScenarios.primary;
import static io.quorumwatch.lab.kubernetes.Scenario.require;
import static io.quorumwatch.lab.kubernetes.Site.await;

import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * A scripted caller that treats Patroni as Zalando's Postgres Operator does. It deletes each pod once, with kubectl, which has the same client
 * library. It fails at a refusal, and continues as soon as a new pod has a role.
 */
final class OperatorScenarios {

    static final List<Scenario> ALL = List.of(
            new Scenario("operator-upgrade", site -> upgrade(site, 3)),
            new Scenario("operator-switchover", OperatorScenarios::switchoverDuringEvictions),
            new Scenario("operator-deletion", OperatorScenarios::deletion),
            new Scenario("operator-upgrade-of-two", site -> upgrade(site, 2)));

    private OperatorScenarios() {}

    private static void begin(Site site, int size) {
        String manifest = PatroniScenarios.PATRONI
                .with("  replicas: 3\n", "  replicas: " + size + "\n")
                .manifest();
        PatroniScenarios.beginPatroni(site, new Members("patroni", "orders", "operated", "orders", manifest));
    }

    private static String upgrade(Site site, int size) {
        begin(site, size);
        Map<String, String> before = site.pods();
        String primary = primary(site);
        long began = Time.now();
        replicas(site, primary).forEach(replica -> recreate(site, replica));
        switchOver(site, primary, replicas(site, primary).get(0));
        recreate(site, primary);
        require(site.kept(before) == 0, "a pod was not replaced");
        String replaced = size + " pods replaced in " + (Time.now() - began) / 1000 + " s; ";
        // Without a third pod, no member serves reads during a switchover to a replica that has only just started.
        return replaced + (size > 2 ? site.quiet() : site.unnotified());
    }

    /** A drain keeps evicting the primary, which a budget holds, while the operator moves the successor and switches over. */
    private static String switchoverDuringEvictions(Site site) {
        begin(site, 3);
        String primary = primary(site);
        String successor = replicas(site, primary).get(0);
        site.kubectl("create pdb primary --min-available 1 --selector statefulset.kubernetes.io/pod-name=" + primary);
        long began = Time.now();
        try (Undo budget = () -> site.kubectl("delete pdb primary");
                Undo drain = Time.repeat(
                        Duration.ofSeconds(5),
                        () -> require(site.evict(primary).status() != 201, "the budget did not hold"))) {
            require(site.evict(primary).status() != 201, "the budget did not hold");
            recreate(site, successor);
            switchOver(site, primary, successor);
        }
        await("the former primary is evicted", () -> site.evict(primary).status() == 201);
        long seconds = (Time.now() - began) / 1000;
        site.awaitRollout();
        return "the former primary went after " + seconds + " s; " + site.quiet();
    }

    private static String deletion(Site site) {
        begin(site, 3);
        site.discard();
        long began = Time.now();
        site.kubectl("delete statefulset orders --cascade=orphan");
        String asOperator = " --as=system:serviceaccount:default:postgres-operator --as-group=system:masters";
        site.pods().keySet().stream().sorted().forEach(pod -> site.kubectl("delete pod " + pod + asOperator));
        require(site.pods().isEmpty(), "pods remain: " + site.pods());
        return "all pods were gone after " + (Time.now() - began) / 1000 + " s";
    }

    private static List<String> replicas(Site site, String primary) {
        return site.pods().keySet().stream()
                .filter(pod -> !pod.equals(primary))
                .sorted()
                .toList();
    }

    private static void recreate(Site site, String pod) {
        site.kubectl("delete pod " + pod);
        await(
                pod + " is a replica",
                () -> !site.address(pod).isEmpty() && patroni(site, "GET", pod, "/replica", "") == 200);
    }

    private static void switchOver(Site site, String primary, String successor) {
        String request = "{\"leader\": \"" + primary + "\", \"candidate\": \"" + successor + "\"}";
        await("the switchover succeeds", () -> patroni(site, "POST", primary, "/switchover", request) == 200);
    }

    private static int patroni(Site site, String method, String pod, String path, String body) {
        return site.node
                .send(method, "http://" + site.address(pod) + ":8008" + path, body, PATIENCE)
                .join()
                .status();
    }
}
