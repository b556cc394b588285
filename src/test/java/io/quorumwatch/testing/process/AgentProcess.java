package io.quorumwatch.testing.process;

import io.quorumwatch.testing.Waiting;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The packaged agent in a process of its own, on a port that it picks itself and logs. Labs and benchmarks sample it through
 * {@link #http}. Integration tests use it as a {@link RunningAgent}.
 */
public final class AgentProcess implements RunningAgent {

    /** The exit code after SIGTERM. */
    public static final int TERMINATED = 143;

    /** In the JSON form of the log and in its text form. */
    private static final Pattern LISTEN = Pattern.compile("listen\"?[:=]\"([^\"]+)\"");

    /** The build sets options that save CPU in short runs. Benchmarks do not, and measure the agent as users run it. */
    private static final String JAVA_OPTIONS = System.getProperty("quorumwatch.java-options", "");

    /** An agent that joins a fleet starts with all of its clusters, while the other agents share the CPUs. */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);

    private final WorkDirectory files;
    private final ChildProcess process;
    private final HttpProbe http;

    private AgentProcess(WorkDirectory files, ChildProcess process, HttpProbe http) {
        this.files = files;
        this.process = process;
        this.http = http;
    }

    /** Runs the agent with this configuration, and returns when it serves. */
    public static AgentProcess run(String configuration) {
        return run(configuration, "");
    }

    /** The same with additional JVM options. */
    public static AgentProcess run(String configuration, String javaOptions) {
        WorkDirectory files = WorkDirectory.create("agent");
        Path file = files.write("quorumwatch.yaml", configuration);
        return start(files, javaOptions, List.of("run", "--config", file.toString()));
    }

    /** Runs the demonstration, and returns when it serves. */
    public static AgentProcess demo(String... options) {
        List<String> arguments = new ArrayList<>(List.of("demo", "--listen", "127.0.0.1:0"));
        arguments.addAll(List.of(options));
        return start(WorkDirectory.create("demo"), "", arguments);
    }

    /** Runs a command as a user would, and returns its process, which may end by itself. */
    public static ChildProcess command(Path directory, List<String> arguments) {
        return command(directory, "", arguments);
    }

    /** The same with more options of the Java virtual machine. */
    public static ChildProcess command(Path directory, String javaOptions, List<String> arguments) {
        List<String> command = new ArrayList<>(
                List.of(Programs.scripts().resolve("quorumwatch").toString()));
        command.addAll(arguments);
        Map<String, String> environment = Map.of(
                "QUORUMWATCH_CACHE",
                "none",
                "QUORUMWATCH_JAR",
                Programs.jar().toString(),
                "QUORUMWATCH_JAVA_OPTIONS",
                String.join(" ", JAVA_OPTIONS, ClassArchive.options(), javaOptions),
                "JAVA_HOME",
                System.getProperty("java.home"));
        return ChildProcess.start("quorumwatch " + arguments.get(0), directory, environment, command);
    }

    public HttpProbe http() {
        return http;
    }

    @Override
    public URI address() {
        return http.base();
    }

    @Override
    public ChildProcess process() {
        return process;
    }

    @Override
    public WorkDirectory files() {
        return files;
    }

    @Override
    public int stop() {
        return process.stop(Waiting.LIMIT);
    }

    @Override
    public void close() {
        process.close();
        files.close();
    }

    static AgentProcess start(WorkDirectory files, String javaOptions, List<String> arguments) {
        ChildProcess process = command(files.path(), javaOptions, arguments);
        try {
            String started =
                    process.awaitLine("that it has started", START_TIMEOUT, line -> line.contains("agent_started"));
            Matcher listen = LISTEN.matcher(started);
            if (!listen.find()) {
                throw new AssertionError("it does not say where it listens: " + started);
            }
            return new AgentProcess(files, process, new HttpProbe(URI.create("http://" + listen.group(1))));
        } catch (RuntimeException | AssertionError e) {
            process.close();
            files.close();
            throw e;
        }
    }
}
