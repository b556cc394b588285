package io.quorumwatch.source.scrape;

import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.netty.util.NetUtil;
import io.quorumwatch.bus.MemberStatus.PeerCertificate;
import io.quorumwatch.config.access.UrlHost;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.TrustOptions;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.URI;
import java.net.UnknownHostException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import javax.net.ssl.X509TrustManager;

/**
 * Reads the certificate at a peer port. The handshake is abandoned as soon as the server has shown its certificate, so the agent sends
 * neither credentials nor data, and needs no client certificate where the server demands one.
 */
final class PeerHandshake {

    /** Why a port that has accepted and then ended the connection has no result. */
    static final String NO_TLS = "the agent gets no TLS handshake from that port";

    private static final String NO_RESPONSE = "the agent gets no response from that port";

    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    private PeerHandshake() {}

    /** The future completes within the timeout and never fails. Before that, {@code onChain} gets the certificates that were shown, if any. */
    static Future<PeerCertificate> run(Vertx vertx, URI url, Duration timeout, Consumer<List<Certificate>> onChain) {
        String host = Objects.requireNonNull(UrlHost.host(url)).replaceAll("[\\[\\]]", "");
        Collector collector = new Collector();
        NetClient client = vertx.createNetClient(new NetClientOptions()
                .setSsl(true)
                .setTrustOptions(TrustOptions.wrap(collector))
                .setHostnameVerificationAlgorithm("")
                .setConnectTimeout((int) timeout.toMillis()));
        return client.connect(UrlHost.port(url), host)
                .timeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .transform(ended -> {
                    var unused = client.close();
                    List<X509Certificate> chain = collector.chain;
                    X509Certificate certificate = chain.isEmpty() ? null : chain.get(0);
                    if (certificate != null) {
                        onChain.accept(List.copyOf(chain));
                    }
                    return Future.succeededFuture(
                            certificate == null
                                    ? PeerCertificate.skipped(
                                            url.toString(), isUnanswered(ended.cause()) ? NO_RESPONSE : NO_TLS)
                                    : describe(url.toString(), host, certificate));
                });
    }

    private static boolean isUnanswered(Throwable failure) {
        return failure instanceof ConnectException
                || failure instanceof NoRouteToHostException
                || failure instanceof UnknownHostException
                || failure instanceof TimeoutException
                || failure.getCause() instanceof SslHandshakeTimeoutException;
    }

    static PeerCertificate describe(String url, String host, X509Certificate certificate) {
        // Members that generate their own certificates verify neither names nor dates.
        if (certificate.getIssuerX500Principal().equals(certificate.getSubjectX500Principal())) {
            return PeerCertificate.skipped(url, "it is self-signed, so its peers may not verify it");
        }
        try {
            Collection<List<?>> names = Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.of());
            boolean matches =
                    names.stream().anyMatch(name -> matches(host, (Integer) name.get(0), String.valueOf(name.get(1))));
            return new PeerCertificate(url, certificate.getNotAfter().toInstant(), !matches, null);
        } catch (CertificateParsingException malformed) {
            return PeerCertificate.skipped(url, "its subject alternative names cannot be parsed");
        }
    }

    /** RFC 6125 without the fallback to the common name. The JDK has no public API for this. */
    static boolean matches(String host, int type, String name) {
        byte[] address = NetUtil.createByteArrayFromIpAddressString(host);
        if (address != null) {
            return type == IP_ADDRESS && Arrays.equals(address, NetUtil.createByteArrayFromIpAddressString(name));
        }
        String plain = host.replaceFirst("\\.$", "");
        return type == DNS_NAME
                && (name.equalsIgnoreCase(plain) || name.equalsIgnoreCase(plain.replaceFirst("^[^.]+", "*")));
    }

    /** Keeps the server's certificates and trusts nothing. */
    private static final class Collector implements X509TrustManager {
        private volatile List<X509Certificate> chain = List.of();

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            this.chain = List.of(chain);
            throw new CertificateException("only the certificate was needed");
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            throw new CertificateException("not a server");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
