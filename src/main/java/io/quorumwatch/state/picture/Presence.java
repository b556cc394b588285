package io.quorumwatch.state.picture;

import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.config.discovery.Pod;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Whether one member is there, by the agent's scrapes and checks, its peers, the leader's commits and Kubernetes.
 *
 * @param since when it began to respond in this way, or else when its scrapes began to fail or became too old; null before the first
 * @param failure why its latest scrape failed; null while it counts as responding
 * @param pod what Kubernetes says of its pod and node; null if it is not a pod
 */
public record Presence(
        String member,
        Kind kind,
        @Nullable Instant since,
        Set<Witness> evidence,
        Claim claim,
        @Nullable RequestFailure failure,
        @Nullable Pod pod) {

    /** The conclusion from all witnesses. */
    public enum Kind {
        /** It responds, and is in its group. */
        JOINED,
        /** It responds, and says that it is not in its group: it is starting, sealed or expelled. */
        OUTSIDE,
        /** It responds, and reports no group. */
        RESPONDING,
        /** It does not respond to scrapes, but another witness proves that it runs. */
        HIDDEN,
        /** Neither the agent nor its peers or Kubernetes reach it. It may be dead, frozen or cut off. */
        LOST,
        /** Its port refuses connections, and no witness contradicts that it has stopped. */
        STOPPED,
        /** It is in another JVM, and this agent sees only its own member. Its silence is no fault. */
        OUT_OF_VIEW,
        /** It does not respond, and the other witnesses are silent or disagree. */
        UNKNOWN
    }

    /** One observation about the member. */
    public enum Witness {
        /** A recent scrape succeeded. */
        SCRAPED,
        /** It has no recent scrape, successful or not. */
        NOT_SCRAPED,
        /** No scrape has ever succeeded, so its address may be wrong. */
        NEVER_RESPONDED,
        /** Its port refuses connections. */
        REFUSES,
        /** Its scrapes fail in another way, such as a timeout. */
        SCRAPE_FAILS,
        /** What may be a proxy fails in its place, or its name is gone, as a container's is when it ends. */
        STAND_IN,
        /** A client check through it has passed since its scrapes began to fail. */
        CHECK_PASSES,
        /** Peers are still linked to it after the peer timeout. */
        PEERS_LINKED,
        /** All peers are still linked to it, as they would be in any case until the peer timeout. */
        PEERS_LINKED_SO_FAR,
        /** Peers count links to some of the members that refuse connections, and do not say to which. */
        PEERS_LINKED_TO_SOME,
        /** Only stalled peers are still linked to it. A process that hangs may never drop a link, so that proves nothing either way. */
        STALLED_PEERS_LINKED,
        /** Peers have lost their links to it, and too few for a majority have kept theirs. */
        PEERS_LOST,
        /** The leader has committed since, which it could not have if all such members were gone. */
        MAJORITY_COMMITS,
        /** Kubernetes reports that its container does not run. */
        POD_NOT_RUNNING,
        /** Kubernetes reports that its node is not ready or was deleted. */
        NODE_LOST
    }

    public Presence {
        evidence = Set.copyOf(evidence);
    }

    public boolean has(Witness witness) {
        return evidence.contains(witness);
    }

    /** Whether a recent scrape succeeded. */
    public boolean responds() {
        return kind == Kind.JOINED || kind == Kind.OUTSIDE || kind == Kind.RESPONDING;
    }

    public boolean isJoined() {
        return kind == Kind.JOINED;
    }

    public boolean isInView() {
        return kind != Kind.OUT_OF_VIEW;
    }

    /** Whether its process is proven to run. */
    public boolean runs() {
        return responds() || kind == Kind.HIDDEN;
    }

    /** Whether it is gone for others too: stopped or lost. */
    public boolean isGone() {
        return kind == Kind.STOPPED || kind == Kind.LOST;
    }

    /** Whether its process has ended: it is stopped, or its peers have lost it and its address leads elsewhere. */
    public boolean hasEnded() {
        return kind == Kind.STOPPED || (has(Witness.STAND_IN) && has(Witness.PEERS_LOST));
    }

    /** Whether its scrapes neither succeed nor are refused, so that they show nothing. */
    public boolean isSilent() {
        return !responds() && !has(Witness.REFUSES);
    }

    /** Whether its port refuses connections and no peer vouches for it, so that its vote is not counted. */
    boolean isAbsent() {
        return has(Witness.REFUSES) && !mayBeLinked();
    }

    /** Whether any peer, even a stalled one, has kept its link to it beyond the peer timeout. */
    public boolean mayBeLinked() {
        return has(Witness.PEERS_LINKED) || has(Witness.STALLED_PEERS_LINKED);
    }
}
