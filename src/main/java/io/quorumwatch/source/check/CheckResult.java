package io.quorumwatch.source.check;

import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.quorumwatch.bus.ClientCheck.Fault;
import io.quorumwatch.bus.ClientCheck.Outcome;
import io.quorumwatch.client.AccessUnreadable;
import io.quorumwatch.client.TlsTrouble;
import java.net.UnknownHostException;
import java.security.cert.CertificateExpiredException;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** How a check ended. It has no outcome if it does not apply to the member. */
record CheckResult(
        @Nullable Outcome outcome,
        @Nullable String error,
        @Nullable Fault fault) {

    CheckResult(@Nullable Outcome outcome, @Nullable String error) {
        this(outcome, error, null);
    }

    static final CheckResult PASSED = new CheckResult(Outcome.PASSED, null);
    static final CheckResult SKIPPED = new CheckResult(null, null);
    static final CheckResult TIMED_OUT =
            new CheckResult(Outcome.TIMED_OUT, "no response within " + Checker.TIMEOUT.toSeconds() + " s");

    static CheckResult of(Fault fault, String error) {
        return new CheckResult(fault.outcome(), error, fault);
    }

    static CheckResult failed(String error) {
        return new CheckResult(Outcome.FAILED, error);
    }

    static CheckResult denied(String error) {
        return new CheckResult(Outcome.DENIED, error);
    }

    /** An expired server certificate stops every client. Other TLS errors, DNS and unreadable files may stop only the agent. */
    static CheckResult of(Throwable thrown) {
        if (has(thrown, ConnectTimeoutException.class) || has(thrown, SslHandshakeTimeoutException.class)) {
            return TIMED_OUT;
        }
        String text = Objects.requireNonNullElse(TlsTrouble.of(thrown), "the connection was closed");
        boolean ours = has(thrown, SSLException.class)
                || has(thrown, AccessUnreadable.class)
                || has(thrown, UnknownHostException.class);
        return ours && !has(thrown, CertificateExpiredException.class) ? denied(text) : failed(text);
    }

    private static boolean has(Throwable thrown, Class<?> type) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).anyMatch(type::isInstance);
    }
}
