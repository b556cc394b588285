package io.quorumwatch.lab.kubernetes;

import static io.quorumwatch.lab.kubernetes.Members.FILES;
import static io.quorumwatch.lab.kubernetes.Node.PATIENCE;
import static io.quorumwatch.lab.kubernetes.Node.STATE;
import static io.quorumwatch.lab.kubernetes.Scenario.require;
import static io.quorumwatch.lab.testbed.Commands.output;
import static io.quorumwatch.lab.testbed.Commands.run;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import io.quorumwatch.testing.CanIgnoreReturnValue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** One watched cluster and one release of the chart, in namespaces of their own. A scenario reuses what the last one left, if it fits. */
final class Site implements AutoCloseable {

    /** The options that the manual recommends. */
    static final String FLEET = "--set guard.failurePolicy=Fail,fleet.enabled=true";

    /** Replacing a leader takes an election, on a busy node. Scenarios also check which pods were removed. */
    private static final double MAX_PAUSE_SECONDS = 15;

    /** Each poll costs the API server or the agent CPU time that the other sites need. */
    private static final Duration POLL = Duration.ofSeconds(2);

    private static final String PUT = "{\"key\": \"aw==\", \"value\": \"dg==\"}";

    final Node node;
    final Observer observer;
    final String agents;

    private final String name;
    private final Set<String> namespaces = new HashSet<>();
    private Members members;
    private boolean created;
    private boolean installed;
    private String options = "";

    Site(Node node, String name) {
        this.node = node;
        this.name = name;
        agents = name + "-monitoring";
        members = etcd();
        observer = new Observer(node, agents);
    }

    Members etcd() {
        return Members.etcd(name);
    }

    String namespace() {
        return members.namespace();
    }

    /** Starts a measurement on a settled cluster. */
    void begin(Members wanted, String helmOptions) {
        create(wanted);
        awaitRollout();
        install(helmOptions);
        settle();
    }

    /** Replaces the members and removes the agent, unless these members exist already. */
    void create(Members wanted) {
        if (created && wanted.equals(members)) {
            return;
        }
        clear();
        members = wanted;
        if (namespaces.add(namespace())) {
            run("sh %s/secrets.sh %s %s %s", FILES, STATE, namespace(), agents);
        }
        apply(wanted);
        observer.writeTo(
                namespace(),
                address -> node.send("POST", "https://" + address + ":2379/v3/kv/put", PUT, Observer.TIMEOUT)
                        .thenApply(response -> response.status() == 200));
        created = true;
    }

    /** Starts the rollout of a revision. */
    void apply(Members revision) {
        run(
                "kubectl apply --validate=false -n %s --filename - <<'MANIFEST'\n%s\nMANIFEST",
                namespace(), revision.manifest());
        members = revision;
    }

    /** Makes the next scenario start with new members and a new agent. */
    void discard() {
        created = false;
    }

    void install(String helmOptions) {
        if (!installed || !options.equals(helmOptions)) {
            uninstall();
            upgrade(helmOptions);
        }
        await("the agents are ready", () -> node.isRolledOut(agents, "quorumwatch"));
    }

    void upgrade(String helmOptions) {
        installed = true;
        options = helmOptions;
        run(
                "helm upgrade --install --disable-openapi-validation quorumwatch conf/helm/quorumwatch -n %s -f conf/helm/quorumwatch/examples/%s.yaml -f %s/values.yaml"
                        + " --set 'config.notify.webhooks={%s},config.clusters[0].discover.kubernetes.namespace=%s'"
                        + " --set 'config.clusters[0].poll-every=3s' %s",
                agents, members.example(), FILES, observer.webhook(), namespace(), helmOptions);
    }

    void uninstall() {
        if (installed) {
            installed = false;
            run("helm uninstall quorumwatch -n %s --ignore-not-found", agents);
            wipe(agents);
        }
    }

    private void clear() {
        uninstall();
        if (!namespaces.isEmpty()) {
            wipe(namespace());
        }
    }

