package io.quorumwatch.fleet.transport;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** A fleet network in memory. Membership changes take effect immediately, and the transports work with or without deployment. */
public final class InMemoryFleet {

    private final Map<String, Transport> transports = new ConcurrentHashMap<>();
    private final Set<String> known = ConcurrentHashMap.newKeySet();
    private final Set<String> frozen = ConcurrentHashMap.newKeySet();
    private final Set<String> stuck = ConcurrentHashMap.newKeySet();
    private final Set<String> connecting = ConcurrentHashMap.newKeySet();
    private final Duration minTimeout;
    private volatile Set<String> separated = Set.of();

    public InMemoryFleet() {
        this(Duration.ZERO);
    }

    /** Gives every request at least this long, so that a slow disk or a pause of the test's JVM does not look like a failed agent. */
    public InMemoryFleet(Duration minTimeout) {
        this.minTimeout = minTimeout;
    }

    /** Adds an agent, replacing one of the same name. */
    public FleetTransport join(String agent) {
        Transport transport = new Transport(agent);
        transports.put(agent, transport);
        known.add(agent);
        announce();
        return transport;
    }

    /** Removes an agent without notifying it, like a crash. */
    public void leave(String agent) {
        transports.remove(agent);
        announce();
    }

    /** Separates these agents from the rest. */
    public void split(Set<String> agents) {
        separated = Set.copyOf(agents);
        announce();
    }

    /** Makes the peers resolve to these agents only, as an incomplete DNS answer does. */
    public void resolveOnly(Set<String> agents) {
        known.retainAll(agents);
        announce();
    }

    /** Sets whether the agent waits for the first response of a member that the others do not know. */
    public void setConnecting(String agent, boolean waits) {
        connecting.removeIf(agent::equals);
        if (waits) {
            connecting.add(agent);
        }
        announce();
    }

    public void heal() {
        split(Set.of());
    }

    /** Drops all messages from and to an agent while it remains a member, as before a failure is detected. */
    public void freeze(String agent) {
        frozen.add(agent);
    }

    public void thaw(String agent) {
        frozen.remove(agent);
    }

    private synchronized void announce() {
        transports.values().forEach(Transport::refresh);
    }

    /** Makes the agent's transport report a join that it can neither finish nor end. */
    public void makeStuck(String agent) {
        stuck.add(agent);
    }

    private final class Transport extends FleetTransport {

        Transport(String agent) {
            super(agent, 1);
        }

        @Override
        public boolean needsRestart() {
            return stuck.contains(self());
        }

        void refresh() {
            SortedSet<String> agents = new TreeSet<>(transports.keySet());
            agents.removeIf(agent -> !isConnectedTo(agent));
            setMembership(new Membership(agents, connecting.contains(self()), known.size(), null));
        }

        private boolean isConnectedTo(String agent) {
            return transports.containsValue(this) && separated.contains(agent) == separated.contains(self());
        }

        private boolean isFrozenTowards(String agent) {
            return !agent.equals(self()) && (frozen.contains(agent) || frozen.contains(self()));
        }

        @Override
        public void publish(String topic, Buffer body) {
            transports.forEach((agent, target) -> {
                if (!agent.equals(self()) && isConnectedTo(agent) && !isFrozenTowards(agent)) {
                    var unused = target.dispatch(self(), topic, body.copy());
                }
            });
        }

        @Override
        public Future<Buffer> request(String agent, String topic, Buffer body, Duration timeout) {
            Transport target = transports.get(agent);
            if (target == null || !isConnectedTo(agent)) {
                return Future.failedFuture("agent " + agent + " is not connected");
            }
            Future<Buffer> response = (isFrozenTowards(agent)
                            ? Promise.<Buffer>promise().future()
                            : target.dispatch(self(), topic, body.copy()))
                    .timeout(Math.max(timeout.toMillis(), minTimeout.toMillis()), TimeUnit.MILLISECONDS);
            Context caller = Vertx.currentContext();
            return caller == null ? response : Future.fromCompletionStage(response.toCompletionStage(), caller);
        }

        @Override
        public Future<?> stop() {
            transports.remove(self(), this);
            announce();
            return Future.succeededFuture();
        }
    }
}
