package io.quorumwatch.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.ChildProcess;
import io.quorumwatch.testing.process.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the executable's resolver with glibc. The name server 127.0.0.1 works, 127.0.0.2 is silent and 127.0.0.3 reports failures. */
@Execution(ExecutionMode.CONCURRENT)
class SystemResolverIT {

    /** The ioctl brings the loopback interface up, for hosts without iproute2. */
    private static final String SETUP = """
            python3 -c 'import fcntl, socket, struct; fcntl.ioctl(socket.socket(), 0x8914, struct.pack("16sH22x", b"lo", 1))'
            mount --bind resolv.conf /etc/resolv.conf
            mount --bind nsswitch.conf /etc/nsswitch.conf
            exec "$0" "$@"
            """;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            Docker           | 1   | search corp.test other.test; options ndots:0 | m0 m1 m2.kv m0.corp.test. missing
            a pod            | 1   | search corp.test svc.cluster.local; options ndots:5 | m0 m2.kv hook.ns pager.example.test missing.kv
            a silent domain  | 1   | search svc.cluster.local cluster.local silent.test; options ndots:5 | hook.ns.svc.cluster.local pager.example.test
            a silent server  | 2 1 | search corp.test; domain other.test | m0
            a failing server | 3 1 | search corp.test other.test svc.cluster.local; options rotate | m0 m1 hook.ns missing
            only TCP         | 1   | search silent.test corp.test; options use-vc | m0
            """)
    void findsTheSameAddressesAsGlibc(
            String layout, String servers, String lines, String names, @TempDir Path directory) throws IOException {
        List<String> settings = new ArrayList<>(List.of(lines.split("; ", -1)));
        Stream.of(servers.split(" ", -1)).forEach(server -> settings.add("nameserver 127.0.0." + server));
        settings.add("options timeout:2 attempts:1");
        Files.write(directory.resolve("resolv.conf"), settings);
        Files.writeString(directory.resolve("nsswitch.conf"), "hosts: files dns\n");
        List<String> asked = List.of(names.split(" ", -1));

        try (ChildProcess comparison = ChildProcess.start("resolver", directory, Map.of(), command(asked))) {
            assertThat(comparison.awaitSuccess(Waiting.LIMIT))
                    .filteredOn(line -> line.startsWith("result "))
                    .hasSameSizeAs(asked)
                    .allSatisfy(line -> assertThat(line)
                            .as(layout)
                            .matches(line.contains("missing") ? ".* none none none" : ".* (127\\S+) \\1 \\1"));
        }
    }

    private static List<String> command(List<String> names) {
        List<String> command =
                new ArrayList<>(List.of(Programs.require("unshare").toString(), "-rmn", "sh", "-ec", SETUP));
        String classPath = Programs.jar().toAbsolutePath() + ":"
                + Path.of("target/test-classes").toAbsolutePath();
        command.add(Path.of(System.getProperty("java.home"), "bin/java").toString());
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-cp", classPath, ResolverComparison.class.getName()));
        command.addAll(names);
        return command;
    }
}
