package io.quorumwatch.face.notify;

import io.quorumwatch.bus.Incident;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What one receiver has still to be told. Pure; used by one thread at a time. */
interface Outbox {

    /** Something has happened to an incident. */
    void hear(Incident incident);

    /** Returns the next notification to send, or null if none is due. */
    @Nullable
    Notification next(Instant now);

    /** It has been told this. */
    void delivered(Notification told, Instant now);

    /** Holds the notification until {@link #retryRejected}, without blocking others. */
    default void rejected(Notification notification) {}

    /** Releases rejected notifications after a possible correction. */
    default void retryRejected() {}

    /** The undelivered changes, oldest first; empty for a receiver that is sent the whole state periodically. */
    default List<Incident> queued() {
        return List.of();
    }

    /**
     * The incidents that it was told of, or is about to be, and not yet that they are over, by their ids; none where what an agent does not
     * repeat ends by itself.
     */
    default Set<String> untold() {
        return Set.of();
    }

    /** An agent before this one has left these {@link #untold}. */
    default void resume(Set<String> untold) {}
}
