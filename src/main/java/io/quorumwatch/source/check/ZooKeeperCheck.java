package io.quorumwatch.source.check;

import io.quorumwatch.bus.ClientCheck.Fault;
import io.quorumwatch.bus.ClientCheck.Kind;
import io.quorumwatch.client.Requests;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import java.net.ProtocolException;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Opens a ZooKeeper session, sends a sync through the leader or sets one znode, reads the votes, and closes the session. The official client is not used
 * because it starts two threads per session and reconnects by itself, which hides the failures that a check must report.
 */
final class ZooKeeperCheck implements Check {

    private static final String ZNODE = "/quorumwatch";
    private static final int CREATE = 1;
    private static final int GET_DATA = 4;
    private static final int SET_DATA = 5;
    private static final int SYNC = 9;
    private static final int AUTH = 100;
    private static final int CLOSE = -11;
    private static final int ALL_PERMISSIONS = 31;
    private static final int SESSION_MILLIS = 10_000;
    private static final int MAX_REPLY_BYTES = 16 * 1024;

    // Offsets in a reply, including its length.
    private static final int SESSION_ID = 12;
    private static final int ERROR_CODE = 16;
    private static final int DATA_LENGTH = 20;
    private static final int NO_NODE = -101;
    private static final int NODE_EXISTS = -110;
    private static final Map<Integer, String> DENIALS =
            Map.of(-102, "NoAuth", -114, "InvalidACL", -115, "AuthFailed", -124, "AuthRequired", -125, "QuotaExceeded");

    /** It is kept, because each client loads the TLS key again, which takes seconds on a busy host. */
    private @Nullable NetClient client;

    @Override
    public Future<CheckResult> run(CheckRun run) {
        NetClient tcp = client == null ? run.vertx().createNetClient() : client;
        client = tcp;
        return run.connectOptions()
                .compose(to -> run.parameters().number("secure-client-port", 0) > 0
                        ? run.tls().map(tls -> to.setSsl(true).setSslOptions(tls))
                        : Future.succeededFuture(to))
                .compose(to -> run.connect(to, tcp::connect, NetSocket::close))
                .recover(thrown -> Future.failedFuture(Requests.namingProxy(run.endpoint(), thrown)))
                .compose(socket -> converse(run, new Connection(run, socket)));
    }

    private Future<CheckResult> converse(CheckRun run, Connection connection) {
        // The protocol version, last zxid, timeout, session id, password and read-only flag.
        return connection
                .exchange(encode(0, 0L, SESSION_MILLIS, 0L, "\0".repeat(16)).appendByte((byte) 0))
                .compose(session -> (run.kind() == Kind.WRITE ? write(run, connection) : connection.call(1, SYNC, "/"))
                        .map(ZooKeeperCheck::result)
                        .compose(result -> result.equals(CheckResult.PASSED)
                                ? readVotes(connection, session).map(CheckResult::passed)
                                : Future.succeededFuture(result))
                        .compose(
                                result -> connection.call(2, CLOSE).transform(closed -> Future.succeededFuture(result)))
                        .otherwise(thrown -> CheckResult.interrupted(thrown, "the server closed the session")))
                .recover(thrown -> thrown instanceof ProtocolException
                        ? Future.succeededFuture(CheckResult.of(
                                Fault.SETTINGS,
                                "port " + run.endpoint().port() + " does not speak ZooKeeper's protocol"))
                        : Future.failedFuture(thrown));
    }

    /** The server answers this from its own memory. A failure only leaves the signals out. */
    private static Future<Map<String, Double>> readVotes(Connection connection, Buffer session) {
        return connection
                .exchange(encode(3, GET_DATA, "/zookeeper/config").appendByte((byte) 0))
                .map(reply -> reply.getInt(ERROR_CODE) != 0
                        ? Map.<String, Double>of()
                        : ZooKeeperVotes.signals(
                                reply.getString(DATA_LENGTH + 4, DATA_LENGTH + 4 + reply.getInt(DATA_LENGTH)),
                                session.getUnsignedByte(SESSION_ID)))
                .otherwise(Map.of());
    }

    /** Creates the znode if it is missing: for the digest user alone, if there is one. */
    private static Future<Integer> write(CheckRun run, Connection connection) {
        String user = run.hasOwnCredentials() ? run.endpoint().access().basicUser() : null;
        Future<Integer> login = user == null
                ? Future.succeededFuture(0)
                : run.password().compose(password -> connection.call(-4, AUTH, 0, "digest", user + ":" + password));
        return login.compose(
                        code -> code != 0 ? Future.succeededFuture(code) : connection.call(1, SET_DATA, ZNODE, "", -1))
                .compose(code -> code != NO_NODE
                        ? Future.succeededFuture(code)
                        : connection.call(
                                1,
                                CREATE,
                                ZNODE,
                                "",
                                1,
                                ALL_PERMISSIONS,
                                user == null ? "world" : "auth",
                                "anyone",
                                0));
    }

    private static CheckResult result(int code) {
        if (DENIALS.containsKey(code)) {
            return CheckResult.of(Fault.ACCESS, DENIALS.get(code));
        }
        return code == 0 || code == NODE_EXISTS ? CheckResult.PASSED : CheckResult.failed("ZooKeeper error " + code);
    }

    private static Buffer encode(Object... fields) {
        Buffer buffer = Buffer.buffer();
        for (Object field : fields) {
            if (field instanceof String text) {
                byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
                buffer.appendInt(bytes.length).appendBytes(bytes);
            } else if (field instanceof Long number) {
                buffer.appendLong(number);
            } else {
                buffer.appendInt((Integer) field);
            }
        }
        return buffer;
    }

    /** Exchanges length-prefixed messages, one at a time. */
    private static final class Connection {

        private final NetSocket socket;
        private Buffer received = Buffer.buffer();
        private Promise<Buffer> reply = Promise.promise();

        Connection(CheckRun run, NetSocket socket) {
            this.socket = socket;
            run.onEnd(socket::close);
            run.onConnected(socket.sslSession(), !run.endpoint().access().insecureSkipVerify());
            socket.handler(this::receive);
            socket.exceptionHandler(thrown -> reply.tryFail(thrown));
            socket.closeHandler(closed -> reply.tryFail(new ClosedChannelException()));
        }

        private void receive(Buffer bytes) {
            int length = received.appendBuffer(bytes).length() < 4 ? 0 : received.getInt(0);
            if (length < 0 || length > MAX_REPLY_BYTES || received.length() > 4 + MAX_REPLY_BYTES) {
                reply.tryFail(new ProtocolException());
                var unused = socket.close();
            } else if (received.length() >= 4 + length) {
                reply.tryComplete(received);
            }
        }

        Future<Buffer> exchange(Buffer request) {
            Promise<Buffer> next = Promise.promise();
            reply = next;
            received = Buffer.buffer();
            var unused =
                    socket.write(encode(request.length()).appendBuffer(request)).onFailure(next::tryFail);
            return next.future();
        }

        /** Sends a request id, an operation and its arguments. Returns the error code, which follows the length, id and zxid. */
        Future<Integer> call(Object... fields) {
            return exchange(encode(fields)).map(bytes -> bytes.getInt(ERROR_CODE));
        }
    }
}
