package io.quorumwatch.notify;

import io.quorumwatch.bus.Severity;
import org.jspecify.annotations.Nullable;

/** Who reads a receiver's messages, and whom they wake. */
public enum ReceiverRole {
    /** Slack and mail. People read each message, and none wakes them. */
    CHAT_OR_MAIL,
    /** The preset of a chat service. It wakes nobody, but its template marks every message of a page as urgent. */
    CHAT_PRESET,
    /** ntfy, or the user's own template. People read each message, and any message of a page may wake them. */
    TEMPLATE,
    /** A webhook without a template. A program reads it, so nothing is known of whom it reaches. */
    PROGRAM,
    /** PagerDuty. It wakes a person, and keeps one alert up to date. */
    PAGER,
    /** Alertmanager. It wakes a person, passes the short message on, and can have replicas. */
    ROUTER;

    /** Whether people read each message. They are spared routine work, and can get reminders. */
    public boolean isReadByPeople() {
        return isChatOrMail() || this == TEMPLATE;
    }

    /** Whether people get only the short message of an alert, directly or passed on. */
    boolean showsShortMessage() {
        return isReadByPeople() || this == ROUTER;
    }

    /** The highest severity at which an update wakes nobody; null for a pager. */
    @Nullable
    Severity quietUpTo() {
        return switch (this) {
            case CHAT_OR_MAIL -> Severity.CRITICAL;
            case CHAT_PRESET, TEMPLATE, PROGRAM -> Severity.WARNING;
            case PAGER, ROUTER -> null;
        };
    }

    /** Whether its pages are known to wake a person, so that it can cover chat and mail. */
    boolean isPager() {
        return this == PAGER || this == ROUTER;
    }

    /** Whether it is known to wake nobody, so that a pager can cover it. */
    public boolean isChatOrMail() {
        return this == CHAT_OR_MAIL || this == CHAT_PRESET;
    }
}
