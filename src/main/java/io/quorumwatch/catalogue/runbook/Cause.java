package io.quorumwatch.catalogue.runbook;

import io.quorumwatch.bus.RankedCause;

/** The keys of the causes that the generic diagnoses report. Profiles declare further ones. */
public final class Cause {

    public static final String WATCHER_CUT_OFF = "watcher-cut-off";
    public static final String NO_MEMBERS = "no-members";
    public static final String WRONG_PROFILE = "wrong-profile";
    public static final String WRONG_URL = "wrong-url";
    public static final String CREDENTIALS_REJECTED = "credentials-rejected";
    public static final String CLIENT_CERTIFICATE_REQUIRED = "client-certificate-required";
    public static final String SCRAPES_RATE_LIMITED = "scrapes-rate-limited";

    public static final String WRONG_SCHEME = "wrong-scheme";
    public static final String WRONG_ADDRESS = "wrong-address";
    public static final String PLANNED_WORK = "planned-work";
    public static final String WRONG_GROUP = "wrong-group";
    public static final String MEMBERS_CRASHING = "members-crashing";
    public static final String MEMBER_STOPPED = "member-stopped";
    public static final String MEMBER_FROZEN = "member-frozen";
    public static final String MEMBER_NEVER_JOINED = "member-never-joined";
    public static final String SPLIT_AT_START = "split-at-start";
    public static final String NETWORK_PARTITION = "network-partition";
    public static final String LINK_CUT = "link-cut";
    public static final String LINK_ONE_WAY = "link-one-way";
    public static final String LINK_FLAPPING = "link-flapping";
    public static final String NETWORK_SLOW = "network-slow";
    public static final String MEMBER_NOT_REJOINED = "member-not-rejoined";
    public static final String LEADER_INTERRUPTED = "leader-interrupted";
    public static final String DISK_STALLED = "disk-stalled";
    public static final String DISK_SLOW = "disk-slow";
    public static final String MEMBER_STARVED = "member-starved";
    public static final String MEMBER_RESTARTED = "member-restarted";
    public static final String UNKNOWN = RankedCause.UNKNOWN;

    private Cause() {}
}
