package io.quorumwatch.testing.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.testing.MockReceiver;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.AlertmanagerServer;
import io.quorumwatch.testing.process.EtcdCluster;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.TcpProxy;
import io.quorumwatch.testing.process.WorkDirectory;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** A real etcd cluster named kv, watched by an {@link AgentFleet} that notifies a real Alertmanager and a recording webhook. */
public final class MonitoredEtcd implements BeforeEachCallback, AfterEachCallback {

    public static final String TOKEN = "test-token";

    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private EtcdCluster etcd;
    private List<TcpProxy> routes;
    private MockReceiver receiver;
    private AlertmanagerServer alertmanager;
    private AgentFleet fleet;

    @Override
    public void beforeEach(ExtensionContext context) throws Exception {
        Vertx vertx = Vertx.vertx();
        resources.push(() -> Waiting.await(vertx.close()));
        receiver = new MockReceiver(vertx, new SystemClock(), new HttpServerOptions());
        alertmanager = own(AlertmanagerServer.start("""
        route: {receiver: pager, group_by: [watched], group_wait: 0s, group_interval: 1s}
        receivers: [{name: pager, webhook_configs: [{url: '%s', send_resolved: true}]}]
        """.formatted(receiver.url("/pager"))));
        etcd = own(EtcdCluster.start(3));
        routes = etcd.members().stream()
                .map(member -> own(new TcpProxy(member.clients().getPort())))
                .toList();
        Path token = own(WorkDirectory.create("token")).write("token", TOKEN);
        fleet = own(new AgentFleet(
                """
        http: {listen: '127.0.0.1:0', write-token-file: '%s'}
        notify: {alertmanagers: [{url: '%s', absence-grace: 0s}], webhooks: ['%s']}
        clusters:
          - name: kv
            profile: etcd
            enable-compression: true
            poll-every: 2s
            thresholds: %s
            members:
              - {name: etcd-1, metrics: '%s', logs: {push: {token-file: '%1$s'}}}
              - {name: etcd-2, metrics: '%s'}
              - {name: etcd-3, metrics: '%s'}
        """.formatted(
                                token,
                                alertmanager.address(),
                                receiver.url("/hook"),
                                EtcdCluster.SHORT_PERIODS,
                                routes.get(0).address(),
                                routes.get(1).address(),
                                routes.get(2).address()),
                "-XX:TieredStopAtLevel=1"));
        fleet.startAll();
    }

    private <T extends AutoCloseable> T own(T resource) {
        resources.push(resource);
        return resource;
    }

    @Override
    public void afterEach(ExtensionContext context) throws Exception {
        if (fleet != null && context.getExecutionException().isPresent()) {
            System.out.println(fleet.logs());
            webhooks().forEach(System.out::println);
        }
        while (!resources.isEmpty()) {
            resources.pop().close();
        }
    }

    public AgentFleet fleet() {
        return fleet;
    }

    /** The agent that notifies for the cluster. All agents must be running. */
    public String notifier() {
        return fleet.agent("a")
                .found(
                        "the notifier",
                        view -> AgentFleet.status(view)
                                .at("/assignments/0/notifier")
                                .textValue());
    }

    public void loseQuorum() {
        etcd.kill(1);
        etcd.kill(2);
    }

    public void restoreQuorum() {
        etcd.restart(1);
        etcd.restart(2);
    }

    /** Drops the traffic between one agent and etcd. */
    public void cutOff(String agent) {
        routes.forEach(route -> route.block(fleet.agent(agent).process()));
    }

    public void reconnect() {
        routes.forEach(TcpProxy::unblock);
    }

    /** The cluster's notifications to the webhook, oldest first. */
    public List<JsonObject> webhooks() {
        return received("/hook")
                .filter(body -> body.getString("watched").equals("kv"))
                .toList();
    }

    /** The incident IDs of the notifications in this state. */
    public List<String> notified(String state) {
        return webhooks().stream()
                .filter(body -> body.getString("state").equals(state))
                .map(body -> body.getString("id"))
                .toList();
    }

    /** The status of each notification that Alertmanager has sent for the cluster: firing or resolved. */
    public List<String> alertmanagerNotifications() {
        return received("/pager")
                .filter(body ->
                        body.getJsonObject("groupLabels").getString("watched").equals("kv"))
                .map(body -> body.getString("status"))
                .toList();
    }

    private Stream<JsonObject> received(String path) {
        return receiver.requests().stream()
                .filter(request -> request.uri().equals(path))
                .map(MockReceiver.Request::json);
    }

    /** Waits until both receivers have a page, and checks that neither has ever had a resolution. */
    public void awaitPaging() {
        Eventually.passes("both receivers have a page", AgentFleet.TIMEOUT, () -> {
            assertThat(webhooks())
                    .last()
                    .matches(body -> body.getString("severity").equals("page"));
            assertThat(alertmanager.alerts())
                    .filteredOn(alert -> alert.at("/labels/watched").asText().equals("kv"))
                    .extracting(alert -> alert.at("/labels/severity").asText())
                    .containsOnlyOnce("critical");
            assertThat(alertmanagerNotifications()).isNotEmpty();
        });
        assertThat(notified("resolved")).isEmpty();
        assertThat(alertmanagerNotifications()).containsOnly("firing");
    }

    /** Waits until each of these agents lists exactly these open incidents of the cluster. */
    public void awaitOpen(List<String> agents, String... ids) {
        fleet.eventually(
                "the incidents are listed",
                agents,
                view -> assertThat(view.get("/api/v1/incidents").json().path("incidents"))
                        .filteredOn(incident ->
                                incident.path("watched").asText().equals("kv") && !incident.hasNonNull("resolved_at"))
                        .extracting(incident -> incident.path("id").asText())
                        .containsExactly(ids));
    }

    /** Waits until both receivers have the resolution of every incident that was opened. */
    public void awaitResolved() {
        Eventually.passes("both receivers have the resolution", AgentFleet.TIMEOUT, () -> {
            assertThat(notified("resolved")).containsAll(notified("opened"));
            assertThat(alertmanagerNotifications()).endsWith("resolved");
        });
    }
}
