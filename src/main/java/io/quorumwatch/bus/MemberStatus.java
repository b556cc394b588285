package io.quorumwatch.bus;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The facts of a {@link MemberReading} that are not numbers. They come from the latest probe, or from metrics where probes are
 * unavailable. Null means unknown. Member ids have the format of {@link MemberReading#identity()}.
 *
 * @param connection the latest attempt to reach the member over a new connection
 * @param healthy the result of the member's own health check; false if the check timed out
 * @param clusterId the id of the cluster that the member belongs to
 * @param members the cluster's membership as this member lists it
 * @param knownIds the members that this member's metrics prove to exist, including itself, learners and members that are down; a lower
 *     bound for use when {@code members} is unknown
 * @param roleUncertain whether the member may be a learner although {@link Signal#LEARNER} is 0
 * @param alarms the armed alarms of the whole cluster
 * @param probesUnavailable why the member does not answer the profile's probes; null if it does, or if the profile has none
 * @param peerCertificate the result of checking this member's own peer port
 * @param peerCertificates the results for all listed peer URLs, including those of members that do not respond to scrapes
 * @param snapshotsTo the ids of the members to which this member is sending a snapshot, or has just sent one
 * @param checks the latest client check of each kind; a failed scrape has them too
 * @param attributes the texts that a recovery or a rule needs, by name, such as the member's {@code id} and {@code address} among its peers
 */
public record MemberStatus(
        @Nullable Connection connection,
        @Nullable Boolean healthy,
        @Nullable String clusterId,
        @Nullable List<Peer> members,
        List<String> knownIds,
        boolean roleUncertain,
        @Nullable List<Alarm> alarms,
        @Nullable String probesUnavailable,
        @Nullable PeerCertificate peerCertificate,
        List<PeerCertificate> peerCertificates,
        List<String> snapshotsTo,
        List<ClientCheck> checks,
        Map<String, String> attributes) {

    /** Nothing is known. */
    public static final MemberStatus NONE = of(null);

    public MemberStatus {
        members = members == null ? null : List.copyOf(members);
        knownIds = List.copyOf(knownIds);
        alarms = alarms == null ? null : List.copyOf(alarms);
        // Absent in the JSON of earlier releases.
        peerCertificates = peerCertificates == null ? List.of() : List.copyOf(peerCertificates);
        snapshotsTo = snapshotsTo == null ? List.of() : List.copyOf(snapshotsTo);
        checks = checks == null ? List.of() : List.copyOf(checks);
        attributes = attributes == null ? Map.of() : Map.copyOf(attributes);
    }

    /** The status of a member whose profile has no probes of its own. */
    public static MemberStatus of(@Nullable Connection connection) {
        return new MemberStatus(
                connection,
                null,
                null,
                null,
                List.of(),
                false,
                null,
                null,
                null,
                List.of(),
                List.of(),
                List.of(),
                Map.of());
    }

    /** A copy with these client checks. */
    public MemberStatus withChecks(List<ClientCheck> latest) {
        return new MemberStatus(
                connection,
                healthy,
                clusterId,
                members,
                knownIds,
                roleUncertain,
                alarms,
                probesUnavailable,
                peerCertificate,
                peerCertificates,
                snapshotsTo,
                latest,
                attributes);
    }

    /** Whether the latest new connection got no response. */
    public boolean connectionFailed() {
        return connection != null && connection.failure() != null;
    }

    /** Whether an alarm is known to be armed. */
    public boolean alarmed() {
        return alarms != null && !alarms.isEmpty();
    }

    /** When the first of the member's TLS certificates expires, at the scraped port or the peer port; null without TLS and before the first handshake. */
    public @Nullable Instant certificateExpiry() {
        Instant scraped = connection == null ? null : connection.certificateExpiry();
        Instant peer = peerCertificate == null ? null : peerCertificate.expiry();
        return scraped == null || (peer != null && peer.isBefore(scraped)) ? peer : scraped;
    }

    /**
     * What a TLS handshake with a peer port showed.
     *
     * @param url as in {@link Peer#peerUrl()}
     * @param expiry null if the certificate was not checked
     * @param wrongName whether no subject alternative name matches the host of the URL
     * @param unchecked why the certificate was not checked; null if it was
     */
    public record PeerCertificate(
            String url,
            @Nullable Instant expiry,
            boolean wrongName,
            @Nullable String unchecked) {

        /** The result for a certificate that could not be checked. */
        public static PeerCertificate skipped(String url, String reason) {
            return new PeerCertificate(url, null, false, reason);
        }

        /** Whether peers that verify the certificate reject it at this time. */
        public boolean invalidAt(Instant now) {
            return wrongName || (expiry != null && !expiry.isAfter(now));
        }
    }

    /**
     * One attempt to get a response over a new connection.
     *
     * @param at when the probe started
     * @param failure why there was no response; null if there was one, whatever its HTTP status
     * @param error details of the failure
     * @param certificateExpiry from the latest successful TLS handshake, which may be an earlier one
     * @param clientCertificateExpiry of the certificate that the agent presented in that handshake; null if it presented none
     * @param cause the failure as a type; null exactly if {@code failure} is
     */
    public record Connection(
            Instant at,
            @Nullable ScrapeFailure failure,
            @Nullable String error,
            @Nullable Instant certificateExpiry,
            @Nullable Instant clientCertificateExpiry,
            @Nullable RequestFailure cause) {

        public Connection {
            if (cause == null && failure != null) {
                cause = RequestFailure.fromText(failure, error);
            }
        }
    }

    /**
     * An entry of the cluster's member list.
     *
     * @param name the member's name in the watched system, which may differ from its configured name; empty until it first starts
     * @param peerUrl where its peers connect to it, as {@code scheme://host:port}; the first if there are several
     */
    public record Peer(
            String id,
            String name,
            boolean learner,
            @Nullable String peerUrl) {

        /** An entry without a peer URL. */
        public Peer(String id, String name, boolean learner) {
            this(id, name, learner, null);
        }

        /** Whether its peers connect to it over TLS. */
        public boolean usesTls() {
            return peerUrl != null && peerUrl.startsWith("https:");
        }

        /** False for a member that was added and has never run. */
        public boolean started() {
            return !name.isEmpty();
        }
    }

    /**
     * An alarm that makes the cluster reject writes until an operator disarms it.
     *
     * @param memberId the member that it was raised for
     * @param inferred whether it was inferred from metrics instead of being reported by a probe
     */
    public record Alarm(AlarmType type, @Nullable String memberId, boolean inferred) {}

    /** Why an alarm was raised. */
    public enum AlarmType implements Word {
        /** A database reached its quota. */
        NO_SPACE,
        /** A consistency check failed. */
        CORRUPT
    }
}
