package io.quorumwatch.source.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.ClientCheck.Fault;
import io.quorumwatch.bus.ClientCheck.Outcome;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.check.Checker;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.source.scrape.reader.LookReader;
import io.quorumwatch.testing.CustomProfiles;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ExtendWith(VertxExtension.class)
class ZooKeeperCheckVertxTest {

    private static final Map<Integer, String> OPERATIONS =
            Map.of(0, "connect", 1, "create", 4, "get", 5, "set", 9, "sync", 100, "auth", -11, "close");

    private static final String CONFIG = "server.1=a\nserver.2=b\ngroup.1=1:2\nweight.2=3";

    private final List<String> operations = new CopyOnWriteArrayList<>();
    private final Map<String, String> requests = new ConcurrentHashMap<>();
    private final Map<String, Integer> errors = new ConcurrentHashMap<>();
    private final BlockingQueue<ClientCheck> results = new LinkedBlockingQueue<>();
    private volatile boolean closes;
    private volatile boolean speaksHttp;
    private Vertx vertx;
    private Context context;
    private int port;
    private ClusterConfig cluster;
    private LookReader reader;
    private Checker checker;

    @BeforeEach
    void start(Vertx vertx) throws Exception {
        this.vertx = vertx;
        context = vertx.getOrCreateContext();
        port = vertx.createNetServer()
                .connectHandler(socket -> socket.handler(request -> respond(socket, request)))
                .listen(0, "127.0.0.1")
                .await(Waiting.SECONDS, TimeUnit.SECONDS)
                .actualPort();
    }

    private void respond(NetSocket socket, Buffer request) {
        String operation = OPERATIONS.get(request.getInt(8));
        operations.add(operation);
        requests.put(operation, request.toString());
        Buffer reply = Buffer.buffer()
                .appendInt(16)
                .appendInt(request.getInt(4))
                .appendLong(0)
                .appendInt(errors.getOrDefault(operation, 0));
        if (operation.equals("connect")) {
            // The first byte of the session's id is the server's.
            reply.setByte(12, (byte) 2);
        } else if (operation.equals("get")) {
            reply.appendInt(CONFIG.length()).appendString(CONFIG).setInt(0, reply.length() - 4);
        }
        var unused =
                closes ? socket.close() : socket.write(speaksHttp ? Buffer.buffer("HTTP/1.1 400 Bad Request") : reply);
    }

    private ClientCheck check(String kind, String keys) throws Exception {
        cluster = CustomProfiles.cluster(
                "checks: {" + kind + ": {protocol: zookeeper}}",
                keys + " members: [{name: a, metrics: 'http://127.0.0.1:" + port + "'}]");
        reader = Profiles.load().readerFor(cluster);
        checker = new ClusterChecks(
                        vertx, cluster, reader, ScrapeSettings.forVersion("test"), new SystemClock(), () -> false)
                .of(cluster.members().get(0), news -> results.add(checker.latest()))
                .get(0);
        return afterScrape(null);
    }

    private ClientCheck afterScrape(ScrapeFailure failure) throws Exception {
        MemberReading reading = reader.read(
                new Look("c", cluster.members().get(0), Instant.EPOCH, Instant.EPOCH, failure, Page.EMPTY, false));
        context.runOnContext(ignored -> checker.onReading(reading));
        return results.poll(Waiting.SECONDS, TimeUnit.SECONDS);
    }

    @Test
    void aReadChangesNoZnodeAndClosesItsSession() throws Exception {
        assertThat(check("read", "").passed()).isTrue();
        assertThat(operations).containsExactly("connect", "sync", "get", "close");
    }

    @Test
    void readsTheWeightOfItsServer() throws Exception {
        assertThat(check("read", "").signals())
                .containsEntry("vote-weight", 3.0)
                .containsEntry("vote-group-weight", 4.0);
    }

    @Test
    void passesIfItMayNotReadTheWeights() throws Exception {
        errors.put("get", -102);

        ClientCheck check = check("read", "");

        assertThat(check.passed()).isTrue();
        assertThat(check.signals()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0    | 0    | PASSED | connect set get close
            -101 | 0    | PASSED | connect set create get close
            -101 | -110 | PASSED | connect set create get close
            -101 | -102 | DENIED | connect set create close
            -102 | 0    | DENIED | connect set close
            -1   | 0    | FAILED | connect set close
            """)
    void aWriteCreatesItsZnodeOnlyIfItIsMissing(int set, int create, Outcome outcome, String sent) throws Exception {
        errors.putAll(Map.of("set", set, "create", create));
        assertThat(check("write", "write-check: true,").outcome()).isEqualTo(outcome);
        assertThat(operations).containsExactly(sent.split(" "));
        assertThat(requests.get("set")).contains("/quorumwatch");
    }

    @Test
    void onlyTheCredentialsOfTheWriteCheckAreSent() throws Exception {
        errors.put("set", -101);
        assertThat(check("write", "basic-auth: {username: admin, password: secret-1}, write-check: true,")
                        .passed())
                .isTrue();
        assertThat(operations).doesNotContain("auth");
        assertThat(requests.get("create")).contains("world");

        assertThat(check("write", "write-check: {basic-auth: {username: writer, password: secret-2}},")
                        .passed())
                .isTrue();
        assertThat(requests.get("auth")).contains("digest", "writer:secret-2");
        assertThat(requests.get("create")).contains("auth").doesNotContain("world");
    }

    @Test
    void aRemovedPasswordFileIsAWrongSetting(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("password"), "secret");
        String keys = "write-check: {basic-auth: {username: u, password-file: " + file + "}},";
        assertThat(check("write", keys).passed()).isTrue();
        Files.delete(file);
        assertThat(afterScrape(ScrapeFailure.TIMEOUT).fault()).isEqualTo(Fault.SETTINGS);
    }

    @Test
    void aPortWithAnotherProtocolIsAWrongSetting() throws Exception {
        speaksHttp = true;
        ClientCheck check = check("read", "");
        assertThat(check.fault()).isEqualTo(Fault.SETTINGS);
        assertThat(check.error()).startsWith("port " + port + " does not speak ZooKeeper's protocol");
    }

    @Test
    void aServerThatGivesNoSessionIsUnreachable() throws Exception {
        assertThat(check("read", "").passed()).isTrue();
        closes = true;
        assertThat(afterScrape(ScrapeFailure.TIMEOUT).fault()).isEqualTo(Fault.UNREACHABLE);
    }
}
