package io.quorumwatch.testing.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** Loopback ports on which nobody listens. */
public final class FreePorts {

    private static final int FIRST_STABLE_PORT = 20_000;
    private static final int STABLE_PORTS = 12_000;
    private static final AtomicInteger NEXT = new AtomicInteger(new Random().nextInt(STABLE_PORTS));

    private FreePorts() {}

    /** Ports below the ephemeral range, which no outgoing connection takes while their server is stopped. */
    public static List<Integer> takeStable(int count) {
        return Stream.generate(() -> FIRST_STABLE_PORT + NEXT.getAndIncrement() % STABLE_PORTS)
                .limit(STABLE_PORTS)
                .filter(FreePorts::isFree)
                .limit(count)
                .toList();
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException inUse) {
            return false;
        }
    }

    /**
     * As many different ports as asked for. They are held open together and then let go, so somebody else could take one before it
     * is used; the kernel hands out others first, which makes that unlikely.
     */
    public static List<Integer> take(int count) {
        List<ServerSocket> held = new ArrayList<>();
        try {
            for (int i = 0; i < count; i++) {
                held.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
            }
            return held.stream().map(ServerSocket::getLocalPort).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            held.forEach(FreePorts::release);
        }
    }

    private static void release(ServerSocket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
