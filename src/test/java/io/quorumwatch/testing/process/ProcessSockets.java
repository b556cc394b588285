package io.quorumwatch.testing.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The open sockets of a child process, read from Linux's {@code /proc}. */
public final class ProcessSockets {

    private static final int LOCAL = 1;
    private static final int REMOTE = 2;
    private static final int STATE = 3;
    private static final int INODE = 9;
    private static final String LISTEN = "0A";
    private static final String LOOPBACK = "0100007F:";

    private final Path process;
    private final Set<String> descriptors;

    private ProcessSockets(Path process, Set<String> descriptors) {
        this.process = process;
        this.descriptors = descriptors;
    }

    public static ProcessSockets of(long pid) {
        Path process = Path.of("/proc", Long.toString(pid));
        try (Stream<Path> files = Files.list(process.resolve("fd"))) {
            return new ProcessSockets(process, files.map(ProcessSockets::target).collect(Collectors.toSet()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the TCP listeners. Hosts other than 127.0.0.1 keep the kernel's hexadecimal form. */
    public List<String> listeners() {
        return rows().filter(row -> row[STATE].equals(LISTEN))
                .map(row -> row[LOCAL].contains(LOOPBACK) ? "127.0.0.1:" + port(row[LOCAL]) : row[LOCAL])
                .toList();
    }

    /** Returns whether the process holds the other end of an accepted connection. */
    boolean isClient(Socket accepted) {
        return rows().anyMatch(
                        row -> port(row[LOCAL]) == accepted.getPort() && port(row[REMOTE]) == accepted.getLocalPort());
    }

    private Stream<String[]> rows() {
        return Stream.of("tcp", "tcp6")
                .flatMap(table ->
                        lines(process.resolve("net").resolve(table)).stream().skip(1))
                .map(line -> line.strip().split(" +", -1))
                .filter(row -> descriptors.contains("socket:[" + row[INODE] + "]"));
    }

    private static int port(String address) {
        return Integer.parseInt(address.substring(address.indexOf(':') + 1), 16);
    }

    private static List<String> lines(Path table) {
        try {
            return Files.exists(table) ? Files.readAllLines(table) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String target(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException closedMeanwhile) {
            return "";
        }
    }
}
