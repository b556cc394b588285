package io.quorumwatch.integration;

import static io.quorumwatch.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.lab.testbed.Descriptors;
import io.quorumwatch.lab.testbed.Undo;
import io.quorumwatch.testing.MockReceiver;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.RunningAgent;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The packaged agent with every file descriptor in use. */
@EnabledOnOs(OS.LINUX)
class DescriptorsIT {

    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() throws Exception {
        await(vertx.close());
    }

    @Test
    void stillReadsTheUrlFileAndNotifies(@TempDir Path directory) throws Exception {
        MockReceiver mock = new MockReceiver(vertx, new SystemClock(), new HttpServerOptions());
        Path urlFile = Files.writeString(directory.resolve("url"), mock.url("/hook"));
        MockReceiver member = new MockReceiver(vertx, new SystemClock(), new HttpServerOptions());
        String configuration = """
                http: {listen: '127.0.0.1:0'}
                notify: {webhooks: [{url-file: '%s'}]}
                clusters:
                - {name: kv, profile: etcd, members: [{name: m, metrics: '%s'}], thresholds: {watcher-blind: {warning: 1s, page: 2s}}}
                """.formatted(urlFile, member.url("/metrics"));
        member.stop();
        try (RunningAgent agent = RunningAgent.run(configuration);
                Undo unused = Descriptors.exhaust(agent)) {
            Eventually.passes(
                    "the cause is notified",
                    Waiting.LIMIT,
                    () -> assertThat(mock.requests())
                            .anyMatch(request -> request.body().contains("agent-descriptors-exhausted")));
        }
    }
}
