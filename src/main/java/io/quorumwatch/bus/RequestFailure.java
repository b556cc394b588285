package io.quorumwatch.bus;

import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Why a scrape, probe or check got no usable response. It says what happened, and not what that means for the member.
 *
 * @param reason the name in logs and metrics, which groups failures differently: everything during a handshake is {@code tls}
 * @param status the HTTP status if the kind is {@link Kind#STATUS}; otherwise, or if it was not recorded, 0
 * @param tls the TLS problem, if one is recognized
 * @param otherProfile the profile that fits the response, if the configured one does not
 * @param detail for people, in at most 200 characters; null if the reason says everything
 * @param trace the exception from which all other components were derived, if there is one
 */
public record RequestFailure(
        Kind kind,
        ScrapeFailure reason,
        int status,
        @Nullable TlsFault tls,
        @Nullable String otherProfile,
        @Nullable String detail,
        @Nullable ErrorTrace trace) {

    public static final RequestFailure TIMEOUT = of(Kind.TIMEOUT, null);
    public static final RequestFailure CONNECT_TIMEOUT = of(Kind.CONNECT_TIMEOUT, "no connection");
    public static final RequestFailure HANDSHAKE_TIMEOUT = inHandshake(Kind.TIMEOUT, "the handshake timed out");
    public static final RequestFailure HANDSHAKE_CLOSED =
            inHandshake(Kind.CLOSED, "it closed the connection during the handshake");

    /** A full proxy and a member that accepts no connection look the same. */
    public static final RequestFailure PROXY_TIMEOUT =
            of(Kind.UNREACHABLE, "a new connection through the proxy got no response");

    private static final Set<Integer> GATEWAY_ERRORS = Set.of(502, 503, 504);
    private static final int MAX_DETAIL = 200;
    private static final String OTHER_PROFILE = "the metrics match profile ";
    private static final Pattern STATUS_TEXT = Pattern.compile("status ([1-5]\\d\\d)");

    /** What happened. */
    public enum Kind implements Word {
        /** Nothing listens on the port. */
        REFUSED(ScrapeFailure.REFUSED),
        /** No connection was opened in time. */
        CONNECT_TIMEOUT(ScrapeFailure.TIMEOUT),
        /** A handshake or response was not complete in time. */
        TIMEOUT(ScrapeFailure.TIMEOUT),
        /** The connection was reset or closed before the response was complete. */
        CLOSED(ScrapeFailure.CLOSED),
        /** There is no route, or the proxy cannot be used. */
        UNREACHABLE(ScrapeFailure.UNREACHABLE),
        /** The name was not resolved. */
        DNS(ScrapeFailure.DNS),
        /** One side rejected the other's handshake. */
        TLS(ScrapeFailure.TLS),
        /** The HTTP status is not an accepted one. */
        STATUS(ScrapeFailure.BAD_STATUS),
        /** The response is malformed, too large or another system's. */
        BAD_RESPONSE(ScrapeFailure.BAD_BODY),
        /** The agent's key, certificate, CA file or secret is unusable. */
        AGENT_FILE(ScrapeFailure.ACCESS),
        /** The server ended the connection while the agent's certificate was expired or not yet valid. */
        AGENT_CERTIFICATE(ScrapeFailure.TLS),
        /** The agent has no file descriptor left. */
        AGENT_DESCRIPTORS(ScrapeFailure.INTERNAL),
        /** The agent's host has no free port, or no address from which it could connect. */
        AGENT_ADDRESS(ScrapeFailure.INTERNAL),
        /** Anything else. It proves nothing about the server. */
        UNCLASSIFIED(ScrapeFailure.INTERNAL),
        /** The server's certificate is valid by the server's clock, and not by the agent's. */
        AGENT_CLOCK(ScrapeFailure.TLS);

        private final ScrapeFailure usualReason;

        Kind(ScrapeFailure usualReason) {
            this.usualReason = usualReason;
        }

        /** Whether the fault is known to be the agent's own. */
        public boolean isLocal() {
            return this == AGENT_FILE
                    || this == AGENT_CERTIFICATE
                    || this == AGENT_DESCRIPTORS
                    || this == AGENT_ADDRESS
                    || this == AGENT_CLOCK;
        }
    }

    public RequestFailure {
        detail = detail == null || detail.length() <= MAX_DETAIL ? detail : detail.substring(0, MAX_DETAIL);
    }

    public static RequestFailure of(Kind kind, @Nullable String detail) {
        return new RequestFailure(kind, kind.usualReason, 0, null, null, detail, null);
    }

    /** A failure of which only the reason is known, such as a parser's. */
    public static RequestFailure of(ScrapeFailure reason) {
        Kind kind = switch (reason) {
            case REFUSED -> Kind.REFUSED;
            case TIMEOUT -> Kind.TIMEOUT;
            case DNS -> Kind.DNS;
            case UNREACHABLE -> Kind.UNREACHABLE;
            case CLOSED -> Kind.CLOSED;
            case TLS -> Kind.TLS;
            case ACCESS -> Kind.AGENT_FILE;
            case UNAUTHORIZED, REDIRECT, BAD_STATUS -> Kind.STATUS;
            case BAD_BODY, BAD_ENCODING, TOO_LARGE, LINE_TOO_LONG, TOO_MANY_SAMPLES -> Kind.BAD_RESPONSE;
            case INTERNAL -> Kind.UNCLASSIFIED;
        };
        return new RequestFailure(kind, reason, 0, null, null, null, null);
    }

    public static RequestFailure ofStatus(int status) {
        ScrapeFailure reason = Objects.requireNonNullElse(ScrapeFailure.ofStatus(status), ScrapeFailure.BAD_STATUS);
        return new RequestFailure(Kind.STATUS, reason, status, null, null, "status " + status, null);
    }

    public static RequestFailure ofTls(TlsFault fault, String detail) {
        return new RequestFailure(Kind.TLS, ScrapeFailure.TLS, 0, fault, null, detail, null);
    }

    public static RequestFailure ofOtherProfile(String profile) {
        return new RequestFailure(
                Kind.BAD_RESPONSE, ScrapeFailure.BAD_BODY, 0, null, profile, OTHER_PROFILE + profile, null);
    }

    private static RequestFailure inHandshake(Kind kind, String detail) {
        return new RequestFailure(kind, ScrapeFailure.TLS, 0, null, null, detail, null);
    }

    /** Whether a proxy or a container's published port fails in this way when it cannot reach the server. So may the server itself. */
    public boolean mayComeFromProxy() {
        return reason == ScrapeFailure.CLOSED || GATEWAY_ERRORS.contains(status);
    }

    /** Recovers the type from the text that releases up to 0.3.0 wrote. Only for their recordings, messages and constructors. */
    public static RequestFailure fromText(ScrapeFailure reason, @Nullable String error) {
        RequestFailure plain = of(reason);
        if (error == null) {
            return plain;
        }
        Kind kind = Stream.of(CONNECT_TIMEOUT, HANDSHAKE_TIMEOUT, HANDSHAKE_CLOSED)
                .filter(known -> known.reason == reason && error.equals(known.detail))
                .findFirst()
                .orElse(plain)
                .kind;
        Matcher status = STATUS_TEXT.matcher(error);
        return new RequestFailure(
                kind,
                reason,
                kind == Kind.STATUS && status.find() ? Integer.parseInt(status.group(1)) : 0,
                TlsFault.of(reason, error),
                error.startsWith(OTHER_PROFILE) ? error.substring(OTHER_PROFILE.length()) : null,
                error,
                null);
    }

    /** A copy with another detail. Like every amended failure it has no trace, from which it no longer follows. */
    public RequestFailure withDetail(@Nullable String text) {
        return new RequestFailure(kind, reason, status, tls, otherProfile, text, null);
    }

    /** A copy of another kind, with the same reason. */
    public RequestFailure withKind(Kind other) {
        return new RequestFailure(other, reason, status, tls, otherProfile, detail, null);
    }

    /** A copy for a server that reacted as one does to plain HTTP on a TLS port. */
    public RequestFailure suggestingTls() {
        TlsFault fault = TlsFault.MAY_BE_REQUIRED;
        return new RequestFailure(kind, reason, status, fault, otherProfile, message() + fault.description(), null);
    }

    public RequestFailure withTrace(ErrorTrace source) {
        return new RequestFailure(kind, reason, status, tls, otherProfile, detail, source);
    }

    /** The most specific text there is: the detail, the exception's message or the reason. */
    public String message() {
        if (detail != null) {
            return detail;
        }
        return Objects.requireNonNullElse(trace == null ? null : trace.message(), reason.word());
    }
}
