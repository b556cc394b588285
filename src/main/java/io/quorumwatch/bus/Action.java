package io.quorumwatch.bus;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One thing that a step asks the operator to do. The agent never does it.
 *
 * @param members the configured members to act on; empty if it concerns none, or the agent cannot name them
 * @param count how many of them are enough. Members restart one at a time, each only when restart advice approves
 * @param aspects what to inspect or repair; empty for the other kinds
 * @param command what to run, as a key such as {@code unseal}; null for the other kinds
 * @param losesWrites whether it can lose acknowledged writes
 * @param refused whether it is a restart that restart advice refuses now for all its members
 */
public record Action(
        Kind kind,
        List<String> members,
        int count,
        List<Aspect> aspects,
        @Nullable String command,
        boolean losesWrites,
        boolean refused) {

    /** What the operator does. */
    public enum Kind implements Word {
        START,
        RESTART,
        /** Fencing, which must not wait for restart advice. */
        STOP,
        INSPECT,
        REPAIR,
        RUN,
        ESCALATE,
        WAIT,
        /** A kind of a later release. */
        OTHER
    }

    /** A part of a member, or something that the members depend on. */
    public enum Aspect implements Word {
        LOG,
        PROCESS,
        HOST,
        NETWORK,
        DISK,
        CPU,
        MEMORY,
        CERTIFICATES,
        CLOCK,
        CONFIGURATION,
        CONNECTIONS,
        CLIENTS,
        DATA,
        MEMBERSHIP,
        /** What the system or the agent reports about the member. */
        STATUS,
        /** The distributed configuration store that elects the leader. */
        DCS,
        /** A storage backend, object store or archive. */
        STORAGE,
        AUDIT,
        RELAY,
        /** The node or chain that the member follows. */
        UPSTREAM,
        /** The agent's own host and settings. */
        AGENT,
        /** An aspect of a later release. */
        OTHER
    }

    public Action {
        members = List.copyOf(members);
        aspects = List.copyOf(aspects);
    }

    /** An action on all of these members that loses nothing. */
    public static Action of(Kind kind, List<String> members, Aspect... aspects) {
        return new Action(kind, members, members.size(), List.of(aspects), null, false, false);
    }

    /** Returns this action for {@code enough} of these members. */
    public Action on(List<String> names, int enough) {
        return new Action(kind, names, enough, aspects, command, losesWrites, refused);
    }

    public Action asRefused() {
        return new Action(kind, members, count, aspects, command, losesWrites, true);
    }

    public boolean restarts() {
        return kind == Kind.RESTART;
    }
}
