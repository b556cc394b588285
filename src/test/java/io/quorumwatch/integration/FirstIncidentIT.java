package io.quorumwatch.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.testing.MockReceiver;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.EtcdCluster;
import io.quorumwatch.testing.process.RunningAgent;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What a new JVM loads on its event loops, from a follower's death until the notification. */
@EnabledOnOs(OS.LINUX)
class FirstIncidentIT {

    private static final int MAX_CLASSES = 80;

    private final Vertx vertx = Vertx.vertx();

    @TempDir
    private Path directory;

    @AfterEach
    void close() throws TimeoutException {
        Waiting.await(vertx.close());
    }

    @Test
    void theWarmUpLeavesNoTraceAndLittleToLoad() throws Exception {
        Path classes = directory.resolve("classes.log");
        MockReceiver receiver = new MockReceiver(vertx, new SystemClock(), new HttpServerOptions());
        try (EtcdCluster etcd = EtcdCluster.start(3);
                RunningAgent agent = RunningAgent.run(
                        etcd.configuration("kv").replace("journal-directory: none", "journal-directory: state")
                                + "notify: {webhooks: ['%s']}\n".formatted(receiver.url("/hook")),
                        "-Dquorumwatch.skip-warm-up=false -Xlog:class+load:file=" + classes + ":tid")) {
            agent.eventually("the warm-up has ended", view -> {
                assertThat(view.get("/health").json().path("status").asText()).isIn("ready", "affected");
                assertThat(view.get("/health/kv/members/etcd-1").status()).isEqualTo(200);
                assertThat(Files.readString(classes).contains(".SampleIncident "))
                        .isTrue();
                assertThat(threads(agent, "fault-warm-up")).isEmpty();
            });
            assertNoTrace(agent, receiver);
            int before = Files.readAllLines(classes).size();

            etcd.kill(etcd.follower(etcd.indexOf(etcd.awaitLeader(Waiting.LIMIT))));
            agent.eventually("the receiver is notified", view -> {
                assertThat(view.get("/health").status()).isIn(200, 503);
                assertThat(receiver.requests())
                        .anyMatch(request -> request.body().contains("member-down"));
            });

            Set<String> loops = threads(agent, "vert.x-eventloo");
            assertThat(loops).isNotEmpty();
            List<String> loaded = Files.readAllLines(classes).stream()
                    .skip(before)
                    .map(line -> line.split("[\\[\\] ]+", -1))
                    .filter(fields -> fields.length > 2 && loops.contains(fields[1]))
                    .map(fields -> fields[2])
                    .toList();
            assertThat(loaded).hasSizeLessThanOrEqualTo(MAX_CLASSES);
            agent.eventually(
                    "the change of readiness is logged",
                    view -> assertThat(view.events("member_readiness_changed"))
                            .anyMatch(event -> event.path("reason").asText().equals("down")));
        }
    }

    private static void assertNoTrace(RunningAgent agent, MockReceiver receiver) throws IOException {
        assertThat(receiver.requests()).isEmpty();
        assertThat(agent.process().output())
                .noneMatch(Pattern.compile("incident|notif|refused|warm").asPredicate());
        agent.consistently(
                "no transition is counted",
                view -> assertThat(view.metrics()
                                .series(
                                        "quorumwatch_condition_transitions_total",
                                        Map.of("watched", "kv", "to", "firing")))
                        .isNotEmpty()
                        .allMatch(series -> series.value() == 0));
        try (Stream<Path> files = Files.walk(agent.files().path().resolve("state"))) {
            assertThat(files.filter(file -> file.toString().matches(".*\\.jsonl?")))
                    .allSatisfy(file -> assertThat(file).content().doesNotContain("member-down"));
        }
    }

    /** The ids of the threads with this name, which Linux cuts to 15 characters. */
    private static Set<String> threads(RunningAgent agent, String name) throws IOException {
        Set<String> ids = new HashSet<>();
        for (File thread : new File("/proc/" + agent.process().pid() + "/task").listFiles()) {
            try {
                if (Files.readString(thread.toPath().resolve("comm")).strip().equals(name)) {
                    ids.add(thread.getName());
                }
            } catch (IOException e) {
                if (thread.exists()) {
                    throw e;
                }
            }
        }
        return ids;
    }
}
