package io.quorumwatch.testing.process;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Loopback ports that nothing else takes, however long they stay unused. They are below the range from which the kernel assigns ports,
 * and each is claimed against other test processes with a lock on one byte of a shared file, until this process ends.
 */
public final class FreePorts {

    private static final int FIRST = 20_000;
    private static final int LAST = 31_999;
    private static final FileChannel CLAIMS = openClaims();
    private static int next = FIRST;

    private FreePorts() {}

    public static synchronized List<Integer> takeStable(int count) {
        List<Integer> ports = new ArrayList<>();
        while (ports.size() < count) {
            if (next > LAST) {
                throw new IllegalStateException("no free port is left from " + FIRST + " to " + LAST);
            }
            int port = next++;
            if (claim(port)) {
                ports.add(port);
            }
        }
        return List.copyOf(ports);
    }

    private static boolean claim(int port) {
        try {
            if (CLAIMS.tryLock(port, 1, false) == null) {
                return false;
            }
            // A process that another test starts holds a copy of this socket for a moment. Only a listening one would
            // block the port.
            try (Socket probe = new Socket()) {
                probe.setReuseAddress(true);
                probe.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            }
            return true;
        } catch (IOException inUse) {
            return false;
        }
    }

    /** Not in {@code java.io.tmpdir}, which differs between checkouts. */
    private static FileChannel openClaims() {
        String directory = System.getenv().getOrDefault("TMPDIR", "/tmp");
        try {
            return FileChannel.open(
                    Path.of(directory, "quorumwatch-test-ports-" + System.getProperty("user.name")), CREATE, WRITE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
