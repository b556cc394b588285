package io.quorumwatch.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.etcd.WatchedEtcd;
import io.quorumwatch.testing.process.AgentProcess;
import io.quorumwatch.testing.process.ChildProcess;
import io.quorumwatch.testing.process.EtcdCluster;
import io.quorumwatch.testing.process.Programs;
import io.quorumwatch.testing.process.RunningAgent;
import io.quorumwatch.testing.process.WorkDirectory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Runs {@code roll} and the shipped reboot script against an agent that watches real etcd. Their commands restart nothing. */
class RollIT {

    private static final Duration LIMIT = Waiting.LIMIT.multipliedBy(3);

    @AutoClose
    private final WorkDirectory files = WorkDirectory.create("roll");

    private final Path token = files.write("write.token", "0123456789abcdef0123456789abcdef");

    @Test
    void anInterruptedRollResumesAndHostsTakeTurns() {
        var unused = Programs.require("jq");
        try (EtcdCluster etcd = EtcdCluster.start(3);
                RunningAgent agent = RunningAgent.run(configuration(etcd))) {
            new WatchedEtcd(etcd, agent).awaitServing();

            resumeAnInterruptedRoll(agent);
            takeTurns(agent);
        }
    }

    private String configuration(EtcdCluster etcd) {
        StringBuilder text = new StringBuilder("http: {listen: '127.0.0.1:0', write-token-file: '" + token + "'}\n");
        text.append("clusters:\n  - name: kv\n    profile: etcd\n    members:\n");
        for (EtcdCluster.Member member : etcd.members()) {
            text.append("      - {name: %1$s, host: %1$s.test, metrics: '%2$s'}\n"
                    .formatted(member.name(), member.metrics()));
        }
        return text.toString();
    }

    private void resumeAnInterruptedRoll(RunningAgent agent) {
        // The first run waits in its command. The second finds the file, and does not.
        String command = "echo ran $0; test -e begun || { touch begun; echo waiting; exec sleep 600; }";
        List<String> arguments = List.of(
                "roll",
                "kv",
                "--url",
                agent.address().toString(),
                "--token-file",
                token.toString(),
                "--",
                "sh",
                "-c",
                command,
                "{host}");
        String resume;
        try (ChildProcess first = AgentProcess.command(files.path(), arguments)) {
            var unused = first.awaitLine("the command runs", LIMIT, "waiting"::equals);
            assertThat(first.stop(LIMIT)).isEqualTo(AgentProcess.TERMINATED);
            assertThat(first.output()).anyMatch(line -> line.startsWith("the outcome for"));
            resume = first.awaitLine("it says how to resume", LIMIT, line -> line.startsWith("  quorumwatch roll"));
        }
        try (ChildProcess second = shell(
                Programs.scripts() + "/" + resume.strip(),
                Map.of(
                        "QUORUMWATCH_CACHE",
                        "none",
                        "QUORUMWATCH_JAR",
                        Programs.jar().toString()))) {
            assertThat(second.awaitSuccess(LIMIT))
                    .filteredOn(line -> line.startsWith("ran "))
                    .containsExactlyInAnyOrder("ran etcd-1.test", "ran etcd-2.test", "ran etcd-3.test");
        }
    }

    private void takeTurns(RunningAgent agent) {
        try (ChildProcess first = script(agent, "etcd-2.test", "reserve", "reboot-earlier")) {
            assertThat(first.awaitSuccess(LIMIT)).isNotEmpty();
        }
        try (ChildProcess second = script(agent, "etcd-3.test", "reserve", "")) {
            var unused = second.awaitLine("it waits its turn", LIMIT, line -> line.contains("reboot-earlier"));
            try (ChildProcess booted = script(agent, "etcd-2.test", "release", "")) {
                assertThat(booted.awaitEnd(LIMIT)).isZero();
            }
            assertThat(second.awaitEnd(LIMIT)).isZero();
        }
        try (ChildProcess early = script(agent, "etcd-3.test", "release", "")) {
            assertThat(early.awaitEnd(LIMIT)).isZero();
        }
        agent.eventually(
                "a release in the same boot keeps the reservation",
                view -> assertThat(view.get("/api/v1/hosts/etcd-3.test")
                                .json()
                                .at("/reservation/state")
                                .asText())
                        .isEqualTo("held"));
    }

    /** The script is sourced, so that a function can stand in for the host's name. */
    private ChildProcess script(RunningAgent agent, String host, String action, String holder) {
        return shell(
                "hostname() { echo %s; }; set -- %s; . '%s'"
                        .formatted(
                                host,
                                action,
                                Path.of("conf/reboot/quorumwatch-reboot").toAbsolutePath()),
                Map.of(
                        "QUORUMWATCH_URL", agent.address().toString().replaceFirst("/$", ""),
                        "TOKEN_FILE", token.toString(),
                        "HANDOVER_DIRECTORY", files.path().toString(),
                        "HOLDER", holder));
    }

    private ChildProcess shell(String command, Map<String, String> variables) {
        Map<String, String> environment = new HashMap<>(Programs.environment());
        environment.putAll(variables);
        return ChildProcess.start("sh", files.path(), environment, List.of("sh", "-c", command));
    }
}
