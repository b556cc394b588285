package io.quorumwatch.bus;

import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The latest result of doing what a client of one member would do.
 *
 * @param at when the check started
 * @param seconds how long it took
 * @param error the server's own explanation, or else why there was no response; null if the check passed
 * @param fault the kind of error; null if the check passed or got no response, or if the error is not recognized
 * @param cause why there was no response; null if there was one, and in recordings of releases up to 0.3.0
 * @param clientCertificateExpiry of the agent's certificate for this check; null if it has none, or if scrapes use the same one
 * @param signals what the check has read from the server, by the name of the profile's signal
 * @param serverCertificate from the latest successful TLS handshake, which may be an earlier one; null if probes read that port's certificate
 */
public record ClientCheck(
        Kind kind,
        Outcome outcome,
        Instant at,
        double seconds,
        @Nullable String error,
        @Nullable Fault fault,
        @Nullable RequestFailure cause,
        @Nullable Instant clientCertificateExpiry,
        Map<String, Double> signals,
        @Nullable ServerCertificate serverCertificate) {

    public ClientCheck {
        // Absent in the JSON of earlier releases.
        signals = signals == null ? Map.of() : Map.copyOf(signals);
    }

    /**
     * The certificate of the port that a check uses.
     *
     * @param verified whether the check verifies it. If not, clients may not do so either, and outlast its expiry
     */
    public record ServerCertificate(Instant expiry, boolean verified) {}

    /** What a passed check proves. */
    public enum Kind implements Word {
        /** The client port accepts a new client. */
        CONNECT,
        /** A request that changes no data, and that needs a leader with a quorum. */
        READ,
        /** The cluster commits a write through this member. */
        WRITE
    }

    /** How a check ended. */
    public enum Outcome implements Word {
        PASSED,
        /** The server rejected the request for a reason that applies to other clients too. */
        FAILED,
        /** There was no response within a client's usual timeout. */
        TIMED_OUT,
        /** The agent's own credentials, trust, rate limit or configuration stopped the check, so it says nothing about other clients. */
        DENIED
    }

    /** What went wrong, as far as the response shows. */
    public enum Fault implements Word {
        /** A login, token, privilege, host rule or limit of its own rejected the agent. */
        ACCESS(Outcome.DENIED),
        /** The agent and the server do not trust each other, or only one of them uses TLS. */
        TLS(Outcome.DENIED),
        /** A setting of the check is wrong, or a file, database or table that it needs is missing. */
        SETTINGS(Outcome.DENIED),
        /** The server gave no response, for a reason such as DNS, a route, a proxy, a closed connection or an unknown error. */
        UNREACHABLE(Outcome.DENIED),
        /** The check waits for a lock on its own table or key. */
        LOCK(Outcome.DENIED),
        /** No connection was opened in time, as when a firewall drops packets. */
        FILTERED(Outcome.TIMED_OUT),
        /** Nothing listens on the port. */
        REFUSED(Outcome.FAILED),
        /** The server has no connection left for any client. */
        CONNECTION_LIMIT(Outcome.FAILED),
        READ_ONLY(Outcome.FAILED),
        NO_SPACE(Outcome.FAILED),
        CERTIFICATE_EXPIRED(Outcome.FAILED),
        /** The server says that it cannot serve: it has no leader, or is sealed, starting or stopping. */
        UNAVAILABLE(Outcome.FAILED),
        /** The server limits requests, either those of the agent or those of all clients. */
        RATE_LIMIT(Outcome.DENIED),
        /** The server cannot open, read or write its data files. */
        DATA_FILES(Outcome.FAILED),
        /** An operator has told the connection pooler to reject every new client of the database. */
        POOL_DISABLED(Outcome.FAILED);

        private final Outcome outcome;

        Fault(Outcome outcome) {
            this.outcome = outcome;
        }

        public Outcome outcome() {
            return outcome;
        }

        /** Whether the check did not get as far as a request. */
        public boolean isOfAddress() {
            return this == REFUSED || this == FILTERED || this == UNREACHABLE || this == TLS;
        }

        /** A refused connection may be a wrong port, and read-only may be a default of the agent's role. */
        public boolean affectsEveryClient() {
            return outcome == Outcome.FAILED && this != REFUSED && this != READ_ONLY;
        }
    }

    /** A copy with the expiry of the agent's certificate. */
    public ClientCheck withClientCertificateExpiry(@Nullable Instant expiry) {
        return new ClientCheck(kind, outcome, at, seconds, error, fault, cause, expiry, signals, serverCertificate);
    }

    /** A copy with these signals. */
    public ClientCheck withSignals(Map<String, Double> read) {
        return new ClientCheck(
                kind, outcome, at, seconds, error, fault, cause, clientCertificateExpiry, read, serverCertificate);
    }

    /** A copy with the certificate that the server presented. */
    public ClientCheck withServerCertificate(@Nullable ServerCertificate presented) {
        return new ClientCheck(
                kind, outcome, at, seconds, error, fault, cause, clientCertificateExpiry, signals, presented);
    }

    public boolean passed() {
        return outcome == Outcome.PASSED;
    }

    /** Whether other clients would have failed too, as far as the check alone shows. */
    public boolean failed() {
        return outcome == Outcome.FAILED || outcome == Outcome.TIMED_OUT;
    }
}
