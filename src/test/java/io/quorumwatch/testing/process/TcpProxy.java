package io.quorumwatch.testing.process;

import io.quorumwatch.config.ListenAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * A loopback TCP proxy that simulates a network partition. Blocked connections stay open and carry nothing, as when packets are dropped.
 * Blocking by process needs Linux.
 */
public final class TcpProxy implements AutoCloseable {

    private final ServerSocket server;
    private final int target;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final AtomicLong bytes = new AtomicLong();
    private Predicate<Socket> blocked = client -> false;

    /** Starts a proxy for a loopback port. */
    public TcpProxy(int target) {
        this.target = target;
        try {
            server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        threads.execute(this::accept);
    }

    public ListenAddress address() {
        return new ListenAddress("127.0.0.1", server.getLocalPort());
    }

    /** Returns the bytes forwarded in both directions. */
    public long bytes() {
        return bytes.get();
    }

    public void blockAll() {
        setRule(client -> true);
    }

    /** Blocks the existing and future connections of one process. */
    public void block(ChildProcess process) {
        Map<Socket, Boolean> owned = new HashMap<>();
        setRule(client -> owned.computeIfAbsent(
                client, key -> ProcessSockets.of(process.pid()).isClient(client)));
    }

    public void unblock() {
        setRule(client -> false);
    }

    private synchronized void setRule(Predicate<Socket> rule) {
        blocked = rule;
        notifyAll();
    }

    private synchronized void awaitUnblocked(Socket client) throws InterruptedException {
        while (blocked.test(client)) {
            wait();
        }
    }

    private void accept() {
        try {
            while (true) {
                Socket client = server.accept();
                sockets.add(client);
                threads.execute(() -> serve(client));
            }
        } catch (IOException | RejectedExecutionException e) {
            // The proxy was closed.
        }
    }

    private void serve(Socket client) {
        try (client;
                Socket upstream = new Socket()) {
            awaitUnblocked(client);
            upstream.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), target));
            threads.execute(() -> copy(upstream, client, client));
            copy(client, upstream, client);
        } catch (IOException | InterruptedException | RejectedExecutionException e) {
            // The target is down or the proxy was closed; the client sees its connection close.
        } finally {
            sockets.remove(client);
        }
    }

    private void copy(Socket from, Socket to, Socket client) {
        byte[] buffer = new byte[32 * 1024];
        try (to) {
            to.setTcpNoDelay(true);
            for (int count = from.getInputStream().read(buffer);
                    count >= 0;
                    count = from.getInputStream().read(buffer)) {
                awaitUnblocked(client);
                to.getOutputStream().write(buffer, 0, count);
                bytes.addAndGet(count);
            }
            awaitUnblocked(client);
        } catch (IOException | InterruptedException e) {
            // One side has gone, and the other one is now closed too.
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        try {
            server.close();
            for (Socket socket : sockets) {
                socket.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
