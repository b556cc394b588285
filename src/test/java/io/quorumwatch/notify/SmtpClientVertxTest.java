package io.quorumwatch.notify;

import static io.quorumwatch.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.client.AccessFiles;
import io.quorumwatch.internal.BoundedMailClient;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.notify.DeliveryFailure.Scope;
import io.quorumwatch.notify.Integration.Occasion;
import io.quorumwatch.notify.Transport.Destination;
import io.quorumwatch.testing.OnLoop;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import io.vertx.core.parsetools.RecordParser;
import io.vertx.ext.mail.MailConfig;
import io.vertx.ext.mail.MailMessage;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Servers that misbehave. {@code EmailIT} has a real one. */
class SmtpClientVertxTest {

    private final Vertx vertx = Vertx.vertx();
    private final Promise<Void> closed = Promise.promise();

    @AfterEach
    void close() throws Exception {
        await(vertx.close());
    }

    /** Returns the failure, or null. Also waits until the client has closed its connection. */
    private DeliveryFailure attempt(boolean probe, Duration timeout, Handler<NetSocket> server) throws Exception {
        int port = await(vertx.createNetServer()
                        .connectHandler(socket -> server.handle(
                                socket.exceptionHandler(reset -> {}).closeHandler(closed::tryComplete)))
                        .listen(0, "127.0.0.1"))
                .actualPort();
        Receiver receiver = ExampleAlerts.receivers("email: {smtp: '127.0.0.1:" + port
                        + "', from: a@example.org, to: b@example.org, tls-mode: none}")
                .keySet()
                .iterator()
                .next();
        Destination destination =
                new Destination(receiver, URI.create(receiver.config().url()), "");
        String mail = receiver.integration()
                .render(
                        ExampleAlerts.page("kv-1", "x\n.\nQUIT"),
                        Occasion.FIRST,
                        ExampleAlerts.CONTEXT,
                        ExampleAlerts.NOW);
        Throwable failure = await(OnLoop.ask(vertx, () -> {
            SpareDescriptors spares = new SpareDescriptors(Timers.of(vertx), new SystemClock());
            SmtpClient client = new SmtpClient(
                    vertx, new AccessFiles(vertx.fileSystem(), timeout), spares, timeout, new SystemClock());
            return (probe ? client.probe(destination) : client.send(destination, mail))
                    .andThen(ended -> spares.close())
                    .transform(ended -> Future.succeededFuture(ended.cause()));
        }));
        await(closed.future());
        return (DeliveryFailure) failure;
    }

    /** Accepts everything but one command, to which an empty reply is none. */
    private static Handler<NetSocket> replying(String command, String reply) {
        return replying(command, reply, new CopyOnWriteArrayList<>());
    }

    private static Handler<NetSocket> replying(String command, String reply, List<String> received) {
        return socket -> {
            AtomicBoolean inData = new AtomicBoolean();
            socket.handler(RecordParser.newDelimited("\r\n", buffer -> {
                String line = buffer.toString();
                if (line.equals(command) && reply.isEmpty()) {
                    return;
                }
                if (!inData.get() || line.equals(".")) {
                    received.add(line);
                    inData.set(line.equals("DATA"));
                    var unused = socket.write(
                            (line.startsWith(command) ? reply : inData.get() ? "354 go" : "250 ok") + "\r\n");
                }
            }));
            var unused = socket.write((command.equals("greeting") ? reply : "220 ready") + "\r\n");
        };
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            greeting | 421 busy         | RECEIVER  | SMTP 421 (temporary rejection)
            greeting | 554 no           | RECEIVER  | SMTP 554 (the server refuses the connection)
            MAIL     | 553 5.7.1 s3cr3t | REJECTED  | SMTP 553 5.7.1 (the server refuses the sender)
            RCPT     | 452 4.2.2 full   | RECEIVER  | SMTP 452 4.2.2 (temporary rejection)
            RCPT     | 504 5.5.2 Helo   | RECEIVER  | SMTP 504 5.5.2 (set hello to a fully qualified name that the server accepts)
            RCPT     | 550 no           | REJECTED  | SMTP 550 (the server refuses the recipient)
            .        | 451 later        | UNCERTAIN | SMTP 451 (temporary rejection)
            .        | 554 spam         | REJECTED  | SMTP 554 (the server refuses the message)
            """)
    void classifiesRejections(String command, String reply, Scope scope, String message) throws Exception {
        DeliveryFailure failure = attempt(false, Waiting.LIMIT, replying(command, reply));

        assertThat(failure).hasMessage(message);
        assertThat(failure.scope()).isEqualTo(scope);
    }

    @Test
    void aDotInTheTextDoesNotEndTheMail() throws Exception {
        List<String> commands = new CopyOnWriteArrayList<>();

        assertThat(attempt(false, Waiting.LIMIT, replying("none", "", commands)))
                .isNull();
        assertThat(commands).containsOnlyOnce(".").noneMatch(line -> line.contains("Open incident"));
    }

    @Test
    void aSilentServerIsDisconnectedAtTheDeadline() throws Exception {
        assertThat(attempt(false, Duration.ofSeconds(2), socket -> {}))
                .hasMessage("no response within 2 s; check the port and tls-mode");
    }

    @Test
    void anEndlessReplyIsCutOff() throws Exception {
        assertThat(attempt(false, Waiting.LIMIT, replying("EHLO", "250-more\r\n".repeat(100_000))))
                .hasMessageContaining("exceed 256 KiB");
    }

    @Test
    void aProbeNeedsOnlyTheGreeting() throws Exception {
        assertThat(attempt(true, Waiting.LIMIT, replying("MAIL", "550 no"))).isNull();
    }

    @Test
    void aProbeFailsOnAnotherProtocol() throws Exception {
        assertThat(attempt(true, Waiting.LIMIT, replying("greeting", "SSH-2.0")))
                .hasMessageContaining("does not speak SMTP");
    }

    @Test
    void theFinalReplyHasItsOwnDeadline() throws Exception {
        int port = await(vertx.createNetServer()
                        .connectHandler(replying(".", ""))
                        .listen(0, "127.0.0.1"))
                .actualPort();
        MailConfig config =
                new MailConfig("127.0.0.1", port).setOwnHostname("agent.test").setPipelining(false);
        Duration brief = Duration.ofMillis(1);

        DeliveryFailure failure = await(OnLoop.ask(vertx, () -> {
            BoundedMailClient client = new BoundedMailClient(vertx, Duration.ofDays(1), brief, () -> {});
            return client.send(
                            config,
                            new MailMessage("a@example.org", "b@example.org", "subject", "text"),
                            NetClient::connect)
                    .transform(ended ->
                            Future.succeededFuture(SmtpFailures.classify(ended.cause(), client.stage(), brief)));
        }));

        assertThat(failure).hasMessageContaining("did not confirm the mail");
        assertThat(failure.isConclusive()).isTrue();
    }

    @Test
    void aServerThatHangsUpAfterEhloGetsAHint() throws Exception {
        DeliveryFailure failure = attempt(false, Waiting.LIMIT, socket -> {
            var unused = socket.handler(hello -> {
                        var unusedClose = socket.close();
                    })
                    .write("220 ready\r\n");
        });

        assertThat(failure).hasMessageContaining("set hello");
    }
}
