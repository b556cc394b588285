package io.quorumwatch.client;

import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.quorumwatch.bus.ErrorTrace;
import io.quorumwatch.bus.ErrorTrace.Thrown;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.RequestFailure.Kind;
import io.quorumwatch.bus.TlsFault;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.text.ParsePosition;
import java.text.SimpleDateFormat;
import java.time.Instant;
import java.util.Date;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** The part of {@link Failure} that knows the exceptions of a TLS handshake. */
public final class TlsFailures {

    private static final Pattern ALERT = Pattern.compile("fatal alert: (\\w+)");

    private static final Pattern VALIDITY_LIMIT = Pattern.compile("Not(?:After|Before): ([^)]+)");

    /** A server sends these if it asked for a certificate, and got none that it trusts. */
    private static final Set<String> CLIENT_CERTIFICATE_ALERTS = Set.of(
            "bad_certificate", "certificate_expired", "certificate_required", "certificate_unknown", "unknown_ca");

    private TlsFailures() {}

    static RequestFailure classify(ErrorTrace trace) {
        return trace.exceptions().stream()
                .map(TlsFailures::recognize)
                .filter(Objects::nonNull)
                .findFirst()
                .orElseGet(() -> RequestFailure.of(Kind.TLS, trace.message()));
    }

    /** The end of an expired certificate's validity, or the start of a future one's. Null for any other failure. */
    public static @Nullable Instant validityLimit(RequestFailure failure) {
        Matcher limit = VALIDITY_LIMIT.matcher(failure.message());
        if (failure.tls() == null || !limit.find()) {
            return null;
        }
        // The JDK gives it only as Date.toString(). This parser reads an ambiguous zone name as the local one.
        Date date = new SimpleDateFormat("EEE MMM dd HH:mm:ss zzz yyyy", Locale.US)
                .parse(limit.group(1), new ParsePosition(0));
        return date == null ? null : date.toInstant();
    }

    private static @Nullable RequestFailure recognize(Thrown thrown) {
        if (thrown.is(CertificateExpiredException.class)) {
            return failure(TlsFault.EXPIRED, date(thrown));
        }
        if (thrown.is(CertificateNotYetValidException.class)) {
            return failure(TlsFault.NOT_YET_VALID, date(thrown));
        }
        if (thrown.is(MissingIssuerException.class)) {
            return failure(TlsFault.UNTRUSTED, "; it sends no intermediate, so its chain may be incomplete");
        }
        if (thrown.is(CertPathBuilderException.class)) {
            return failure(TlsFault.UNTRUSTED, "");
        }
        if (thrown.is(NotSslRecordException.class) || thrown.says("Unsupported or unrecognized SSL message")) {
            return failure(TlsFault.NO_TLS, "");
        }
        if (thrown.is(SslHandshakeTimeoutException.class)) {
            return RequestFailure.HANDSHAKE_TIMEOUT;
        }
        if (thrown.is(ClosedChannelException.class) || thrown.says("Connection closed while SSL/TLS handshake")) {
            return RequestFailure.HANDSHAKE_CLOSED;
        }
        if (thrown.is(CertificateException.class) && thrown.says(" matching ")) {
            return failure(TlsFault.WRONG_NAME, ": " + thrown.message());
        }
        Matcher alert = ALERT.matcher(thrown.message());
        return thrown.is(SSLException.class) && alert.find() ? rejection(alert.group(1)) : null;
    }

    private static RequestFailure rejection(String alert) {
        if (alert.equals("internal_error")) {
            return failure(TlsFault.SERVER_ERROR, "");
        }
        RequestFailure rejected = failure(TlsFault.REJECTED, ": " + alert);
        return CLIENT_CERTIFICATE_ALERTS.contains(alert)
                ? RequestFailure.ofTls(
                        TlsFault.CLIENT_CERTIFICATE,
                        rejected.detail() + " " + TlsFault.CLIENT_CERTIFICATE.description())
                : rejected;
    }

    private static RequestFailure failure(TlsFault fault, String suffix) {
        return RequestFailure.ofTls(fault, fault.description() + suffix);
    }

    private static String date(Thrown thrown) {
        return thrown.message().isEmpty() ? "" : " (" + thrown.message() + ")";
    }
}
