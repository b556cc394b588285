package io.quorumwatch.notify;

import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.incident.activity.IncidentActivity;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.notify.Transport.Destination;
import io.quorumwatch.notify.agent.AgentHealth;
import io.quorumwatch.notify.agent.DeliveryGate;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What all outboxes and senders of one agent share. */
public final class DeliveryContext {

    /** How long after the start a reminder waits for the stored acknowledgements. */
    private static final Duration LOAD_TIMEOUT = Duration.ofMinutes(1);

    private final String agentName;
    private final DeliveryGate gate;
    private final DeliveryStore store;
    private final AgentHealth health;
    private final BiFunction<String, String, ClusterContext> contexts;
    private final AlertIdentities identities;
    private final AgentClock clock;
    private final long startNanos;

    /** By fingerprint. A replaced routing key is still needed to resolve the alerts that it opened. */
    private final Map<String, Destination> destinations = new HashMap<>();

    private final CommonCauses causes;

    private IncidentActivity activity = new IncidentActivity();
    private Consumer<MessageEvent> messages = event -> {};
    private Map<Receiver, String> names = Map.of();
    private BiPredicate<Receiver, IncidentCondition> confirmedFailures = (receiver, failure) -> true;

    /** Creates it; {@code contexts} takes an alias and a cluster. */
    DeliveryContext(
            String agentName,
            DeliveryGate gate,
            DeliveryStore store,
            AgentHealth health,
            BiFunction<String, String, ClusterContext> contexts,
            CommonCauses causes,
            AgentClock clock) {
        this.agentName = agentName;
        this.gate = gate;
        this.store = store;
        this.health = health;
        this.contexts = contexts;
        this.causes = causes;
        this.clock = clock;
        startNanos = clock.nanos();
        identities = new AlertIdentities(gate, clock.wall());
    }

    void useActivity(IncidentActivity shared) {
        activity = shared;
    }

    void useMessageListener(Consumer<MessageEvent> listener) {
        messages = listener;
    }

    void useNames(Map<Receiver, String> current) {
        names = current;
    }

    void useConfirmedFailures(BiPredicate<Receiver, IncidentCondition> confirmed) {
        confirmedFailures = confirmed;
    }

    /** Whether this failure of the agent still exists, as far as an alert to this receiver can claim. */
    boolean isFailureConfirmed(Receiver receiver, IncidentCondition failure) {
        return confirmedFailures.test(receiver, failure);
    }

    /** Also true, for a limited time, while the acknowledgements are not loaded. */
    public boolean mayBeAcknowledged(Alert alert) {
        return activity.isAcknowledged(alert.cluster()) || (activity.isLoading() && nanos() < LOAD_TIMEOUT.toNanos());
    }

    /** Returns the receiver's name in timelines and in the log of messages. */
    String nameOf(Receiver receiver) {
        String recipient = receiver.integration().displayName();
        String address = recipient.isEmpty() ? names.getOrDefault(receiver, receiver.server()) : recipient;
        // The names of receivers that share a server already have their kind.
        boolean lacksKind = !recipient.isEmpty() || address.equals(receiver.server());
        return lacksKind ? address + " (" + receiver.kind().key() + ")" : address;
    }

    /** Whether this agent is the first that would send the cluster's messages. */
    boolean notifies(String cluster) {
        return gate.isCurrent()
                && gate.handles(cluster)
                && gate.standbyDelay(cluster).isZero();
    }

    void report(MessageEvent event) {
        messages.accept(event);
    }

    IncidentActivity activity() {
        return activity;
    }

    public DeliveryGate gate() {
        return gate;
    }

    public AgentHealth health() {
        return health;
    }

    DeliveryStore store() {
        return store;
    }

    public ClusterContext context(Alert alert) {
        return context(alert.alias(), alert.cluster());
    }

    public ClusterContext context(String alias, String cluster) {
        return contexts.apply(alias, cluster);
    }

    public String agentName() {
        return agentName;
    }

    /** The dispatcher keeps them up to date. */
    CommonCauses causes() {
        return causes;
    }

    /** Whether other clusters depend on this one, and it has had an outage that can stand for theirs. */
    public boolean isStore(String cluster) {
        return causes.storeOutages().containsKey(cluster);
    }

    AlertIdentities identities() {
        return identities;
    }

    public void remember(Destination destination) {
        destinations.put(destination.fingerprint(), destination);
    }

    public @Nullable Destination destination(String fingerprint) {
        return destinations.get(fingerprint);
    }

    public AgentClock clock() {
        return clock;
    }

    /** The time since the start. It is never negative, so values can be compared directly. */
    public long nanos() {
        return clock.nanos() - startNanos;
    }
}
