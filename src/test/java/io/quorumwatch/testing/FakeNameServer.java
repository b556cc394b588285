package io.quorumwatch.testing;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.datagram.DatagramPacket;
import io.vertx.core.datagram.DatagramSocket;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import io.vertx.core.parsetools.RecordParser;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A name server on the loopback address that says what a test tells it, by UDP and by TCP, down to the bytes. */
public final class FakeNameServer {

    public static final int A = 1;
    public static final int CNAME = 5;
    public static final int AAAA = 28;
    public static final int SRV = 33;

    public static final int SERVER_FAILURE = 2;
    public static final int NO_SUCH_NAME = 3;

    private static final int HEADER_BYTES = 12;
    private static final int TRUNCATED = 0x0200;

    private final NetServer tcp;
    private final DatagramSocket socket;
    private final Map<String, List<Buffer>> records = new ConcurrentHashMap<>();
    private final List<String> questions = new CopyOnWriteArrayList<>();
    private volatile int code;
    private volatile boolean silent;
    private volatile @Nullable String silentDomain;
    private volatile int mostByUdp = Integer.MAX_VALUE;

    private FakeNameServer(NetServer tcp, DatagramSocket socket) {
        this.tcp = tcp;
        this.socket = socket;
    }

    /** A name server on a free port that knows nothing. */
    public static FakeNameServer start(Vertx vertx) throws TimeoutException {
        return start(vertx, "127.0.0.1", 0);
    }

    public static FakeNameServer start(Vertx vertx, String host, int port) throws TimeoutException {
        NetServer tcp = vertx.createNetServer();
        DatagramSocket socket = vertx.createDatagramSocket();
        FakeNameServer server = new FakeNameServer(tcp, socket);
        await(tcp.connectHandler(server::converse).listen(port, host));
        await(socket.handler(server::answer).listen(tcp.actualPort(), host));
        return server;
    }

    private static <T> void await(Future<T> future) throws TimeoutException {
        T unused = future.await(Waiting.SECONDS, TimeUnit.SECONDS);
    }

    public int port() {
        return tcp.actualPort();
    }

    /** What was asked so far: type and name. */
    public List<String> questions() {
        return List.copyOf(questions);
    }

    /** From now on the name has exactly these records of the type. */
    public void knows(String name, int type, Buffer... data) {
        records.put(type + " " + name, List.of(data));
    }

    /** From now on every answer has this code; 0 is none. */
    public void failsWith(int responseCode) {
        code = responseCode;
    }

    /** From now on it says nothing, or speaks again. */
    public void isSilent(boolean nothing) {
        silent = nothing;
    }

    /** From now on, UDP queries for names in this domain get no reply. */
    public void ignores(String domain) {
        silentDomain = domain;
    }

    /** From now on no more than so many records fit into an answer by UDP; whoever wants all must ask again by TCP. */
    public void fitsByUdp(int records) {
        mostByUdp = records;
    }

    /** From now on it refuses TCP, as behind a firewall that knows of UDP only. */
    public void refusesTcp() throws TimeoutException {
        await(tcp.close());
    }

    public static Buffer srv(int priority, int port, String target) {
        return Buffer.buffer()
                .appendUnsignedShort(priority)
                .appendUnsignedShort(10)
                .appendUnsignedShort(port)
                .appendBuffer(name(target));
    }

    public static Buffer address(String literal) {
        try {
            return Buffer.buffer(InetAddress.getByName(literal).getAddress());
        } catch (UnknownHostException noLiteral) {
            throw new IllegalArgumentException(noLiteral);
        }
    }

    public static Buffer name(String name) {
        Buffer labels = Buffer.buffer();
        for (String label : name.split("\\.", -1)) {
            if (!label.isEmpty()) {
                labels.appendByte((byte) label.length()).appendString(label);
            }
        }
        return labels.appendByte((byte) 0);
    }

    private void answer(DatagramPacket packet) {
        Buffer answer = answer(packet.data(), mostByUdp);
        String domain = silentDomain;
        boolean ignored = domain != null
                && packet.data()
                        .toString(StandardCharsets.ISO_8859_1)
                        .contains(name(domain).toString());
        if (!silent && !ignored) {
            socket.send(answer, packet.sender().port(), packet.sender().host()).onFailure(lost -> {});
        }
    }

    /** By TCP the length stands before each message. */
    private void converse(NetSocket caller) {
        RecordParser parser = RecordParser.newFixed(2);
        parser.handler(new Handler<>() {
            private boolean length = true;

            @Override
            public void handle(Buffer part) {
                if (length) {
                    parser.fixedSizeMode(part.getUnsignedShort(0));
                } else {
                    parser.fixedSizeMode(2);
                    Buffer answer = answer(part, Integer.MAX_VALUE);
                    caller.write(Buffer.buffer()
                                    .appendUnsignedShort(answer.length())
                                    .appendBuffer(answer))
                            .onFailure(ignored -> {});
                }
                length = !length;
            }
        });
        NetSocket unused = caller.handler(parser);
    }

    private Buffer answer(Buffer query, int most) {
        StringBuilder name = new StringBuilder();
        int at = HEADER_BYTES;
        while (query.getByte(at) != 0) {
            int length = query.getByte(at);
            name.append(name.isEmpty() ? "" : ".")
                    .append(query.getString(at + 1, at + 1 + length, StandardCharsets.US_ASCII.name()));
            at += 1 + length;
        }
        int type = query.getUnsignedShort(at + 1);
        int end = at + 5;
        questions.add(type + " " + name);
        // As real ones do: whoever asks for anything of an alias is told that it is one.
        int told = records.containsKey(CNAME + " " + name) ? CNAME : type;
        @Nullable List<Buffer> known = records.get(told + " " + name);
        List<Buffer> all = known == null || code != 0 ? List.of() : known;
        List<Buffer> data = all.subList(0, Math.min(all.size(), most));
        Buffer answer = Buffer.buffer()
                .appendBuffer(query.slice(0, 2))
                .appendUnsignedShort(0x8180 | code | (data.size() < all.size() ? TRUNCATED : 0))
                .appendUnsignedShort(1)
                .appendUnsignedShort(data.size())
                .appendUnsignedShort(0)
                .appendUnsignedShort(0)
                .appendBuffer(query.slice(HEADER_BYTES, end));
        for (Buffer record : data) {
            answer.appendUnsignedShort(0xC00C)
                    .appendUnsignedShort(told)
                    .appendUnsignedShort(1)
                    .appendInt(60)
                    .appendUnsignedShort(record.length())
                    .appendBuffer(record);
        }
        return answer;
    }
}
