package io.quorumwatch.testing.process;

import io.quorumwatch.testing.Waiting;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A real server on a free loopback port, which says at {@code /-/ready} whether it is, with its files in a folder of its own. */
final class LocalServer implements AutoCloseable {

    private final WorkDirectory files;
    private final ChildProcess process;
    private final HttpProbe http;

    private LocalServer(WorkDirectory files, ChildProcess process, HttpProbe http) {
        this.files = files;
        this.process = process;
        this.http = http;
    }

    /** What it is told on its command line beside its address. */
    @FunctionalInterface
    interface Options {
        List<String> in(WorkDirectory files);
    }

    /** Starts it beside its own files, where its templates are, and returns when it is ready. */
    static LocalServer start(String name, Options options, String... headers) {
        return start(name, "/-/ready", options, headers);
    }

    /** The same for a server with another readiness path. */
    static LocalServer start(String name, String readiness, Options options, String... headers) {
        Path program = Programs.require(name);
        WorkDirectory files = WorkDirectory.create(name);
        URI base = URI.create("http://127.0.0.1:" + FreePorts.takeStable(1).get(0));
        List<String> command =
                new ArrayList<>(List.of(program.toString(), "--web.listen-address=" + base.getAuthority()));
        command.addAll(options.in(files));
        ChildProcess process = ChildProcess.start(name, Objects.requireNonNull(program.getParent()), Map.of(), command);
        LocalServer server = new LocalServer(files, process, new HttpProbe(base));
        try {
            Eventually.passes(name + " is ready", Waiting.LIMIT, () -> {
                int status = server.http.get(readiness, headers).status();
                if (status != 200) {
                    throw new AssertionError(readiness + " answers " + status);
                }
            });
        } catch (AssertionError e) {
            server.close();
            throw e;
        }
        return server;
    }

    HttpProbe http() {
        return http;
    }

    long pid() {
        return process.pid();
    }

    @Override
    public void close() {
        process.close();
        files.close();
    }
}