    private void wipe(String namespace) {
        run("kubectl delete statefulset,deployment,pod,pvc -n %s --all --grace-period 1 --wait=false", namespace);
        await(
                namespace + " is empty",
                () -> node.pods(namespace).isEmpty()
                        && node.get("/api/v1/namespaces/" + namespace + "/persistentvolumeclaims")
                                .path("items")
                                .isEmpty());
    }

    /** Waits until any member may be restarted, and starts a measurement. */
    void settle() {
        await(
                "the cluster has settled",
                () -> cluster().path("incident").isNull()
                        && pods().keySet().stream()
                                .allMatch(pod ->
                                        advice(pod).path("reason").asText().equals("tolerated")));
        // The resolution of an earlier incident may still be on its way.
        Time.sleep(Duration.ofSeconds(5));
        observer.reset();
    }

    static void await(String what, BooleanSupplier condition) {
        for (long deadline = Time.now() + PATIENCE.toMillis(); !condition.getAsBoolean(); Time.sleep(POLL)) {
            require(Time.now() < deadline, "timed out waiting until " + what);
        }
    }

    /** Keeps the StatefulSet's controller retrying. It would otherwise wait ever longer after each refusal. */
    Undo retrying() {
        return Time.repeat(POLL.multipliedBy(2), () -> node.nudge(namespace(), members.name()));
    }

    void awaitRollout() {
        try (Undo retries = retrying()) {
            await(members.name() + " is rolled out", () -> node.isRolledOut(namespace(), members.name()));
        }
    }

    /** Replaces every pod, and returns how many seconds that took. */
    long restart() {
        Map<String, String> before = pods();
        long began = Time.now();
        kubectl("rollout restart statefulset/" + members.name());
        awaitRollout();
        require(kept(before) == 0, "a pod was not replaced");
        return (Time.now() - began) / 1000;
    }

    /** Rolls out a revision that never joins, until it has replaced the first pod. Returns the pods from before. */
    Map<String, String> startBadRollout() {
        Map<String, String> before = pods();
        apply(members.neverJoining());
        try (Undo retries = retrying()) {
            await(
                    "the first pod has the bad revision",
                    () -> kept(before) < 3
                            && node.pods(namespace()).values().stream()
                                    .anyMatch(pod -> pod.path("spec").has("hostAliases")
                                            && pod.at("/status/containerStatuses/0/ready")
                                                    .asBoolean()));
        }
        return before;
    }

    /** Returns how many seconds pass until a write succeeds. */
    @CanIgnoreReturnValue
    long awaitWrite() {
        long began = Time.now();
        await("a write succeeds", () -> observer.wroteSince(began));
        return (Time.now() - began) / 1000;
    }

    @CanIgnoreReturnValue
    String kubectl(String arguments) {
        return output("kubectl -n %s %s", namespace(), arguments);
    }

    /** The UIDs of the members' pods that are not terminating, by name. */
    Map<String, String> pods() {
        Map<String, String> pods = node.livePods(namespace());
        pods.keySet().removeIf(pod -> !pod.startsWith(members.name() + "-"));
        return pods;
    }

    long kept(Map<String, String> before) {
        return pods().values().stream().filter(before::containsValue).count();
    }

    String address(String pod) {
        return node.address(namespace(), pod);
    }

    Node.Response evict(String pod) {
        return node.evict(namespace(), pod).join();
    }

    /** The statuses of simultaneous evictions, in ascending order. */
    List<Integer> evictAtOnce(String... pods) {
        List<CompletableFuture<Node.Response>> requests =
                List.of(pods).stream().map(pod -> node.evict(namespace(), pod)).toList();
        return requests.stream().map(each -> each.join().status()).sorted().toList();
    }

    /** Evicts these pods at once until any is admitted, because a busy node can delay a scrape. Exactly one must be. */
    String admitsOne(String... pods) {
        List<Integer> statuses = new ArrayList<>();
        await("an eviction is admitted", () -> {
            statuses.clear();
            statuses.addAll(evictAtOnce(pods));
            return statuses.get(0) != 429;
        });
        require(statuses.get(0) == 201 && statuses.get(1) == 429, "the statuses are " + statuses);
        return "statuses " + statuses;
    }

