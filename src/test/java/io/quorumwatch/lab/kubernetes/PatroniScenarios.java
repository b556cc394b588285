package io.quorumwatch.lab.kubernetes;

import static io.quorumwatch.lab.kubernetes.Node.PATIENCE;
import static io.quorumwatch.lab.kubernetes.Scenario.require;
import static io.quorumwatch.lab.kubernetes.Site.await;
import static io.quorumwatch.lab.testbed.Commands.output;

import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import io.quorumwatch.testing.CanIgnoreReturnValue;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;

/** The chart's example for Patroni, whose pods have no DNS names. */
final class PatroniScenarios {

    static final List<Scenario> ALL = List.of(
            new Scenario("patroni-rollout", PatroniScenarios::patroniRollout),
            new Scenario("patroni-three-rollouts", PatroniScenarios::threeRollouts),
            new Scenario("patroni-primary-budget", PatroniScenarios::primaryBudget),
            new Scenario("patroni-scale-down", PatroniScenarios::scaleDown),
            new Scenario("patroni-pending-replica", PatroniScenarios::pendingReplica),
            new Scenario("patroni-quota", PatroniScenarios::quota),
            new Scenario("patroni-dcs-full", PatroniScenarios::patroniDcsFull));

    static final Members PATRONI = new Members("patroni", "orders", "databases", "orders", Members.read("patroni"));

    private static final String WITH_DCS =
            "--set 'guard.clusters={orders},config.clusters[0].parameters.dcs=dcs' --set-json"
                    + " 'config.clusters[1]={\"name\": \"dcs\", \"profile\": \"etcd\", \"poll-every\": \"3s\", \"discover\": {\"kubernetes\":"
                    + " {\"namespace\": \"%s\", \"selector\": \"app=dcs\", \"port\": 2379}}}'";

    private PatroniScenarios() {}

    private static void beginPatroni(Site site) {
        beginPatroni(site, PATRONI);
    }

    static void beginPatroni(Site site, Members members) {
        site.create(members);
        site.observer.writeTo(
                site.namespace(),
                address -> site.node
                        .send("GET", "http://" + address + ":8008/primary", "", Observer.TIMEOUT)
                        .thenApply(response -> response.status() == 200));
        site.awaitWrite();
        site.begin(members, WITH_DCS.formatted(members.namespace()));
    }

    /** Runs a statement on the primary. */
    @CanIgnoreReturnValue
    private static String sql(Site site, String statement) {
        String hosts = site.pods().keySet().stream().map(site::address).collect(Collectors.joining(","));
        return output(
                        "psql 'host=%s user=postgres password=lab target_session_attrs=read-write connect_timeout=5' -qAtc '%s'",
                        hosts, statement)
                .strip();
    }

    private static String patroniRollout(Site site) {
        beginPatroni(site);
        sql(site, "create table lab as select 1 as id");
        long seconds = site.restart();
        String quiet = site.quiet();
        require(
                sql(site, "insert into lab values (2); select count(*) from lab")
                        .equals("2"),
                "a row was lost");
        double pause = site.observer.pauseSeconds();
        require(pause <= SystemScenarios.MAX_HANDOVER_SECONDS, "there was no primary for " + pause + " s");
        return "three pods replaced in " + seconds + " s; " + quiet + "; no primary for " + pause + " s";
    }

    private static String patroniDcsFull(Site site) {
        beginPatroni(site);
        site.discard();
        String primary = primary(site);
        await(
                "the primary may go",
                () -> site.kubectl("delete pod " + primary + " --dry-run=server || true")
                        .contains("(server dry run)"));
        String put =
                "{\"key\": \"eg==\", \"value\": \"" + Base64.getEncoder().encodeToString(new byte[1_000_000]) + "\"}";
        String url = "http://" + site.address("dcs-0") + ":2379/v3/kv/put";
        await(
                "the DCS is out of space",
                () -> site.node
                        .send("POST", url, put, PATIENCE)
                        .join()
                        .body()
                        .toString()
                        .contains("space exceeded"));
        long began = Time.now();
        Time.require(
                "the advice names the DCS",
                Duration.ofMinutes(1),
                () -> site.advice(primary).toString().contains("quorumwatch explain dcs"));
        long seconds = (Time.now() - began) / 1000;
        int evictions = site.refusedEvictions(Duration.ofSeconds(15), primary);
        await(
                "a refusal names the DCS",
                () -> site.evict(primary).body().toString().contains("quorumwatch explain dcs"));
        sql(site, "create table still_primary ()");
        return "the primary was approved before, and refused " + seconds + " s after the alarm, " + evictions
                + " times, while it still took writes";
    }

