package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.internal.time.VirtualVertx;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.Rules;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.quorumwatch.testing.MockReceiver;
import io.quorumwatch.testing.TestClusters;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A whole agent with a user's rules and diagnoses that throw. The members and the receiver are mocks. */
class ThrowingExtensionsVertxTest {

    private static final String PROFILE = """
            poll-every: 200ms
            signals: {depth: {metrics: queue_depth}}
            rules:
              queue-long: {concern: raft, value: depth, above: 10, for: {warning: 0s, clear-after: 0s}}
              queue-full: {concern: raft, value: depth, above: 100, for: {page: 0s, clear-after: 0s}}
            causes:
              workers-missing: {summary: Too few workers run., explains: [queue-long, queue-full], remedy: "Add {detail.count} workers."}
            """;

    private static final List<String> CLUSTERS = List.of("first", "second");

    @TempDir
    private Path directory;

    @AutoClose
    private final VirtualVertx time = new VirtualVertx();

    private final Vertx vertx = time.vertx();
    private FakeMember member;
    private MockReceiver receiver;
    private Agent agent;

    public static final class MissingClass implements Diagnosis {
        @Override
        public List<Hypothesis> consider(CaseFile file, Instant now) {
            throw new NoClassDefFoundError("com/example/Missing");
        }

        @Override
        public List<Fact> excludes(Hypothesis other, CaseFile file, Instant now) {
            throw new NoClassDefFoundError("com/example/Missing");
        }
    }

    /** Finds the cause, but cannot describe one of its facts. */
    public static final class Workers implements Diagnosis {
        @Override
        public List<Hypothesis> consider(CaseFile file, Instant now) {
            Fact broken = Fact.observed(() -> file.member("nobody").name());
            List<Fact> facts = List.of(Fact.observed(() -> "no worker is registered"), broken);
            return List.of(Hypothesis.proven(
                    "workers-missing",
                    "a",
                    facts,
                    () -> Step.of("workers-missing").with("count", 2)));
        }
    }

    /** Fails only when its step is rendered. */
    public static final class UnprintableStep implements Diagnosis {
        @Override
        public List<Hypothesis> consider(CaseFile file, Instant now) {
            List<Fact> facts = List.of(Fact.observed(() -> "no worker is registered"));
            Object count = new Object() {
                @Override
                public String toString() {
                    throw new IllegalStateException();
                }
            };
            return List.of(Hypothesis.proven(
                    "workers-missing",
                    "a",
                    facts,
                    () -> Step.of("workers-missing").with("count", count)));
        }
    }

    public record Recursive(WatchPlan plan) implements Rules {
        @Override
        public Concern concern() {
            return Concern.RAFT;
        }

        @Override
        public void assess(Instant now, ClusterView view, Findings findings) {
            throw new StackOverflowError();
        }
    }

    @Test
    void otherRulesDiagnosesAndClustersGoOnAndTheAgentReportsEachBug() throws Exception {
        start("diagnoses: ['" + MissingClass.class.getName() + "', '" + Workers.class.getName() + "']\n"
                + "java-rules: ['" + Recursive.class.getName() + "']\n");

        opensEscalatesAndResolves("workers-missing");

        awaitAgentAlert(
                "MissingClass threw java.lang.NoClassDefFoundError",
                "Workers threw java.lang.NullPointerException",
                "Recursive threw java.lang.StackOverflowError");
    }

    @Test
    void anIncidentWhoseStepCannotBeRenderedIsSentWithoutACause() throws Exception {
        start("diagnoses: ['" + UnprintableStep.class.getName() + "']\n");

        opensEscalatesAndResolves("unknown");

        awaitAgentAlert("cause finding threw");
    }

    private void start(String extensions) throws Exception {
        member = FakeMember.start(vertx, FakeAnswer.page("queue_depth 30\n"));
        receiver = new MockReceiver(vertx, time, new HttpServerOptions());
        Files.writeString(directory.resolve("jobs.yaml"), PROFILE + extensions);
        StringBuilder yaml = new StringBuilder("agent: {id: test, journal-directory: none}\nhttp: {listen: none}\n")
                .append("notify: {webhooks: [{url: '" + receiver.url("/hook") + "', all-changes: true}]}\n")
                .append("profile-files: [jobs.yaml]\nclusters:\n");
        for (String name : CLUSTERS) {
            yaml.append("  - {name: " + name + ", profile: jobs, members: [{name: a, metrics: '" + member.metrics()
                    + "'}]}\n");
        }
        agent = VirtualHost.deploy(
                time, vertx, TestClusters.loadAll(Files.writeString(directory.resolve("agent.yaml"), yaml)), null);
    }

    private void opensEscalatesAndResolves(String cause) {
        awaitMessages("severity", "warning");
        member.answers(FakeAnswer.page("queue_depth 300\n"));
        awaitMessages("severity", "page");
        time.eventually(
                "the cause is " + cause,
                () -> assertThat(agent.openIncidents())
                        .hasSameSizeAs(CLUSTERS)
                        .extracting(Incident::firstCause)
                        .allSatisfy(first -> assertThat(first.cause()).isEqualTo(cause)));
        member.answers(FakeAnswer.page("queue_depth 0\n"));
        awaitMessages("state", "resolved");
    }

    private void awaitMessages(String field, String value) {
        time.eventually(
                field + " " + value,
                () -> assertThat(CLUSTERS)
                        .allSatisfy(cluster -> assertThat(messages(cluster))
                                .extracting(json -> json.getString(field))
                                .contains(value)));
    }

    private void awaitAgentAlert(String... errors) {
        time.eventually("the agent reports its errors", () -> {
            assertThat(messages("agent").toString()).contains(errors).contains("the agent has an internal error");
            assertThat(agent.health().components().get("agent/internal"))
                    .isNotNull()
                    .satisfies(component -> {
                        assertThat(component.status()).isEqualTo(HealthStatus.AFFECTED);
                        assertThat(component.details().toString()).contains(errors);
                    });
        });
    }

    private List<JsonObject> messages(String cluster) {
        return receiver.requests().stream()
                .filter(request -> !request.body().isEmpty())
                .map(MockReceiver.Request::json)
                .filter(json -> json.getString("dedup_key").matches("quorumwatch/" + cluster + "(/.*)?"))
                .toList();
    }
}
