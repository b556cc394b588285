package io.quorumwatch.incident.summary;

import java.util.List;

/**
 * What a person reads about an incident. Each receiver renders these parts, and the incident keeps the detail.
 *
 * @param title the cluster's name, the impact and what is seen; it quotes no member's response
 * @param facts at most {@link #MAX_FACTS} sentences
 * @param step the first safe action; empty once the incident is resolved
 * @param details the command that shows the whole procedure, which works where no link does; empty if there is no more to see
 */
public record Message(String title, List<String> facts, String step, String details) {

    public static final int MAX_FACTS = 2;

    /** With the longest status before it, a title fits Slack's header. Alone, it fits Opsgenie's 130 characters. */
    public static final int MAX_TITLE_BYTES = 128;

    public Message {
        facts = facts.stream()
                .filter(fact -> !fact.isEmpty())
                .distinct()
                .limit(MAX_FACTS)
                .toList();
    }

    /** The facts as one paragraph. */
    public String factText() {
        return String.join(" ", facts);
    }
}
