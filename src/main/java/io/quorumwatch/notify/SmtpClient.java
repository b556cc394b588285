package io.quorumwatch.notify;

import io.quorumwatch.bus.PrivateJson;
import io.quorumwatch.client.AccessFiles;
import io.quorumwatch.client.Dialer;
import io.quorumwatch.config.ReceiverConfig.Email;
import io.quorumwatch.config.ReceiverConfig.TlsMode;
import io.quorumwatch.internal.BoundedMailClient;
import io.quorumwatch.internal.BoundedMailClient.Stage;
import io.quorumwatch.internal.VertxInternals;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.notify.Transport.Destination;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.ConnectOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.mail.LoginOption;
import io.vertx.ext.mail.MailConfig;
import io.vertx.ext.mail.MailMessage;
import io.vertx.ext.mail.StartTLSOptions;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/** Sends single mails, each on its own connection, through one queue for each server. Confined to one context. */
final class SmtpClient {

    /** Covers the dialogue up to the end of the content. Servers delay their greeting, so it is longer than for HTTP. */
    static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** A retry would duplicate a mail that the server is still scanning. RFC 5321 suggests ten minutes, which is too long for a page. */
    private static final Duration CONFIRMATION_TIMEOUT = Duration.ofMinutes(3);

    private final Vertx vertx;
    private final AccessFiles files;
    private final SpareDescriptors spares;
    private final Duration timeout;
    private final NetClient probes;
    private final Dialer dialer;
    private final AgentClock clock;
    private final Map<String, MailQueue> queues = new HashMap<>();
    private final Map<String, Future<Void>> runningProbes = new HashMap<>();

    SmtpClient(Vertx vertx, AccessFiles files, SpareDescriptors spares, Duration timeout, AgentClock clock) {
        this.clock = clock;
        this.vertx = vertx;
        this.files = files;
        this.spares = spares;
        this.timeout = timeout;
        probes = vertx.createNetClient();
        dialer = new Dialer(vertx, timeout);
    }

    /** Sends a mail that {@code EmailIntegration} has rendered. */
    Future<Void> send(Destination destination, String mail) {
        return queues.computeIfAbsent(destination.receiver().server(), server -> new MailQueue(clock))
                .submit(
                        session(destination),
                        onAdmitted -> dialer.attempt(
                                email(destination).host(),
                                () -> attempt(destination, mail, onAdmitted),
                                DeliveryFailure::mayBeOfServer));
    }

    /** Starts no further mail. */
    void close() {
        queues.values().forEach(MailQueue::close);
    }

    private Future<Void> attempt(Destination destination, String mail, Runnable onAdmitted) {
        AtomicReference<Stage> reached = new AtomicReference<>(Stage.CONNECTING);
        return tls(destination)
                .compose(tls -> spares.lendTo(() -> {
                    BoundedMailClient client = new BoundedMailClient(vertx, timeout, CONFIRMATION_TIMEOUT, onAdmitted);
                    return client.send(
                                    config(destination, tls), new MailMessage(PrivateJson.object(mail)), this::connect)
                            .andThen(ended -> reached.set(client.stage()));
                }))
                .recover(failure -> {
                    Stage stage = Objects.requireNonNull(reached.get());
                    return Future.failedFuture(SmtpFailures.classify(
                            failure, stage, stage == Stage.SENT ? CONFIRMATION_TIMEOUT : timeout));
                });
    }

    private Future<NetSocket> connect(NetClient client, int port, String host) {
        return dialer.race(SocketAddress.inetSocketAddress(port, host), client::connect, NetSocket::close);
    }

    /** Identifies all that decides whether the server admits the agent. */
    private static String session(Destination destination) {
        Email email = email(destination);
        return Signature.fingerprint(Arrays.asList(
                        email.host(),
                        email.port(),
                        email.tlsMode(),
                        email.hello(),
                        email.username(),
                        destination.secret(),
                        destination.receiver().config().access())
                .toString());
    }

    /** Waits for the greeting and quits. Recipients share a probe that is in progress. */
    Future<Void> probe(Destination destination) {
        runningProbes.values().removeIf(Future::isComplete);
        return runningProbes.computeIfAbsent(
                session(destination),
                session -> dialer.attempt(
                        email(destination).host(), () -> connect(destination), DeliveryFailure::mayBeOfServer));
    }

    private Future<Void> connect(Destination destination) {
        Email email = email(destination);
        ConnectOptions options = new ConnectOptions()
                .setHost(email.host())
                .setPort(email.port())
                .setSsl(email.tlsMode() == TlsMode.IMPLICIT)
                .setTimeout((int) timeout.toMillis());
        return tls(destination)
                .compose(tls -> spares.lendTo(() -> dialer.race(
                        SocketAddress.inetSocketAddress(email.port(), email.host()),
                        address -> probes.connect(
                                new ConnectOptions(options).setSslOptions(tls).setRemoteAddress(address)),
                        NetSocket::close)))
                .compose(socket -> greeting(socket).andThen(greeted -> {
                    var unused = socket.write("QUIT\r\n")
                            .eventually(socket::close)
                            .onComplete(closed -> spares.refillSoon());
                }))
                .recover(failure -> Future.failedFuture(SmtpFailures.classify(failure, Stage.CONNECTING, timeout)));
    }

    private Future<Void> greeting(NetSocket socket) {
        Promise<Void> greeted = VertxInternals.contextPromise(vertx);
        socket.exceptionHandler(greeted::tryFail)
                .closeHandler(closed -> greeted.tryFail("the server closed the connection"))
                .handler(reply -> {
                    if (reply.getByte(0) == '2') {
                        greeted.tryComplete();
                    } else {
                        greeted.tryFail("the server refuses the connection, or does not speak SMTP");
                    }
                });
        return greeted.future().timeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    private Future<ClientSSLOptions> tls(Destination destination) {
        Promise<ClientSSLOptions> read = VertxInternals.contextPromise(vertx);
        var unused = spares.lendTo(
                        () -> files.tls(destination.receiver().config().access()))
                .onComplete(read);
        return read.future().timeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static Email email(Destination destination) {
        return Objects.requireNonNull(destination.receiver().config().email());
    }

    private MailConfig config(Destination destination, ClientSSLOptions tls) {
        Email email = email(destination);
        MailConfig config = new MailConfig(email.host(), email.port())
                .setSsl(email.tlsMode() == TlsMode.IMPLICIT)
                .setStarttls(email.tlsMode() == TlsMode.STARTTLS ? StartTLSOptions.REQUIRED : StartTLSOptions.DISABLED)
                // The client verifies the host name only if the algorithm is left unset.
                .setTrustAll(tls.isTrustAll())
                .setTrustOptions(tls.getTrustOptions())
                .setKeyCertOptions(tls.getKeyCertOptions())
                .setConnectTimeout((int) timeout.toMillis())
                .setOwnHostname(email.hello())
                .setUserAgent("quorumwatch")
                .setKeepAlive(false)
                .setPipelining(false)
                .setLogin(LoginOption.DISABLED);
        return email.username() == null || email.tlsMode() == TlsMode.NONE
                ? config
                : config.setLogin(LoginOption.REQUIRED)
                        .setAuthMethods("PLAIN LOGIN CRAM-MD5")
                        .setUsername(email.username())
                        .setPassword(destination.secret());
    }
}
