package io.quorumwatch.lab.zookeeper;

import io.quorumwatch.lab.testbed.Http;
import io.quorumwatch.lab.testbed.Testbed;
import io.quorumwatch.lab.testbed.Time;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import javax.net.SocketFactory;

/** Enough of ZooKeeper's client protocol for one write. The official client would retry, and so hide failures. */
final class ZooKeeperClient {

    private static final int SESSION_TIMEOUT_MILLIS = 10_000;
    private static final int PASSWORD_BYTES = 16;
    /** Not the root: once that has another child, setting its data makes ZooKeeper 3.9.4 report a digest mismatch. */
    private static final String ZNODE = "/lab";

    private static final int ALL_PERMISSIONS = 31;
    private static final int CREATE = 1;
    private static final int EXISTS = 3;

    private static final int SET_DATA = 5;
    private static final int RECONFIG = 16;
    private static final int NULL_STRING = -1;
    private static final int CLOSE_SESSION = -11;
    private static final int ANY_VERSION = -1;
    private static final int CONNECTION_LOSS = -4;
    private static final int NODE_EXISTS = -110;

    /** A reply starts with the request's id and a zxid. */
    private static final int ERROR_OFFSET = 12;

    private ZooKeeperClient() {}

    /** Creates the lab's znode for everyone, and returns whether it can be written. */
    static boolean create(SocketFactory sockets, InetSocketAddress server) {
        return execute(sockets, server, createRequest(ZNODE, "world", "anyone")) == 0
                || set(sockets, server, new byte[0]);
    }

    static boolean createRecord(SocketFactory sockets, InetSocketAddress server, int number) {
        return execute(sockets, server, createRequest(ZNODE + "/" + number, "world", "anyone")) == 0;
    }

    static boolean hasRecord(SocketFactory sockets, InetSocketAddress server, int number) {
        return execute(
                        sockets,
                        server,
                        ByteBuffer.allocate(64)
                                .putInt(1)
                                .putInt(EXISTS)
                                .put(text(ZNODE + "/" + number))
                                .put((byte) 0))
                == 0;
    }

    private static ByteBuffer createRequest(String path, String scheme, String id) {
        return ByteBuffer.allocate(256)
                .putInt(1)
                .putInt(CREATE)
                .put(text(path))
                .putInt(0)
                .putInt(1)
                .putInt(ALL_PERMISSIONS)
                .put(text(scheme))
                .put(text(id))
                .putInt(0);
    }

    private static ByteBuffer text(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(4 + bytes.length)
                .putInt(bytes.length)
                .put(bytes)
                .flip();
    }

    /** Sets the data of the lab's znode in a new session, and returns whether the server confirmed it in time. */
    static boolean set(SocketFactory sockets, InetSocketAddress server, byte[] data) {
        return execute(sockets, server, setDataRequest(data)) == 0;
    }

    /** Creates a znode for one digest user alone, and returns whether it exists. */
    static boolean createFor(SocketFactory sockets, InetSocketAddress server, String path, String digestId) {
        int code = execute(sockets, server, createRequest(path, "digest", digestId));
        return code == 0 || code == NODE_EXISTS;
    }

    /** Adds or changes a server, given as its line in the configuration. */
    static boolean reconfigure(InetSocketAddress server, String line) {
        byte[] joining = line.getBytes(StandardCharsets.UTF_8);
        ByteBuffer request = ByteBuffer.allocate(32 + joining.length)
                .putInt(1)
                .putInt(RECONFIG)
                .putInt(joining.length)
                .put(joining)
                .putInt(NULL_STRING)
                .putInt(NULL_STRING)
                .putLong(ANY_VERSION);
        return execute(SocketFactory.getDefault(), server, request) == 0;
    }

    /** Returns the reply's error code, which is 0 for success. */
    private static int execute(SocketFactory sockets, InetSocketAddress server, ByteBuffer request) {
        long deadline = Time.now() + Http.TIMEOUT.toMillis();
        try (Socket socket = sockets.createSocket()) {
            socket.bind(new InetSocketAddress(Testbed.CLIENT_ADDRESS, 0));
            socket.connect(server, (int) Http.TIMEOUT.toMillis());
            // The TLS handshake reads before the first reply is awaited.
            socket.setSoTimeout((int) Http.TIMEOUT.toMillis());
            send(socket, connectRequest());
            ByteBuffer unused = receive(socket, deadline);
            send(socket, request);
            int code = receive(socket, deadline).getInt(ERROR_OFFSET);
            send(socket, ByteBuffer.allocate(8).putInt(2).putInt(CLOSE_SESSION));
            return code;
        } catch (IOException failed) {
            return CONNECTION_LOSS;
        }
    }

    /** The protocol version, last zxid, timeout, session id, password and read-only flag. */
    private static ByteBuffer connectRequest() {
        return ByteBuffer.allocate(64)
                .putInt(0)
                .putLong(0)
                .putInt(SESSION_TIMEOUT_MILLIS)
                .putLong(0)
                .putInt(PASSWORD_BYTES)
                .put(new byte[PASSWORD_BYTES])
                .put((byte) 0);
    }

    private static ByteBuffer setDataRequest(byte[] data) {
        return ByteBuffer.allocate(32 + data.length)
                .putInt(1)
                .putInt(SET_DATA)
                .put(text(ZNODE))
                .putInt(data.length)
                .put(data)
                .putInt(ANY_VERSION);
    }

    private static void send(Socket socket, ByteBuffer message) throws IOException {
        message.flip();
        ByteBuffer frame = ByteBuffer.allocate(4 + message.remaining());
        socket.getOutputStream()
                .write(frame.putInt(message.remaining()).put(message).array());
    }

    private static ByteBuffer receive(Socket socket, long deadline) throws IOException {
        socket.setSoTimeout((int) Math.max(1, deadline - Time.now()));
        DataInputStream in = new DataInputStream(socket.getInputStream());
        byte[] message = new byte[in.readInt()];
        in.readFully(message);
        return ByteBuffer.wrap(message);
    }
}
