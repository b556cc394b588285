package io.quorumwatch.notify;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.PrivateJson;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.notify.agent.AgentHealth;
import io.quorumwatch.notify.agent.DeliveryGate;
import io.quorumwatch.notify.agent.DeliveryListener;
import io.quorumwatch.state.verdict.WaitResults;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs the notifier for one Slack receiver with default settings, and hands its messages to a consumer instead of sending them. */
public final class SlackPreview {

    /**
     * One message.
     *
     * @param text its header and sections, each starting on a new line
     */
    public record Message(String cluster, String text, Reason reason) {}

    private final Dispatcher dispatcher;
    private final Timers timers;

    public SlackPreview(Timers timers, AgentClock clock, Consumer<Message> messages) {
        this.timers = timers;
        Deque<String> posted = new ArrayDeque<>();
        Surroundings surroundings = new Surroundings(posted::add);
        dispatcher = new Dispatcher(
                "replay",
                surroundings,
                DeliveryStore.NONE,
                DeliveryGate.OPEN,
                surroundings,
                () -> null,
                surroundings,
                timers,
                clock);
        dispatcher.useMessageListener(event -> {
            if (event.outcome() == MessageEvent.Outcome.SENT) {
                messages.accept(new Message(event.cluster(), posted.remove(), event.reason()));
            }
        });
        dispatcher.configure(ReceiverConfig.settings(
                List.of(ReceiverConfig.of(ReceiverConfig.Kind.SLACK, "https://slack.invalid/", null)), null));
        tick();
    }

    /** Sets the clusters. Nothing is sent before the first call. */
    public void watch(Collection<WatchPlan> plans) {
        dispatcher.watch(plans);
    }

    public void update(Incident incident) {
        dispatcher.update(incident);
    }

    public void update(WaitResults waits) {
        dispatcher.update(waits);
    }

    /** Returns the store or the host whose message now stands for a cluster's, by cluster. */
    public Map<String, String> folds() {
        return dispatcher.folds();
    }

    private static String displayed(JsonObject element) {
        String text = element.getString("text");
        return element.getString("type").equals("mrkdwn")
                ? text.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&")
                : text;
    }

    private void tick() {
        dispatcher.tick();
        var unused = timers.after(Dispatcher.INTERVAL.toMillis(), this::tick);
    }

    /** A healthy agent, and a receiver that accepts everything. */
    private record Surroundings(Consumer<String> posted) implements Transport, AgentHealth, DeliveryListener {

        @Override
        public Future<Destination> resolve(Receiver receiver) {
            return Future.succeededFuture(
                    new Destination(receiver, URI.create(receiver.config().url()), ""));
        }

        @Override
        public Future<Response> post(Destination destination, String json) {
            List<String> blocks = PrivateJson.object(json).getJsonArray("blocks").stream()
                    .map(block -> ((JsonObject) block).getJsonObject("text"))
                    .filter(Objects::nonNull)
                    .map(SlackPreview::displayed)
                    .toList();
            posted.accept(String.join("\n", blocks));
            return Future.succeededFuture(Response.UNDATED);
        }

        @Override
        public Future<Void> probe(Destination destination) {
            return Future.succeededFuture();
        }

        @Override
        public boolean serves(String cluster) {
            return true;
        }

        @Override
        public @Nullable String journalError() {
            return null;
        }

        @Override
        public boolean isMonitoring() {
            return true;
        }

        @Override
        public void receiverAdded(String receiver) {}

        @Override
        public void receiverRemoved(String receiver) {}

        @Override
        public void attempted(String receiver, boolean accepted) {}

        @Override
        public void failing(SortedMap<String, String> receivers) {}

        @Override
        public void storeFailing(@Nullable String error) {}
    }
}
