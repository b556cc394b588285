package io.quorumwatch.source.scrape;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.ClientCheck.Fault;
import io.quorumwatch.bus.ClientCheck.Outcome;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.check.Checker;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.source.scrape.reader.LookReader;
import io.quorumwatch.testing.CustomProfiles;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.FreePorts;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.ServerSSLOptions;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The server sends one prepared response to the start of a login. */
@ExtendWith(VertxExtension.class)
@Tag("slow")
class PostgresCheckVertxTest {

    private static final byte TLS_HANDSHAKE = 22;
    private static final String TLS = "src/test/resources/tls/";
    private static final String LOGIN = "write-check: {basic-auth: {username: u, password: p}},";

    private final BlockingQueue<ClientCheck> results = new LinkedBlockingQueue<>();
    private final List<String> received = new CopyOnWriteArrayList<>();
    private volatile Buffer response = authentication(10);
    private Vertx vertx;
    private NetServer server;

    @BeforeEach
    void listen(Vertx vertx) {
        this.vertx = vertx;
        server = vertx.createNetServer()
                .connectHandler(socket -> socket.handler(login -> {
                    received.add(login.toString());
                    var unused = login.getByte(0) == TLS_HANDSHAKE ? socket.close() : socket.write(response);
                }))
                .listen(FreePorts.takeStable(1).get(0), "127.0.0.1")
                .await();
    }

    @Test
    void aRequestForAPasswordPassesAndGetsNone() throws Exception {
        assertThat(first("connect", "basic-auth: {username: u, password: secret},")
                        .passed())
                .isTrue();
        assertThat(received).singleElement().asString().contains("quorumwatch").doesNotContain("secret");
    }

    @ParameterizedTest
    @CsvSource({
        "connect, 28000, ClientAuthentication, no pg_hba.conf entry, PASSED,",
        "connect, 3D000, InitPostgres, database does not exist, PASSED,",
        "connect, 53300, InitProcess, too many clients already, FAILED, CONNECTION_LIMIT",
        "connect, 57P03, ProcessStartupPacket, starting up, FAILED, UNAVAILABLE",
        "connect, 08P01, , no more connections allowed (max_client_conn), FAILED, CONNECTION_LIMIT",
        "connect, 08P01, , SSL required, DENIED, TLS",
        "write, 28P01, auth_failed, password authentication failed, DENIED, ACCESS",
        "write, 42501, aclcheck_error, permission denied, DENIED, ACCESS",
        "write, 42501, mdopenfork, could not open file: Read-only file system, FAILED, DATA_FILES",
        "write, 42501, mdopenfork, could not open file base/5/1259: Permission denied, FAILED, DATA_FILES",
        "connect, 42501, load_relmap_file, could not open file global/pg_filenode.map: Permission denied, FAILED, DATA_FILES",
        "write, 42501, InitPostgres, could not access directory base/5: Permission denied, FAILED, DATA_FILES",
        "write, 58P01, mdopenfork, could not open file base/5/1259: No such file or directory, FAILED, DATA_FILES",
        "write, 58P01, internal_load_library, could not access file auto_explain, FAILED,",
        "write, 58030, mdread, could not read block 0: Input/output error, FAILED, DATA_FILES",
        "write, 08P01, , database \"shop\" is disabled, FAILED, POOL_DISABLED",
        "write, 08P01, , database does not allow connections: shop, FAILED, POOL_DISABLED",
        "write, 08P01, , 'cached error: could not open file base/5/1259: Permission denied', FAILED, DATA_FILES",
        "write, 42P01, parserOpenTable, relation does not exist, DENIED, SETTINGS",
        "write, 53100, BufFileDumpBuffer, No space left on device, FAILED, NO_SPACE",
        "write, 53300, InitPostgres, remaining connection slots are reserved, FAILED, CONNECTION_LIMIT",
        "write, 53300, InitializeSessionUserId, too many connections for role, DENIED, ACCESS",
        "write, 55000, CheckMyDatabase, not currently accepting connections, DENIED, ACCESS",
        "write, 53400, FileWrite, exceeds temp_file_limit, DENIED, SETTINGS",
        "write, 08P01, , pgbouncer cannot connect to server, FAILED,",
        "write, 08P01, , client connections exceeded (max_user_client_connections), DENIED, ACCESS",
        "write, 08P01, , no such database: shop, DENIED, SETTINGS",
        "write, XX001, ReadBuffer_common, invalid page, FAILED,"
    })
    void classifiesAnError(String kind, String state, String routine, String message, Outcome outcome, Fault fault)
            throws Exception {
        response = error(state, message + (routine == null ? "" : "\0Ffile.c\0L1\0R" + routine));

        ClientCheck check = first(kind, LOGIN);

        assertThat(check.outcome()).isEqualTo(outcome);
        assertThat(check.fault()).isEqualTo(fault);
        assertThat(check.error()).isEqualTo(outcome == Outcome.PASSED ? null : message);
    }

