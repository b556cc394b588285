package example;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/** The processes of a Raft group, with real sockets. */
class RaftProcesses implements AutoCloseable {

    /** The command that lets a member's state machine continue. */
    static final int RESUME = 'r';

    /** The property of a member whose state machine waits for {@link #RESUME} from its start. */
    static final String HOLDS_REPLAY = "host.holds-replay";

    private static final int PORTS = 8;

    final Path directory = Files.createTempDirectory(Files.createDirectories(Path.of("target")), "raft");
    final int firstPort;
    private final Class<?> program;
    private final Map<String, Process> processes = new HashMap<>();

    /** Takes its ports from the thousand that begin at {@code lowestPort}. */
    RaftProcesses(Class<?> program, int lowestPort) throws IOException {
        firstPort = freePorts(lowestPort);
        this.program = program;
    }

    /** Below the range of outgoing connections, which could take the port of a member while it restarts. */
    private static int freePorts(int lowest) throws IOException {
        for (int attempt = 0; attempt < 100; attempt++) {
            int first = ThreadLocalRandom.current().nextInt(lowest, lowest + 1000 - PORTS);
            if (areFree(first)) {
                return first;
            }
        }
        throw new IOException("no free ports");
    }

    private static boolean areFree(int first) {
        try {
            for (int port = first; port < first + PORTS; port++) {
                new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
            }
            return true;
        } catch (IOException taken) {
            return false;
        }
    }

    void start(String name) throws IOException {
        start(name, false);
    }

    void start(String name, boolean holdsReplay) throws IOException {
        processes.put(
                name,
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java")
                                        .toString(),
                                "-Xmx256m",
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UnlockDiagnosticVMOptions",
                                "-XX:-BytecodeVerificationRemote",
                                "-Dquorumwatch.skip-warm-up=true",
                                "-D" + HOLDS_REPLAY + "=" + holdsReplay,
                                "-Dorg.slf4j.simpleLogger.log.org.apache.ratis=error",
                                // SOFAJRaft leaves logs and a native library in these.
                                "-Duser.home=" + directory.toAbsolutePath(),
                                "-Djava.io.tmpdir=" + directory.toAbsolutePath(),
                                "-cp",
                                System.getProperty("java.class.path"),
                                program.getName(),
                                name,
                                String.valueOf(firstPort),
                                directory.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(
                                directory.resolve(name + ".log").toFile()))
                        .start());
    }

    void kill(String name) {
        processes.remove(name).destroyForcibly().onExit().join();
    }

    void killAll() {
        List.copyOf(processes.keySet()).forEach(this::kill);
    }

    /** Copies a member's data, which must not change meanwhile. */
    void backUp(String name) throws IOException {
        Path data = directory.resolve(name);
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.toList()) {
                Files.copy(file, directory.resolve(name + ".backup").resolve(data.relativize(file)));
            }
        }
    }

    /** Leaves a stopped member without data. */
    void empty(String name) throws IOException {
        Files.move(directory.resolve(name), directory.resolve(name + ".lost"));
    }

    void restore(String name) throws IOException {
        empty(name);
        Files.move(directory.resolve(name + ".backup"), directory.resolve(name));
    }

    void send(String name, int command) throws IOException {
        processes.get(name).getOutputStream().write(command);
        processes.get(name).getOutputStream().flush();
    }

    String address(String name) {
        return RaftMember.HOST + ":" + RaftMember.httpPort(name, firstPort);
    }

    JsonObject reply(String name) throws IOException {
        return get("http://" + address(name) + "/raft");
    }

    /** The running member that says that it leads; null if none does. */
    String leader() throws IOException {
        for (String name : processes.keySet()) {
            if ("leader".equals(reply(name).getString("role"))) {
                return name;
            }
        }
        return null;
    }

    /** The status code of the agent in this member's process; 0 if there is no response. */
    int health(String name) {
        try {
            return open("http://" + address(name) + "/quorumwatch/health").getResponseCode();
        } catch (IOException notRunning) {
            return 0;
        }
    }

    static JsonObject get(String url) throws IOException {
        try (InputStream body = open(url).getInputStream()) {
            return new JsonObject(new String(body.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    private static HttpURLConnection open(String url) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(url).toURL().openConnection();
        connection.setConnectTimeout(30_000);
        connection.setReadTimeout(30_000);
        return connection;
    }

    @Override
    public void close() throws IOException {
        killAll();
    }
}
