package io.quorumwatch.source.check;

import io.quorumwatch.client.Failure;
import io.vertx.core.Future;
import io.vertx.core.net.ConnectOptions;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.pgclient.PgBuilder;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.SqlConnection;
import java.io.IOException;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.ArrayList;
import java.util.List;

/**
 * A login at one address of a PostgreSQL server.
 *
 * @param connection has failed if the server has responded and refused the login, which must not be repeated at another address
 */
record PostgresSession(Pool pool, Future<SqlConnection> connection) {

    /**
     * Races the server's addresses. A refused login waits for the first attempt, which may be slow or hang at an address where the server
     * admits the agent.
     */
    static Future<PostgresSession> open(CheckRun run, ConnectOptions to, PgConnectOptions settings) {
        List<Future<PostgresSession>> attempts = new ArrayList<>();
        return run.connect(
                to,
                at -> {
                    Future<PostgresSession> attempt = openAt(run, at, settings);
                    attempts.add(attempt);
                    return attempt.compose(session -> session.connection.succeeded()
                            ? attempt
                            : attempts.get(0).transform(firstEnded -> attempt));
                },
                PostgresSession::close);
    }

    /** Fails only if the server was not reached. */
    private static Future<PostgresSession> openAt(CheckRun run, ConnectOptions to, PgConnectOptions settings) {
        NetClientOptions transport = new NetClientOptions()
                .setProxyOptions(to.getProxyOptions())
                .setConnectTimeout(to.getTimeout())
                .setReadIdleTimeout((int) run.timeout().toSeconds() + Runner.MAX_POSTPONEMENTS + 1);
        // A host alone cannot carry both the address and the name that TLS verifies.
        PgConnectOptions server = new PgConnectOptions(settings) {
            @Override
            public SocketAddress getSocketAddress() {
                return to.getRemoteAddress();
            }
        };
        Pool pool = PgBuilder.pool()
                .with(transport)
                .connectingTo(server.setHost(to.getRemoteAddress().host()).setPort(to.getPort()))
                .using(run.vertx())
                .build();
        PostgresSession session = new PostgresSession(pool, pool.getConnection());
        return session.connection.transform(login -> {
            if (login.succeeded() || isFromServer(login.cause())) {
                return Future.succeededFuture(session);
            }
            var unused = session.close();
            return Future.failedFuture(login.cause());
        });
    }

    private static boolean isFromServer(Throwable failure) {
        return !(failure instanceof IOException
                || failure instanceof UnsupportedAddressTypeException
                || Failure.classify(failure).kind().isLocal());
    }

    /** Call it after the last query: a pool that is closed during a hung one never finishes closing. The idle timeout ends such a query. */
    Future<Void> close() {
        var unused = connection.compose(SqlConnection::close);
        return pool.close();
    }
}
