package io.quorumwatch.state;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.JsonForm;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;

/** Publishes one cluster's serving states on {@link Addresses#members}. */
final class ServingPublisher {

    private static final Duration HEARTBEAT = Duration.ofSeconds(5);

    private final EventBus bus;
    private Instant nextHeartbeat = Instant.MIN;

    ServingPublisher(EventBus bus) {
        this.bus = bus;
    }

    /** Publishes if the reading that led from one state to the other changed its member, or a repetition is due. */
    void accept(ClusterState before, ClusterState after) {
        String member = after.reading().member();
        Instant at = after.reading().answeredAt();
        boolean due = !at.isBefore(nextHeartbeat) || at.isBefore(nextHeartbeat.minus(HEARTBEAT.multipliedBy(2)));
        if (due
                || !before.serving(member, at).equals(after.serving(member, at))
                || !before.readiness(member, at).equals(after.readiness(member, at))) {
            nextHeartbeat = at.plus(HEARTBEAT);
            String cluster = after.plan().watched();
            bus.publish(
                    Addresses.members(cluster),
                    JsonObject.of(
                            "kind",
                            "members",
                            "watched",
                            cluster,
                            "at",
                            JsonForm.time(at),
                            "members",
                            after.servingJson(at)));
        }
    }
}