    @ParameterizedTest
    @CsvSource({"connect", "write"})
    void goesThroughTheProxy(String kind) throws Exception {
        response = Buffer.buffer("HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\n\r\n");
        int port = server.actualPort();

        ClientCheck check = first(kind, LOGIN + "proxy-url: 'http://127.0.0.1:" + port + "',");

        assertThat(received).singleElement().asString().startsWith("CONNECT 127.0.0.1:" + port);
        assertThat(check.fault()).isEqualTo(Fault.UNREACHABLE);
        assertThat(check.error()).startsWith("via proxy");
    }

    @ParameterizedTest
    @CsvSource({"postgres-port: 70000, 65535", "postgres-sslmode: requir, verify-full"})
    void aWrongParameterIsRejectedAtStart(String parameter, String allowed) {
        assertThatThrownBy(() -> first("connect", "parameters: {" + parameter + "},"))
                .hasMessageContaining(allowed);
    }

    @ParameterizedTest
    @CsvSource({"connect failed", "the database system is in recovery mode"})
    void anErrorJustBeforeTheServerClosesIsKept(String cached) throws Exception {
        String message = "server login has been failing, cached error: " + cached + " (server_login_retry)";
        String encoding = "client_encoding\0UTF8\0";
        Buffer ready = authentication(0)
                .appendString("S")
                .appendInt(4 + encoding.length())
                .appendString(encoding)
                .appendString("Z")
                .appendInt(5)
                .appendString("I");
        server = vertx.createNetServer()
                .connectHandler(socket -> socket.handler(request -> {
                    var unused = request.getByte(0) == 'Q' ? socket.end(error("08P01", message)) : socket.write(ready);
                }))
                .listen(FreePorts.takeStable(1).get(0), "127.0.0.1")
                .await();

        ClientCheck check = first("write", LOGIN);

        assertThat(check.fault()).isEqualTo(Fault.UNAVAILABLE);
        assertThat(check.error()).isEqualTo(message);
    }

    @ParameterizedTest
    @CsvSource({"connect", "write"})
    void recognizesATranslatedFileErrorByItsModule(String kind) throws Exception {
        response = error("42501", "konnte Datei nicht lesen: Keine Berechtigung\0Ddetail\0Fmd.c\0L1\0Rmdopenfork");

        assertThat(first(kind, LOGIN).fault()).isEqualTo(Fault.DATA_FILES);
    }

    @Test
    void aWriteWithTlsThroughAProxyIsASetupProblemAndNoTimeout() throws Exception {
        ClientCheck check = first(
                "write",
                LOGIN + "parameters: {postgres-sslmode: prefer}, proxy-url: 'http://127.0.0.1:" + server.actualPort()
                        + "',");

        assertThat(check.fault()).isEqualTo(Fault.SETTINGS);
        assertThat(check.error()).contains("proxy-url");
    }

    @Test
    void verifyCaDoesNotTrustEveryPublicAuthority() throws Exception {
        assertThat(first("write", LOGIN + "parameters: {postgres-sslmode: verify-ca},")
                        .error())
                .contains("needs ca-file");
        assertThat(received).isEmpty();
    }

    @Test
    void aTrustedLoginCanStillBeRefused() throws Exception {
        response = authentication(0).appendBuffer(error("53300", "too many clients"));

        assertThat(first("connect", "").outcome()).isEqualTo(Outcome.FAILED);
    }

