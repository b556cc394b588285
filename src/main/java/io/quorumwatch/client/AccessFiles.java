package io.quorumwatch.client;

import io.quorumwatch.config.MemberConfig.Access;
import io.quorumwatch.config.SecretText;
import io.quorumwatch.config.access.ClientOptions.Authorization;
import io.quorumwatch.config.access.ClientOptions.Header;
import io.quorumwatch.config.access.ClientOptions.Proxy;
import io.quorumwatch.config.access.Secret;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.file.FileSystem;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.ProxyOptions;
import io.vertx.core.net.ProxyType;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Reads secret and certificate files off the event loop. Nothing is cached, so a rotated file applies to the next connection. */
public record AccessFiles(FileSystem files, Duration handshakeTimeout) {

    /** Returns the configured headers, including {@code Authorization}. */
    Future<MultiMap> headers(Access access) {
        MultiMap headers = HttpHeaders.headers();
        Future<?> added = Future.succeededFuture();
        for (Header header : access.client().headers()) {
            added = added.compose(previous -> secret(header.value())).map(value -> headers.add(header.name(), value));
        }
        return added.compose(all -> authorization(access))
                .map(value -> value.isPresent() ? headers.set(HttpHeaders.AUTHORIZATION, value.get()) : headers)
                // The message of a header validation error quotes the value.
                .recover(failure -> Future.failedFuture(
                        failure instanceof IllegalArgumentException
                                ? new AccessUnreadable("a header or token contains an invalid character")
                                : failure));
    }

    private Future<Optional<String>> authorization(Access access) {
        Authorization authorization = access.bearerTokenFile() == null
                ? access.client().authorization()
                : new Authorization("Bearer", new Secret.InFile(access.bearerTokenFile()));
        if (authorization != null) {
            return secret(authorization.credentials()).map(value -> Optional.of(authorization.type() + " " + value));
        }
        String user = access.basicUser();
        return user == null
                ? Future.succeededFuture(Optional.empty())
                : password(access).map(password -> Optional.of(basic(user, password)));
    }

    /** Returns the basic authentication password, which is empty if none is configured. */
    public Future<String> password(Access access) {
        Secret password = access.basicPasswordFile() == null
                ? access.client().basicPassword()
                : new Secret.InFile(access.basicPasswordFile());
        return password == null ? Future.succeededFuture("") : secret(password);
    }

    /** Returns null if there is no proxy. */
    public Future<@Nullable ProxyOptions> tunnel(Access access) {
        Proxy proxy = access.client().proxy();
        if (proxy == null) {
            return Future.succeededFuture();
        }
        ProxyOptions tunnel = new ProxyOptions()
                .setType(proxy.socks() ? ProxyType.SOCKS5 : ProxyType.HTTP)
                .setHost(proxy.host())
                .setPort(proxy.port());
        return proxy.login() == null
                ? Future.succeededFuture(tunnel)
                : secret(proxy.login().password())
                        .map(tunnel.setUsername(proxy.login().username())::setPassword);
    }

    public Future<ClientSSLOptions> tls(Access access) {
        ClientSSLOptions options = new ClientSSLOptions();
        options.setHostnameVerificationAlgorithm(access.insecureSkipVerify() ? "" : "HTTPS");
        options.setTrustAll(access.insecureSkipVerify());
        options.setSslHandshakeTimeout(handshakeTimeout.toMillis());
        options.setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS);
        return authority(access, options)
                .compose(done -> identity(access, options))
                .map(options);
    }

    private Future<?> authority(Access access, ClientSSLOptions options) {
        return authorities(access)
                .map(file -> file.map(certificates -> options.setTrustOptions(
                        new ChainReportingTrust(new PemTrustOptions().addCertValue(certificates)))));
    }

    /** Returns the content of {@code ca-file}; empty if servers are not verified with one. */
    public Future<Optional<Buffer>> authorities(Access access) {
        return access.caFile() == null || access.insecureSkipVerify()
                ? Future.succeededFuture(Optional.empty())
                : read(access.caFile()).map(Optional::of);
    }

    private Future<?> identity(Access access, ClientSSLOptions options) {
        Access.Identity identity = access.identity();
        return identity == null
                ? Future.succeededFuture()
                : read(identity.certificateFile())
                        .compose(certificate -> read(identity.keyFile())
                                .map(key -> options.setKeyCertOptions(new PemKeyCertOptions()
                                        .setCertValue(certificate)
                                        .setKeyValue(key))));
    }

    /** Returns the current value. Fails if the file is empty, as it can be during a rotation. */
    public Future<String> secret(Secret secret) {
        if (secret instanceof Secret.Inline inline) {
            return Future.succeededFuture(inline.value());
        }
        Path file = ((Secret.InFile) secret).file();
        return read(file).compose(content -> {
            String value;
            try {
                value = SecretText.of(content.getBytes());
            } catch (IOException invalid) {
                return Future.failedFuture(new AccessUnreadable(file + " is not UTF-8"));
            }
            if (value.isEmpty()) {
                return Future.failedFuture(new AccessUnreadable(file + " is empty"));
            }
            return SecretText.isOneLine(value)
                    ? Future.succeededFuture(value)
                    : Future.failedFuture(new AccessUnreadable(file + " is not one line of text"));
        });
    }

    private Future<Buffer> read(Path file) {
        return files.readFile(file.toString())
                .recover(thrown -> Future.failedFuture(new AccessUnreadable("cannot read " + file, thrown)));
    }

    static String basic(String user, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
    }
}
