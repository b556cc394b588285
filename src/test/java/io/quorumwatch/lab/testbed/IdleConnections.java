package io.quorumwatch.lab.testbed;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Uses up a server's limit for the agent's address, as a leaking client on the agent's host would. */
public final class IdleConnections {

    private IdleConnections() {}

    /** Servers close connections that stay silent or exceed the limit, so those are replaced. */
    public static Undo hold(List<Host> hosts, int port, int count) {
        return Undo.all(hosts.stream()
                .map(host -> hold(new InetSocketAddress(host.address(), port), count))
                .toList());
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

    private static void close(SocketChannel channel) {
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
