package io.quorumwatch.state.picture;

import io.quorumwatch.state.link.Link;
import java.time.Instant;

/** Something that changed in the {@link Picture}. */
public sealed interface Change {

    /** When the scrapes first showed it. */
    Instant at();

    /** A new process responded in the member's place. */
    record Restarted(String member, Instant at) implements Change {}

    /** The member stopped responding. Its {@link Presence} says whether it is gone or only hidden. */
    record Departed(String member, Instant at) implements Change {}

    /** The member responded again, after its scrapes had failed since {@code departedAt}. */
    record Returned(String member, Instant departedAt, Instant at) implements Change {}

    /** Another member became the sole leader. */
    record LeaderChanged(String from, String to, Instant at) implements Change {}

    /** A link failed between two members that both stayed in their group. */
    record LinkLost(Link link, Instant at) implements Change {}

    /** A link that was lost works again. */
    record LinkRestored(Link link, Instant at) implements Change {}
}
