package io.quorumwatch.source.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorumwatch.bus.ClientCheck.Fault;
import io.quorumwatch.bus.ClientCheck.Kind;
import io.quorumwatch.client.Failure;
import io.quorumwatch.client.Requests;
import io.quorumwatch.config.MemberConfig.Access;
import io.quorumwatch.internal.PostgresTap;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.ConnectOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.PgException;
import io.vertx.pgclient.SslMode;
import io.vertx.sqlclient.ClosedConnectionException;
import io.vertx.sqlclient.SqlConnection;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Checks PostgreSQL's own port: a write commits one row, and any other kind starts a login without credentials, as pg_isready does. */
final class PostgresCheck implements Check {

    /**
     * One transaction. Its settings are local, because PgBouncer rejects them as startup parameters and shares sessions.
     *
     * <p>A commit that waits for a standby or a disk outlives its client, and keeps its locks. Later checks wait for its advisory lock and
     * end at their statement timeout, so they neither use up the server's connections nor mistake it for another client's lock on the row.
     *
     * <p>The row fits into its page even on a full disk, where inserts fail. So the series exceeds the smallest {@code work_mem}, and needs
     * 70 kB of new space for a temporary file. Unlike a temporary table, that changes no catalog and needs no privilege.
     */
    private static final String WRITE = """
            SET LOCAL statement_timeout = '4s'; SET LOCAL lock_timeout = 0; SELECT pg_advisory_xact_lock(1903652725, {row});
            SET LOCAL lock_timeout = '2s'; SET LOCAL work_mem = '64kB'; SET LOCAL temp_tablespaces = '';
            INSERT INTO quorumwatch SELECT {row} + min(n), now() FROM generate_series(1, 5000) n
            ON CONFLICT (id) DO UPDATE SET at = excluded.at""";

    private static final String READ_ONLY_ROLE = """
            SELECT FROM pg_settings
            WHERE name = 'default_transaction_read_only' AND setting = 'on' AND source IN ('user', 'database user')""";

    private static final int PROTOCOL_VERSION = 3 << 16;
    private static final int SSL_REQUEST = 80_877_103;
    private static final int MAX_BYTES = 16 * 1024;

    /** Agents that shared a row would wait for each other's commits, and time out on a disk that is merely slow. */
    private final int row = ThreadLocalRandom.current().nextInt(100);

    /** It is kept, because each client loads the TLS key again. */
    private @Nullable NetClient client;

    /** Whether pg_hba.conf has ever admitted the login. Until then a rejection is expected, and shows that the server responds. */
    private boolean admitted;

    @Override
    public Future<CheckResult> run(CheckRun run) {
        if (run.kind() == Kind.WRITE && !run.hasOwnCredentials()) {
            return Future.succeededFuture(CheckResult.of(Fault.SETTINGS, "write-check has no basic-auth"));
        }
        if (mode(run).equals("verify-ca") && run.endpoint().access().caFile() == null) {
            // It checks no name, so any publicly trusted certificate would get the password.
            return Future.succeededFuture(
                    CheckResult.of(Fault.SETTINGS, "postgres-sslmode verify-ca needs ca-file under tls"));
        }
        boolean tls = !mode(run).matches("disable|allow");
        return attempt(run, tls)
                .compose(first -> mode(run).matches("allow|prefer")
                                && (first.fault() == Fault.TLS || first.fault() == Fault.ACCESS)
                        // As in libpq. If both attempts are rejected, the one that got further explains why.
                        ? attempt(run, !tls)
                                .map(second -> isWrongTransport(second) && first.fault() != Fault.TLS ? first : second)
                        : Future.succeededFuture(first));
    }

    @Override
    public String host(CheckRun run) {
        return mode(run).equals("verify-full")
                ? run.endpoint().name()
                : run.endpoint().host();
    }

    private static boolean isWrongTransport(CheckResult result) {
        return result.fault() == Fault.TLS || String.valueOf(result.error()).contains("pg_hba.conf");
    }

