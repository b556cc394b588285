package io.quorumwatch.state.member;

/** What the scrapes of a member prove about it. */
public enum Reachability {
    /** Its latest successful scrape is recent enough to rely on. */
    REACHABLE,
    /** Its address refuses connections. */
    REFUSED,
    /** It has not responded recently, and may or may not be running. */
    UNKNOWN
}
