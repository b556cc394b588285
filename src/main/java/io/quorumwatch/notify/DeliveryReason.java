package io.quorumwatch.notify;

/** The reasons to send or hold a message that do not follow from a {@link NewsRow}. */
public enum DeliveryReason implements Reason {
    RESOLVED(Use.SENDS, "The alert has ended."),
    REMINDER(Use.SENDS, "The page is still open after the receiver's repeat-every, and is not acknowledged."),
    RELAPSE(Use.SENDS, "The fault of a recovering page has returned."),
    FURTHER_REASON(Use.SENDS, "An open page has a new reason, which PagerDuty gets as another alert."),
    RESTORED(Use.SENDS, "The message was due before the agent restarted, or before the receiver's settings changed."),
    NEW_DESTINATION(Use.SENDS, "The receiver has a new URL or routing key, which lacks the open alert."),
    OUT_OF_DATE(Use.SENDS, "The receiver's latest message, from another agent, no longer applies."),
    MISSED_ALERTS(Use.SENDS, "Alerts began and ended while the receiver could not be reached."),

    REPEAT(Use.REFRESHES, "The receiver gets the same alert again, in case it has lost it."),
    TEXT_CHANGED(Use.REFRESHES, "Only the alert's text has changed, which notifies nobody."),
    REPLACED(Use.REFRESHES, "The alert has ended because one with other labels has replaced it."),

    MAINTENANCE(Use.HOLDS, "A maintenance window or a restart reservation covers the fault."),
    ABSENCE_PERIOD(
            Use.HOLDS,
            "A member is absent, which counts only after several failed scrapes and the period of member-down."),
    OUTAGE_PERIOD(Use.HOLDS, "The page waits for the cluster's longer period of cluster-not-ready."),
    AGENT_OVERLOADED(Use.HOLDS, "The cluster is unseen only because the agent is short of CPU."),
    RESOLUTION_FIRST(Use.HOLDS, "A long-lasting warning waits until the end of a fault has been sent."),
    NO_FAULT(Use.HOLDS, "The cluster shows no fault now, so a first warning waits until it does."),
    OTHER_AUDIENCE(Use.HOLDS, "The receiver has the same news in the alert of another audience."),
    SETTLING(
            Use.HOLDS,
            "During a page, a member's stop or a doubt about the outage must last 10 s, because a restart or a failover looks the same."),
    RECOVERING(Use.HOLDS, "The fault seems to be over, so the message waits in case it returns."),
    UNCONFIRMED(Use.HOLDS, "The agent's own network may have failed, so the message waits for new evidence."),
    REEVALUATION(Use.HOLDS, "After a restart or a long pause of the agent, the alert waits for a new evaluation."),
    FOLDED(
            Use.HOLDS,
            "The outage of the cluster's store or the loss of a host explains the message, and the receiver has accepted the one about that cause."),
    LATE_PAGE(Use.HOLDS, "The page arrived late, so it stays open for a minute before it is resolved."),
    RETRY(Use.HOLDS, "The receiver is failing, and the agent keeps trying.");

    /** What a reason does to a message. */
    public enum Use {
        SENDS,
        /** Sends a request that tells a person nothing new. */
        REFRESHES,
        HOLDS
    }

    private final Use use;
    private final String sentence;

    DeliveryReason(Use use, String sentence) {
        this.use = use;
        this.sentence = sentence;
    }

    public Use use() {
        return use;
    }

    @Override
    public String sentence() {
        return sentence;
    }
}