    private Future<CheckResult> attempt(CheckRun run, boolean tls) {
        if (tls && run.kind() == Kind.WRITE && run.endpoint().access().client().proxy() != null) {
            // The client library never starts TLS in a tunnel, and its timeout would look like the server's.
            return Future.succeededFuture(CheckResult.of(
                    Fault.SETTINGS,
                    "TLS does not work through proxy-url; connect directly, or set postgres-sslmode to disable"));
        }
        return (tls ? tls(run) : Future.<ClientSSLOptions>succeededFuture())
                .compose(ssl -> run.connectOptions().compose(to -> {
                    // The client library verifies the host that it connects to, and a certificate does not name a pod's
                    // address.
                    if (mode(run).equals("verify-full")) {
                        to.setRemoteAddress(SocketAddress.inetSocketAddress(to.getPort(), host(run)))
                                .setHost(host(run));
                    }
                    return run.kind() == Kind.WRITE ? write(run, to, ssl) : login(run, to, ssl);
                }))
                .otherwise(thrown -> CheckResult.of(Requests.namingProxy(run.endpoint(), thrown)));
    }

    /** As in libpq, every mode sends the client certificate, and {@code require} verifies the server if there is a CA. */
    private static Future<ClientSSLOptions> tls(CheckRun run) {
        Access access = run.endpoint().access();
        boolean verifies = mode(run).startsWith("verify")
                || (mode(run).equals("require") && access.caFile() != null && !access.insecureSkipVerify());
        return run.tls()
                .map(ssl -> ssl.setTrustAll(!verifies)
                        .setHostnameVerificationAlgorithm(mode(run).equals("verify-full") ? "HTTPS" : ""));
    }

    private static String mode(CheckRun run) {
        return Objects.requireNonNullElse(run.parameters().text("postgres-sslmode"), "prefer");
    }

    private static String database(CheckRun run) {
        return Objects.requireNonNullElse(run.parameters().text("postgres-database"), "postgres");
    }

    private Future<CheckResult> login(CheckRun run, ConnectOptions to, @Nullable ClientSSLOptions ssl) {
        byte[] login = ("user\0quorumwatch\0database\0" + database(run) + "\0\0").getBytes(UTF_8);
        Buffer startup = Buffer.buffer()
                .appendInt(8 + login.length)
                .appendInt(PROTOCOL_VERSION)
                .appendBytes(login);
        client = client == null ? run.vertx().createNetClient() : client;
        return run.connect(to, client::connect, NetSocket::close).compose(socket -> {
            run.onEnd(socket::close);
            Promise<CheckResult> result = Promise.promise();
            Buffer received = Buffer.buffer();
            socket.exceptionHandler(result::tryFail)
                    .closeHandler(closed -> result.tryFail(new ClosedChannelException()));
            socket.handler(chunk -> {
                if (ssl != null && received.length() == 0 && chunk.toString().matches("[SN]")) {
                    upgrade(run, socket, ssl, chunk)
                            .compose(ready -> socket.write(startup))
                            .onFailure(result::tryFail);
                } else {
                    read(
                            received.appendBuffer(chunk, 0, Math.min(chunk.length(), MAX_BYTES - received.length())),
                            result);
                }
            });
            var unused = socket.write(
                    ssl == null ? startup : Buffer.buffer().appendInt(8).appendInt(SSL_REQUEST));
            return result.future();
        });
    }

    private static Future<Void> upgrade(CheckRun run, NetSocket socket, ClientSSLOptions ssl, Buffer offer) {
        if (offer.getByte(0) == 'S') {
            return socket.upgradeToSsl(ssl)
                    .onSuccess(upgraded -> run.onConnected(socket.sslSession(), !ssl.isTrustAll()));
        }
        return mode(run).equals("prefer")
                ? Future.succeededFuture()
                : Future.failedFuture(new SSLException("the server does not use TLS"));
    }

