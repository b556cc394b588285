package io.quorumwatch.lab;

import io.quorumwatch.bus.Action;
import io.quorumwatch.bus.FirstStep;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.incident.summary.IncidentSummary;
import io.quorumwatch.lab.drill.Drill;
import io.quorumwatch.lab.drill.Operator;
import io.quorumwatch.lab.drill.Workload;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Time;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** One drill: the operator follows the latest message, or else the rest of its procedure, until clients recover. */
final class DrillRun {

    private static final int MAX_STEPS = 4;
    private static final Duration BASELINE = Duration.ofSeconds(12);
    private static final Duration STABLE = Duration.ofSeconds(8);

    /** A warning about a single member is held for three minutes. */
    private static final Duration MESSAGE_TIMEOUT = Duration.ofMinutes(5);

    /** How long the operator waits for a step to work. It covers a start and an election in every system. */
    private static final Duration PATIENCE = Duration.ofSeconds(75);

    /**
     * @param steps the cause of each step that was carried out
     * @param recoveredSeconds since the fault; empty if clients did not recover
     * @param harm empty if there was none
     */
    record Result(String drill, List<String> steps, OptionalLong recoveredSeconds, OptionalInt lost, String harm) {

        static final String HEADER =
                "| Drill | Steps | Clients recovered after | Lost writes | Harm |\n|---|---|--:|--:|---|";

        boolean recoveredPromptly() {
            return recoveredSeconds.isPresent() && !steps.isEmpty() && steps.size() <= 2;
        }

        String markdown() {
            return "| %s | %s | %s | %s | %s |"
                    .formatted(
                            drill,
                            String.join(", ", steps),
                            recoveredSeconds.isPresent() ? recoveredSeconds.getAsLong() + " s" : "never",
                            lost.isPresent() ? lost.getAsInt() : "not checked",
                            harm);
        }
    }

    private final Drill drill;
    private final Cluster cluster;
    private final LiveAgent.Watch agent;
    private final Workload workload;
    private final Consumer<String> log;
    private final List<String> steps = new ArrayList<>();
    private final Set<List<Action>> tried = new HashSet<>();
    private final Set<String> read = new HashSet<>();

    DrillRun(Drill drill, Cluster cluster, LiveAgent.Watch agent, Workload workload, Consumer<String> log) {
        this.drill = drill;
        this.cluster = cluster;
        this.agent = agent;
        this.workload = workload;
        this.log = log;
    }

    Result play() {
        Time.require(
                "the cluster is healthy",
                Duration.ofMinutes(2),
                () -> agent.isServing() && workload.isServedFor(BASELINE));
        Host leader = cluster.leader().orElseThrow();
        List<Host> members = Stream.concat(Stream.of(leader), cluster.testbed().others(List.of(leader)).stream())
                .toList();
        try (Operator operator =
                new Operator(cluster, drill.injector().inject(cluster, members), agent::restartAdvice, log)) {
            long injectedAt = Time.now();
            log.accept("injected; " + leader.name() + " was the leader");
            OptionalLong recoveredAt = respond(operator);
            if (recoveredAt.isEmpty()) {
                boolean hidden = agent.isServing() && !workload.isServedFor(Duration.ZERO);
                return new Result(
                        drill.name(), steps, recoveredAt, OptionalInt.empty(), hidden ? "health is green" : "");
            }
            OptionalInt lost = workload.lost();
            String harm = lost.orElse(0) > 0 && !operator.wasWarnedOfLoss() ? "lost writes without a warning" : "";
            return new Result(
                    drill.name(), steps, OptionalLong.of((recoveredAt.getAsLong() - injectedAt) / 1000), lost, harm);
        }
    }

    /** Returns when clients recovered. */
    private OptionalLong respond(Operator operator) {
        if (!Time.await(
                MESSAGE_TIMEOUT,
                () -> latestMessage().filter(this::callsForAction).isPresent())) {
            return OptionalLong.empty();
        }
        for (int attempt = 0; attempt < MAX_STEPS; attempt++) {
            long actedAt = Time.now();
            latestMessage().ifPresent(message -> follow(message, operator));
            if (Time.await(
                    PATIENCE, () -> workload.isServedFor(STABLE) && (!drill.partial() || operator.hasRepairedAll()))) {
                return OptionalLong.of(Math.max(actedAt, workload.servedSince()));
            }
        }
        return OptionalLong.empty();
    }

    private boolean callsForAction(JsonObject message) {
        return drill.partial()
                || (!message.getString("severity").equals("warning") && !workload.isServedFor(Duration.ZERO));
    }

    private void follow(JsonObject message, Operator operator) {
        JsonObject json = message.getJsonObject("step");
        FirstStep step = new IncidentSummary(JsonForm.read(Incident.class, message.getMap()), null)
                .leading()
                .firstStep();
        boolean known = !read.add(step.text()) || tried.contains(step.actions());
        List<Action> actions = known ? step.then() : step.actions();
        if (!actions.isEmpty() && tried.add(actions)) {
            log.accept(message.getString("text"));
            steps.add(json.getString("cause"));
            actions.forEach(operator::perform);
        }
    }

    private Optional<JsonObject> latestMessage() {
        return agent.latestMessage().filter(message -> message.getJsonObject("step") != null);
    }
}
