package io.quorumwatch.notify;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.state.verdict.WaitResults;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** One agent's real notifier with a model of PagerDuty and of Slack, for tests that evaluate a cluster themselves. */
public final class PagerAndChat {

    private final Simulation world = new Simulation(1);
    private final Set<String> openKeys = new HashSet<>();
    private final List<Instant> wakes = new ArrayList<>();

    /** Calls the consumer with the time of each chat message. */
    public PagerAndChat(WatchPlan plan, Instant start, Consumer<Instant> chat) {
        world.time.moveWall(Duration.between(world.time.wall(), start));
        world.configure(world.pagerDuty.config(), world.slack.config());
        world.watch(plan);
        world.slack.observer = message -> chat.accept(message.at());
        world.pagerDuty.observer = message -> {
            if (message.severity() == null) {
                openKeys.remove(message.key());
            } else if (openKeys.add(message.key())) {
                wakes.add(message.at());
            }
        };
    }

    public void advanceTo(Instant time) {
        if (time.isAfter(world.time.wall())) {
            world.time.advance(Duration.between(world.time.wall(), time));
        }
    }

    public void update(WaitResults waits) {
        world.agent().dispatcher().update(waits);
    }

    public void update(Incident incident) {
        world.publish(incident);
    }

    /** When PagerDuty opened each alert. */
    public List<Instant> wakes() {
        return wakes;
    }
}
