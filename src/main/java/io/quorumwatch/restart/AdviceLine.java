package io.quorumwatch.restart;

/** The advice for one member as a line of text. */
public final class AdviceLine {

    private AdviceLine() {}

    /** Takes the fields of {@link RestartAdvice} that have these names. */
    public static String of(String member, boolean safe, String reason, String message, boolean leads) {
        boolean election = safe && leads && !reason.equals(RestartAdvice.Reason.ALREADY_FAILING.word());
        return (member + (safe ? " is safe" : " is NOT safe") + " to restart (" + reason + "). " + message
                        + (election ? " It is the leader, so writes pause for an election." : ""))
                .strip();
    }
}