    static String primary(Site site) {
        return site.pods().keySet().stream()
                .filter(pod -> site.node
                                .send("GET", "http://" + site.address(pod) + ":8008/primary", "", PATIENCE)
                                .join()
                                .status()
                        == 200)
                .findFirst()
                .orElseThrow();
    }

    private static String replica(Site site) {
        return primary(site).equals("orders-0") ? "orders-1" : "orders-0";
    }

    private static String threeRollouts(Site site) {
        beginPatroni(site);
        List<Long> seconds = List.of(site.restart(), site.restart(), site.restart());
        await("the silence has ended", () -> site.cluster().path("maintenance").isEmpty());
        return "three rollouts took " + seconds + " s; " + site.quiet() + "; "
                + site.written(SystemScenarios.MAX_HANDOVER_SECONDS);
    }

    /** Zalando's operator protects the primary with a budget, against which a drain retries. */
    private static String primaryBudget(Site site) {
        beginPatroni(site);
        String primary = primary(site);
        String replica = replica(site);
        site.kubectl("create pdb primary --min-available 1 --selector statefulset.kubernetes.io/pod-name=" + primary);
        try (Undo budget = () -> site.kubectl("delete pdb primary");
                Undo drain = Time.repeat(
                        Duration.ofSeconds(5),
                        () -> require(site.evict(primary).status() != 201, "the budget did not hold"))) {
            await(
                    "the guard names the budget",
                    () -> site.evict(primary).body().toString().contains("(disruption-budget)"));
            require(site.cluster().path("maintenance").isEmpty(), "silenced: " + site.cluster());
            long began = Time.now();
            Time.require(
                    "a replica may go",
                    Duration.ofMinutes(1),
                    () -> site.evict(replica).status() == 201);
            long seconds = (Time.now() - began) / 1000;
            return "the primary was not silenced, and a replica went after " + seconds + " s; " + site.quiet();
        }
    }

    private static String scaleDown(Site site) {
        beginPatroni(site);
        site.discard();
        site.kubectl("scale statefulset/orders --replicas 2");
        site.awaitRollout();
        String quiet = site.quiet();
        site.kubectl("scale statefulset/orders --replicas 0");
        return "to two: " + quiet + "; to zero: " + site.pagedOnce("statefulset-scaled-to-zero");
    }

    /** Without a pod and a member list, only the StatefulSet shows that a member is missing. */
    private static String quota(Site site) {
        beginPatroni(site);
        site.discard();
        String replica = replica(site);
        site.kubectl("create quota full --hard pods=1");
        try (Undo cleanup = () -> site.kubectl("delete quota full")) {
            await("the replica is evicted", () -> site.evict(replica).status() == 201);
            long seconds = site.awaitNotification("member-stopped");
            require(site.cluster().at("/members/total").asInt() == 3, "a member was lost: " + site.cluster());
            return site.messages() + " after " + seconds + " s";
        }
    }

    private static String pendingReplica(Site site) {
        beginPatroni(site);
        site.discard();
        String replica = replica(site);
        site.apply(PATRONI.with(
                        "  replicas: 3\n", "  replicas: 3\n  updateStrategy: {type: OnDelete, rollingUpdate: null}\n")
                .withPodSettings("      nodeSelector: {disk: missing}\n"));
        await("the replica is evicted", () -> site.evict(replica).status() == 201);
        long seconds = site.awaitNotification("pod-pending");
        require(site.cluster().at("/members/total").asInt() == 3, "a member was lost: " + site.cluster());
        return "pod-pending was notified after " + seconds + " s: " + site.messages();
    }
}
