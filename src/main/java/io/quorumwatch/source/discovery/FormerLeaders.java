package io.quorumwatch.source.discovery;

/** Says how far the report of a leader that has stopped responding has come. Thread-safe. */
@FunctionalInterface
public interface FormerLeaders {

    /** Without rules or receivers, nothing is ever reported. */
    FormerLeaders UNREPORTED = (cluster, member) -> Risk.UNREPORTED;

    /** The state of a member's {@code split-brain-risk}. */
    enum Risk {
        /** It is known to be false. */
        NONE,
        /** It is unknown, or nobody has been paged yet. */
        UNREPORTED,
        REPORTED
    }

    Risk riskOf(String cluster, String member);
}