    /** Tries to evict these pods in turn for this long, and returns how often. */
    @CanIgnoreReturnValue
    int refusedEvictions(Duration period, String... pods) {
        long end = Time.now() + period.toMillis();
        return refusedEvictions(() -> Time.now() >= end, pods);
    }

    int refusedEvictions(BooleanSupplier done, String... pods) {
        long deadline = Time.now() + PATIENCE.toMillis();
        int count = 0;
        while (!done.getAsBoolean()) {
            require(Time.now() < deadline, "timed out after " + count + " refusals");
            Node.Response response = evict(pods[count++ % pods.length]);
            // The API server itself refuses a call that no agent answers, if the policy says so.
            boolean unanswered = response.status() == 500 && options.contains("failurePolicy=Fail");
            require(response.status() == 429 || unanswered, "eviction " + count + " got " + response);
            Time.sleep(POLL);
        }
        return count;
    }

    JsonNode cluster() {
        return observer.agent("/api/v1/clusters")
                .body()
                .path("clusters")
                .valueStream()
                .filter(each -> each.path("name").asText().equals(members.cluster()))
                .findFirst()
                .orElse(Node.parse("{}"));
    }

    JsonNode advice(String pod) {
        return observer.agent("/api/v1/clusters/" + members.cluster() + "/safe-to-restart?member=" + pod)
                .body();
    }

    boolean notified(String text) {
        return observer.notifications.stream().anyMatch(each -> each.toString().contains(text));
    }

    /** Returns how many seconds pass until a notification contains the text. */
    @CanIgnoreReturnValue
    long awaitNotification(String text) {
        long began = Time.now();
        Time.require("a notification has " + text, Duration.ofMinutes(3), () -> notified(text));
        return (Time.now() - began) / 1000;
    }

    /** The severity or resolution and the first cause of each notification. */
    List<String> messages() {
        return observer.notifications.stream()
                .map(each -> (each.hasNonNull("resolution")
                                ? "resolved"
                                : each.path("severity").asText()) + " "
                        + each.at("/causes/0/cause").asText())
                .toList();
    }

    String pagedOnce(String cause) {
        long seconds = awaitNotification(cause);
        Time.sleep(Duration.ofSeconds(35));
        require(messages().equals(List.of("page " + cause)), "notified: " + messages());
        return "one page after " + seconds + " s";
    }

    /** What kubectl prints for a deletion that is only tried. */
    String dryRun(String pod) {
        return kubectl("delete pod " + pod + " --dry-run=server 2>&1 || true").strip();
    }

    String quiet() {
        String result = unnotified();
        require(observer.unhealthy.get() == 0, "/health was 503 " + observer.unhealthy + " times");
        return result + ", no 503";
    }

    String unnotified() {
        await(
                "the reservation has ended",
                () -> pods().keySet().stream()
                        .allMatch(pod -> advice(pod).path("safe").asBoolean()));
        await("every member is back", () -> cluster().path("incident").isNull());
        Time.sleep(Duration.ofSeconds(10));
        require(observer.notifications.isEmpty(), "notified: " + observer.notifications);
        return "no notification";
    }

    String undisturbed() {
        return quiet() + "; " + written();
    }

    String written() {
        return written(MAX_PAUSE_SECONDS);
    }

    String written(double maxSeconds) {
        double pause = observer.pauseSeconds();
        require(pause <= maxSeconds, "writes stopped for " + pause + " s, until " + observer.pauseEnd());
        return "longest pause of writes " + pause + " s";
    }

    void saveLogs(String scenario) {
        try {
            Files.write(
                    Path.of(STATE, "log", "scenario-" + scenario + ".jsonl"),
                    observer.notifications.stream().map(JsonNode::toString).toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        run(
                "exec >%s/log/scenario-%s.log 2>&1; kubectl get pods -n %s -o wide || true;"
                        + " kubectl logs -n %s -l app.kubernetes.io/name=quorumwatch --prefix --tail -1 || true",
                STATE, scenario, namespace(), agents);
    }

    @Override
    public void close() {
        observer.close();
        clear();
    }
}
