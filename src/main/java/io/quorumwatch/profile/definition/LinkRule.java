package io.quorumwatch.profile.definition;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Where a page names the peers of a member. A series above 0 is a living link.
 *
 * @param families the metric families
 * @param labels labels that a series must carry, as in {@link Source#labels()}
 * @param peer the label with the peer's identity
 * @param documented whether the name comes from the operators' documents
 * @param heard what proves that a link lives; null where the families say so at once when it does not
 */
public record LinkRule(
        List<String> families,
        Map<String, String> labels,
        String peer,
        boolean documented,
        @Nullable Heard heard) {

    public LinkRule {
        families = List.copyOf(families);
        labels = Map.copyOf(labels);
    }

    /**
     * A counter of what has come from each peer.
     *
     * @param family the metric family
     * @param peer the label with the peer's identity
     * @param sent the matching counter at the sending end; null if there is none
     */
    public record Heard(
            String family, String peer, @Nullable Sent sent) {}

    /**
     * A counter of what was sent to each peer.
     *
     * @param family the metric family
     * @param peer the label with the peer's identity
     * @param idleRate the most that keep-alives add to it per second; the receiver does not count those
     */
    public record Sent(String family, String peer, double idleRate) {}
}
