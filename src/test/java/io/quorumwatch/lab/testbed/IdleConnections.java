package io.quorumwatch.lab.testbed;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;

/** Uses up a server's limit for the agent's address, as a leaking client on the agent's host would. */
public final class IdleConnections {

    private IdleConnections() {}

    /** Servers close connections that stay silent or exceed the limit, so those are replaced. */
    public static Undo hold(List<Host> hosts, int port, int count) {
        return Undo.all(hosts.stream()
                .map(host -> hold(new InetSocketAddress(host.address(), port), count))
                .toList());
    }

    /** For a server that counts a connection only after its TLS handshake, and then keeps it. Each second, it gets more until it rejects one. */
    public static Undo holdAfterHandshake(List<Host> hosts, int port, int count) {
        List<Socket> open = new ArrayList<>();
        Undo refill = Time.repeat(Duration.ofSeconds(1), () -> {
            for (Host host : hosts) {
                Stream.generate(() -> handshake(host, port))
                        .limit(count)
                        .takeWhile(Optional::isPresent)
                        .forEach(socket -> open.add(socket.orElseThrow()));
            }
        });
        return Undo.all(List.of(refill, () -> open.forEach(IdleConnections::close)));
    }

    /** For the agent's own port. An occasional request keeps its idle timeout from closing them. */
    static Undo keepAlive(InetSocketAddress agent, int count) {
        List<SocketChannel> open =
                Stream.generate(() -> connect(agent)).limit(count).toList();
        Undo requests = Time.repeat(Duration.ofSeconds(10), () -> open.forEach(IdleConnections::request));
        return Undo.all(List.of(requests, () -> open.forEach(IdleConnections::close)));
    }

    private static void request(SocketChannel channel) {
        try {
            channel.write(StandardCharsets.US_ASCII.encode("GET /readyz HTTP/1.1\r\nHost: localhost\r\n\r\n"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<Socket> handshake(Host host, int port) {
        try {
            SSLSocket socket = (SSLSocket) host.newSocket(port);
            socket.connect(new InetSocketAddress(host.address(), port));
            socket.setSoTimeout((int) Http.TIMEOUT.toMillis());
            socket.startHandshake();
            // Closing would otherwise wait that long for the server.
            socket.setSoTimeout(1);
            return Optional.of(socket);
        } catch (IOException rejected) {
            return Optional.empty();
        }
    }

    private static Undo hold(InetSocketAddress server, int count) {
        List<SocketChannel> open = new ArrayList<>();
        Undo refill = Time.repeat(Duration.ofMillis(200), () -> {
            open.removeIf(IdleConnections::closeIfEnded);
            while (open.size() < count) {
                open.add(connect(server));
            }
        });
        return Undo.all(List.of(refill, () -> open.forEach(IdleConnections::close)));
    }

    private static SocketChannel connect(InetSocketAddress server) {
        try {
            SocketChannel channel = SocketChannel.open(server);
            channel.configureBlocking(false);
            return channel;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean closeIfEnded(SocketChannel channel) {
        boolean ended;
        try {
            ended = channel.read(ByteBuffer.allocate(1024)) < 0;
        } catch (IOException reset) {
            ended = true;
        }
        if (ended) {
            close(channel);
        }
        return ended;
    }

    private static void close(Closeable channel) {
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