    @Test
    void anotherProtocolSaysNothingAboutPostgres() throws Exception {
        response = Buffer.buffer("HTTP/1.0 400 Bad Request\r\n\r\n");

        assertThat(first("connect", "").outcome()).isEqualTo(Outcome.DENIED);
    }

    @ParameterizedTest
    @CsvSource({"N", "S"})
    void aFailedTlsHandshakeIsNoOutage(String offer) throws Exception {
        response = Buffer.buffer(offer);

        assertThat(first("write", LOGIN + "parameters: {postgres-sslmode: require},")
                        .outcome())
                .isEqualTo(Outcome.DENIED);
    }

    @ParameterizedTest
    @CsvSource({"expired, FAILED, its certificate has expired", "member, DENIED, not signed by a trusted authority"})
    void onlyAnExpiredCertificateFailsOtherClients(String name, Outcome outcome, String error) throws Exception {
        ServerSSLOptions ssl = new ServerSSLOptions()
                .setKeyCertOptions(
                        new PemKeyCertOptions().setCertPath(TLS + name + ".pem").setKeyPath(TLS + "member.key"));
        server = vertx.createNetServer()
                .connectHandler(socket -> socket.handler(request -> {
                    var unused = socket.upgradeToSsl(ssl, Buffer.buffer("S"));
                }))
                .listen(FreePorts.takeStable(1).get(0), "127.0.0.1")
                .await();

        ClientCheck check = first(
                "write",
                LOGIN + "parameters: {postgres-sslmode: verify-ca}, tls: {ca-file: "
                        + Path.of(TLS, "old-authority.pem").toAbsolutePath() + "},");

        assertThat(check.outcome()).isEqualTo(outcome);
        assertThat(check.error()).contains(error);
    }

    @Test
    void thePasswordOfTheRestApiIsNotSent() throws Exception {
        assertThat(first("write", "basic-auth: {username: u, password: p}, write-check: {headers: {X-A: b}},")
                        .outcome())
                .isEqualTo(Outcome.DENIED);
        assertThat(received).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"connect", "write"})
    void aClosedPortIsRefused(String kind) throws Exception {
        int port = server.actualPort();
        server.close().await();

        assertThat(first(kind, LOGIN, port).fault()).isEqualTo(Fault.REFUSED);
    }

    @Test
    void aPortThatClosesIsAFailure() throws Exception {
        assertThat(first("connect", "probe-every: 1s,").passed()).isTrue();
        server.close().await();

        for (int run = 0; run < 2; run++) {
            assertThat(next().outcome()).isEqualTo(Outcome.FAILED);
        }
    }

    private ClientCheck first(String kind, String keys) throws Exception {
        return first(kind, keys, server.actualPort());
    }

    private ClientCheck first(String kind, String keys, int port) throws Exception {
        ClusterConfig cluster = CustomProfiles.cluster(
                "parameters: {postgres-sslmode: {type: text, default: disable}, postgres-port: {type: number}}\nchecks: {"
                        + kind + ": {protocol: postgres}}",
                keys + " members: [{name: a, metrics: 'https://127.0.0.1:" + port + "'}]");
        LookReader reader = Profiles.load().readerFor(cluster);
        MemberReading reading = reader.read(
                new Look("c", cluster.members().get(0), Instant.EPOCH, Instant.EPOCH, null, Page.EMPTY, false));
        List<Checker> checkers = new CopyOnWriteArrayList<>();
        checkers.addAll(new ClusterChecks(
                        vertx, cluster, reader, ScrapeSettings.forVersion("test"), new SystemClock(), () -> false)
                .of(cluster.members().get(0), news -> {
                    if (news) {
                        results.add(checkers.get(0).latest());
                    }
                }));
        vertx.runOnContext(ignored -> checkers.get(0).onReading(reading));
        return next();
    }

    private ClientCheck next() throws InterruptedException {
        return results.poll(Waiting.SECONDS, TimeUnit.SECONDS);
    }

    private static Buffer authentication(int method) {
        return Buffer.buffer("R").appendInt(8).appendInt(method);
    }

    private static Buffer error(String state, String message) {
        String fields = "SFATAL\0VFATAL\0C" + state + "\0M" + message + "\0\0";
        return Buffer.buffer("E").appendInt(4 + fields.length()).appendString(fields);
    }
}