    /** A request for a password passes. Without one, the server may still refuse the session before it is ready for a query. */
    private void read(Buffer received, Promise<CheckResult> result) {
        String text = received.toString(UTF_8);
        CheckResult refusal = PostgresErrors.find(text);
        admitted |= text.startsWith("R\0");
        if (refusal != null) {
            boolean lockedOut = admitted && text.startsWith("E") && refusal.fault() == Fault.ACCESS;
            boolean expected = refusal.fault() == Fault.ACCESS || refusal.fault() == Fault.SETTINGS;
            result.tryComplete(expected && !lockedOut ? CheckResult.PASSED : refusal);
        } else if (text.startsWith("Ecould not fork")) {
            result.tryComplete(CheckResult.of(Fault.CONNECTION_LIMIT, text.substring(1)));
        } else if (!text.matches("(?s)[RE](\0.*)?")) {
            result.tryComplete(CheckResult.of(Fault.SETTINGS, "the port does not speak PostgreSQL's protocol"));
        } else if (text.contains("Z\0\0\0\5")
                || (text.startsWith("R") && received.length() >= 9 && received.getInt(5) != 0)) {
            result.tryComplete(CheckResult.PASSED);
        }
    }

    /** A fatal error, as PgBouncer sends without a server, reaches the caller only as a closed connection. */
    private Future<CheckResult> commit(CheckRun run, SqlConnection connection, @Nullable ClientSSLOptions ssl) {
        run.onConnected(PostgresTap.sslSession(connection), ssl != null && !ssl.isTrustAll());
        Buffer received = PostgresTap.attach(connection, MAX_BYTES);
        return connection
                .query(WRITE.replace("{row}", "" + row))
                .execute()
                .compose(committed -> {
                    run.run().onResponse();
                    return PostgresArchiver.read(connection).map(CheckResult::passed);
                })
                .recover(thrown -> {
                    if (thrown instanceof PgException error) {
                        return explain(PostgresErrors.classify(error), connection);
                    }
                    CheckResult lastError = PostgresErrors.find(received.toString(UTF_8));
                    return lastError == null ? Future.failedFuture(thrown) : Future.succeededFuture(lastError);
                });
    }

    /** A read-only server and a read-only role give the same error. */
    private static Future<CheckResult> explain(CheckResult result, SqlConnection connection) {
        if (result.fault() != Fault.READ_ONLY) {
            return Future.succeededFuture(result);
        }
        return connection
                .query(READ_ONLY_ROLE)
                .execute()
                .map(rows -> rows.size() == 0
                        ? result
                        : CheckResult.of(Fault.ACCESS, "default_transaction_read_only is set for the check's role"))
                .otherwise(result);
    }

    private Future<CheckResult> write(CheckRun run, ConnectOptions to, @Nullable ClientSSLOptions ssl) {
        return run.password()
                .compose(password -> PostgresSession.open(run, to, settings(run, password, ssl))
                        .compose(session -> session.connection()
                                .compose(connection -> commit(run, connection, ssl))
                                .andThen(ended -> {
                                    var unused = session.close();
                                }))
                        .recover(thrown -> classify(thrown, run, to, ssl)));
    }

    private static PgConnectOptions settings(CheckRun run, String password, @Nullable ClientSSLOptions ssl) {
        return new PgConnectOptions()
                .setDatabase(database(run))
                .setUser(run.endpoint().access().basicUser())
                .setPassword(password)
                .setSslMode(ssl == null ? SslMode.DISABLE : SslMode.REQUIRE)
                .setSslOptions(ssl)
                .setProperties(Map.of("application_name", "quorumwatch", "client_encoding", "utf8"));
    }

    private Future<CheckResult> classify(
            Throwable thrown, CheckRun run, ConnectOptions to, @Nullable ClientSSLOptions ssl) {
        if (thrown instanceof PgException error) {
            return Future.succeededFuture(PostgresErrors.classify(error));
        }
        if (thrown instanceof IOException || thrown instanceof ClosedConnectionException) {
            return Future.failedFuture(thrown instanceof IOException ? thrown : new ClosedChannelException());
        }
        if (Failure.classify(thrown).kind().isLocal()) {
            return Future.failedFuture(thrown);
        }
        CheckResult unexplained =
                CheckResult.of(ssl == null ? Fault.SETTINGS : Fault.TLS, String.valueOf(thrown.getMessage()));
        // The client library drops the cause of a failed TLS handshake, so it takes another one to learn it.
        return ssl == null || mode(run).equals("prefer")
                ? Future.succeededFuture(unexplained)
                : login(run, to, ssl).map(unexplained);
    }
}
