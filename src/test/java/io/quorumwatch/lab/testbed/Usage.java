package io.quorumwatch.lab.testbed;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * What some processes hold.
 *
 * @param sockets includes those that the peer has closed or reset, which a server keeps while it works on an abandoned request
 * @param kilobytes the resident memory that is not backed by a file
 */
public record Usage(long threads, long sockets, long kilobytes) {

    public static final Usage NONE = new Usage(0, 0, 0);

    public Usage plus(Usage other) {
        return new Usage(threads + other.threads, sockets + other.sockets, kilobytes + other.kilobytes);
    }

    static Usage ofProcess(String pid) {
        Path process = Path.of("/proc", pid);
        try (Stream<Path> descriptors = Files.list(process.resolve("fd"))) {
            List<String> status = Files.readAllLines(process.resolve("status"));
            return new Usage(
                    number(status, "Threads:"),
                    descriptors.filter(Usage::isSocket).count(),
                    number(status, "RssAnon:"));
        } catch (IOException | UncheckedIOException exited) {
            return NONE;
        }
    }

    private static long number(List<String> status, String key) {
        return status.stream()
                .filter(line -> line.startsWith(key))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .sum();
    }

    private static boolean isSocket(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString().startsWith("socket:");
        } catch (IOException closed) {
            return false;
        }
    }
}
