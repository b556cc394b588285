package io.quorumwatch.lab.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.lab.testbed.Commands;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.testing.process.AgentProcess;
import io.quorumwatch.testing.process.Programs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Collectors;

/** The packaged agent with a state directory. Its names for the members are not the cluster's, so that a command cannot get by with them. */
final class RecoveryAgent implements AutoCloseable {

    private static final String JAVA_OPTIONS =
            "-XX:TieredStopAtLevel=1 -XX:-UsePerfData -Dquorumwatch.skip-warm-up=true";
    private static final String ADDRESS = "127.0.0.1:9745";

    private final String configuration;
    private final Path log;
    private AgentProcess agent;

    RecoveryAgent(String profile, Recoverable cluster, Path log) {
        this.log = log;
        configuration = """
                agent: {journal-directory: %s}
                http: {listen: '%s'}
                clusters:
                - {name: lab, profile: %s, members: [%s]%s}
                """.formatted(
                cluster.testbed().files().resolve("state"),
                ADDRESS,
                profile,
                cluster.testbed().hosts().stream()
                        .map(host ->
                                cluster.configuration(host).replace("name: " + host.name(), "name: " + nameOf(host)))
                        .collect(Collectors.joining(", ")),
                cluster.settings().stream().map(setting -> ", " + setting).collect(Collectors.joining()));
        agent = AgentProcess.run(configuration, JAVA_OPTIONS);
    }

    static String nameOf(Host host) {
        return "db-" + host.name().substring(1);
    }

    /** The response to these options, each of which is a space and {@code --NAME=VALUE}. */
    JsonNode plan(String options) {
        return agent.http()
                .get("/api/v1/clusters/lab/recovery?pretty" + options.replace(" --", "&"))
                .json();
    }

    /** The output of a command for the lab's cluster. */
    String print(String command, String options) {
        return Commands.output(
                "QUORUMWATCH_CACHE=none QUORUMWATCH_JAR='%s' QUORUMWATCH_JAVA_OPTIONS='%s' '%s' %s lab --url %s%s",
                Programs.jar(), JAVA_OPTIONS, Programs.scripts().resolve("quorumwatch"), command, ADDRESS, options);
    }

    boolean isHealthyWith(int voters) {
        return agent.http().get("/health/lab").status() == 200
                && agent.http().get("/api/v1/clusters/lab").json().path("votes").asInt() == voters;
    }

    void restart() {
        close();
        agent = AgentProcess.run(configuration, JAVA_OPTIONS);
    }

    /** The next {@link #restart} has the state directory again. */
    void restartWithoutState() {
        close();
        agent = AgentProcess.run(
                configuration.replaceFirst("journal-directory: [^}]+", "journal-directory: none"), JAVA_OPTIONS);
    }

    @Override
    public void close() {
        try (AgentProcess stopping = agent) {
            int unused = stopping.stop();
            Files.write(log, stopping.process().output(), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
