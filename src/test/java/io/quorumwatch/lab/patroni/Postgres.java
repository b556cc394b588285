package io.quorumwatch.lab.patroni;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Time;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Enough of PostgreSQL's protocol for one query over a new, trusted connection. */
final class Postgres {

    static final int PORT = 5432;

    private static final int PROTOCOL_VERSION = 3 << 16;

    /** A row starts with its number of columns and the length of the first. */
    private static final int VALUE_OFFSET = 6;

    private static final int SSL_REQUEST = 80877103;

    private final @Nullable SSLContext tls;

    Postgres(@Nullable SSLContext tls) {
        this.tls = tls;
    }

    /** The value of a query for one column, or "" if it returns no row. Empty if it fails or misses the deadline. */
    Optional<String> query(Host host, String sql, long deadline) {
        byte[] login = "user\0postgres\0\0".getBytes(UTF_8);
        byte[] query = (sql + "\0").getBytes(UTF_8);
        try (Socket tcp = new Socket();
                Socket socket = connect(tcp, host, deadline)) {
            DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            socket.setSoTimeout(remaining(deadline));
            send(
                    socket,
                    ByteBuffer.allocate(8 + login.length)
                            .putInt(8 + login.length)
                            .putInt(PROTOCOL_VERSION)
                            .put(login));
            String unused = readUntilReady(in);
            socket.setSoTimeout(remaining(deadline));
            send(
                    socket,
                    ByteBuffer.allocate(5 + query.length)
                            .put((byte) 'Q')
                            .putInt(4 + query.length)
                            .put(query));
            return Optional.of(readUntilReady(in));
        } catch (IOException failed) {
            return Optional.empty();
        }
    }

    private Socket connect(Socket tcp, Host host, long deadline) throws IOException {
        tcp.connect(new InetSocketAddress(host.address(), PORT), remaining(deadline));
        if (tls == null) {
            return tcp;
        }
        tcp.setSoTimeout(remaining(deadline));
        send(tcp, ByteBuffer.allocate(8).putInt(8).putInt(SSL_REQUEST));
        if (tcp.getInputStream().read() != 'S') {
            throw new IOException("no TLS");
        }
        return tls.getSocketFactory().createSocket(tcp, host.address(), PORT, true);
    }

    private static void send(Socket socket, ByteBuffer message) throws IOException {
        socket.getOutputStream().write(message.array(), message.arrayOffset(), message.position());
    }

    private static String readUntilReady(DataInputStream in) throws IOException {
        String value = "";
        while (true) {
            int type = in.readByte();
            byte[] body = new byte[in.readInt() - 4];
            in.readFully(body);
            if (type == 'Z') {
                return value;
            } else if (type == 'E') {
                throw new IOException(new String(body, UTF_8));
            } else if (type == 'D') {
                value = new String(body, VALUE_OFFSET, body.length - VALUE_OFFSET, UTF_8);
            }
        }
    }

    private static int remaining(long deadline) {
        return (int) Math.max(1, deadline - Time.now());
    }
}
