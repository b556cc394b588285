package io.quorumwatch.lab.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.lab.drill.Workload;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import io.quorumwatch.testing.CanIgnoreReturnValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a drill can do: lose members under writes, request plans, follow them and check that the records are still there. */
public final class Scene implements AutoCloseable {

    private static final Duration BASELINE = Duration.ofSeconds(12);
    private static final Duration PATIENCE = Duration.ofSeconds(70);
    private static final Duration REPLICATION = Duration.ofSeconds(2);

    private final Recoverable cluster;
    private final RecoveryAgent agent;
    private final Paster paster;
    private final Consumer<String> log;
    private final Workload workload;
    private final List<JsonNode> followed = new ArrayList<>();

    /** The records that must be there in the end. */
    private final Set<Integer> required = new HashSet<>();

    /** Those that only lost members or empty replacements are known to have had. */
    private final Set<Integer> excused = new HashSet<>();

    private List<Host> members = List.of();
    private Undo untilFenced = Undo.NOTHING;

    Scene(Recoverable cluster, RecoveryAgent agent, Consumer<String> log) {
        this.cluster = cluster;
        this.agent = agent;
        this.log = log;
        paster = new Paster(cluster, log);
        workload = new Workload(cluster);
    }

    public Recoverable cluster() {
        return cluster;
    }

    /** As of the last {@link #awaitHealthy}: the leader, and then the others by name. */
    public List<Host> members() {
        return members;
    }

    public void awaitHealthy() {
        long since = Time.now();
        Time.require(
                "the cluster is healthy",
                PATIENCE,
                () -> Time.now() - since > BASELINE.toMillis()
                        && workload.isServedFor(BASELINE)
                        && agent.plan("").path("reason").asText().equals("nothing-lost"));
        Host leader = cluster.leader().orElseThrow();
        members = Stream.concat(Stream.of(leader), cluster.testbed().others(List.of(leader)).stream())
                .toList();
        log.accept(leader.name() + " leads");
    }

    /** Cuts the member off from replication, and returns when it has missed some writes. */
    public Undo lag(Host member) {
        Undo cut = cluster.testbed().blockProtocols(member, cluster.peerPort());
        int before = workload.acknowledged().size();
        Time.require(
                "the others accept writes",
                PATIENCE,
                () -> workload.acknowledged().size() >= before + 8);
        return cut;
    }

    /** Requires every write so far, and gives them time to reach the connected members. */
    public void requireWrites() {
        workload.acknowledged().stream()
                .filter(number -> !excused.contains(number))
                .forEach(required::add);
        Time.sleep(REPLICATION);
    }

    /** Kills the members under writes, and erases their disks. */
    public void lose(List<Host> lost) {
        requireWrites();
        erase(lost);
    }

    /** Like {@link #lose}, but requires only the later writes that a survivor shows. */
    public void erase(List<Host> lost) {
        lost.parallelStream().forEach(Host::kill);
        lost.forEach(Host::wipeDisk);
        log.accept("lost " + lost.stream().map(Host::name).toList());
        if (lost.size() * 2 < members.size() && !lost.contains(members.get(0))) {
            return;
        }
        workload.pause();
        for (int number : workload.acknowledged()) {
            if (!required.contains(number) && !excused.contains(number)) {
                boolean applied = cluster.testbed().others(lost).stream()
                        .anyMatch(survivor -> cluster.hasApplied(survivor, number));
                (applied ? required : excused).add(number);
            }
        }
    }

    /** Starts replacements, and checks that the agent takes none for a survivor. Stops those that it cannot read, as its refusal says. */
    public void startEmpty(List<Host> lost) {
        if (cluster.votesWhenEmpty()) {
            untilFenced = cluster.testbed().drop(lost, cluster.testbed().others(lost), 100);
        }
        lost.forEach(cluster::startEmpty);
        expectRefusal("empty-member|undeclared", "");
        Time.sleep(Duration.ofSeconds(10));
        expectRefusal("empty-member|undeclared", "");
        stopUnlessProvenEmpty(lost, "");
    }

    /** Waits for a refusal which says that a replacement responds without the data. A restarted agent only says that its data differs. */
    public void expectDetected(List<Host> replacements, String options) {
        Time.require("a refusal names a replacement's data", PATIENCE, () -> {
            String message =
                    await("empty-member|undeclared", options).path("message").asText();
            return message.startsWith("Responding with")
                    && replacements.stream().map(RecoveryAgent::nameOf).anyMatch(message::contains);
        });
    }

    /** Stops the replacements if the agent refuses a plan while they run. */
    public void stopUnlessProvenEmpty(List<Host> lost, String options) {
        if (await("lost-majority|may-hold-data", option("lost", lost) + options)
                .path("refused")
                .asBoolean()) {
            lost.forEach(Host::kill);
        }
    }

    /** Waits until {@code explain} ends with the command, which names no member. */
    public void expectSuggestion() {
        String command = "quorumwatch recover lab --lost MEMBERS";
        Time.require("explain ends with " + command, PATIENCE, () -> {
            Time.sleep(Duration.ofSeconds(5));
            return agent.print("explain", "").strip().endsWith(command);
        });
    }

    public void restartAgent() {
        agent.restart();
    }

    /** Replaces the agent with one that has seen nothing before now. */
    public Undo useNewAgent() {
        agent.restartWithoutState();
        return agent::restart;
    }

    /** Checks whether the plan that was followed last has copied any data. */
    public void expectCopies(boolean expected) {
        List<String> keys = followed.get(followed.size() - 1).findValuesAsText("key");
        if (keys.stream().anyMatch(key -> key.startsWith("copy-")) != expected) {
            throw new IllegalStateException("the plan had the steps " + keys);
        }
    }

    /** Makes the hosts vanish from the network until a plan has fenced them. */
    public void unplug(List<Host> lost) {
        untilFenced = Undo.all(lost.stream().map(cluster.testbed()::unplug).toList());
    }

    /** Follows a plan that rests on a wrong fact, until this check stops it with this advice. The result repeats the check. */
    @CanIgnoreReturnValue
    public Runnable expectStop(String reason, String options, String check, String advice) {
        paster.begin();
        for (JsonNode step : await(reason, options).path("steps")) {
            if (step.path("key").asText().equals(check)) {
                paster.expectFailure(step, advice);
                return () -> paster.expectFailure(step, advice);
            }
            paster.carryOut(step);
        }
        throw new IllegalStateException("the plan has no step " + check);
    }

    /** Checks that the plan's removal, if it has one, stops when the member list has another address than the plan. */
    public void expectGuardedRemoval(Host lost) {
        for (JsonNode step : await("replace", option("lost", List.of(lost))).path("steps")) {
            if (step.path("key").asText().startsWith("remove-")) {
                String outdated = step.path("command").asText().replace(lost.address() + ":", "former-host:");
                paster.expectFailure(((ObjectNode) step).put("command", outdated), "was not removed");
            }
        }
    }

    /** An option of the command, with the agent's names of these members. */
    public String option(String name, List<Host> hosts) {
        return " --" + name + "=" + hosts.stream().map(RecoveryAgent::nameOf).collect(Collectors.joining(","));
    }

    /** The reason is a regular expression. */
    public void expectRefusal(String reason, String options) {
        if (!await(reason, options).path("refused").asBoolean()) {
            throw new IllegalStateException("no refusal");
        }
    }

    @CanIgnoreReturnValue
    private JsonNode await(String reason, String options) {
        AtomicReference<JsonNode> plan = new AtomicReference<>();
        AtomicReference<String> logged = new AtomicReference<>("");
        Time.require("recover" + options + " gives " + reason, PATIENCE, () -> {
            plan.set(agent.plan(options));
            String line = "recover" + options + ": " + plan.get().path("reason").asText() + ". "
                    + plan.get().path("message").asText();
            if (!line.equals(logged.getAndSet(line))) {
                log.accept(line);
            }
            return plan.get().path("reason").asText().matches(reason);
        });
        return plan.get();
    }

    /** Follows the plan to its end, and returns what each member's last command printed. */
    @CanIgnoreReturnValue
    public Map<Host, String> follow(String reason, String options) {
        await(reason, options);
        // A dead leader's last packets can still reach a member that was cut off, which then reports a leader again.
        Time.sleep(Duration.ofSeconds(reason.equals("replace") ? 0 : 5));
        JsonNode plan = await(reason, options);
        String printed = agent.print("recover", options);
        log.accept("\n" + printed);
        if (plan.path("steps").isEmpty()) {
            throw new IllegalStateException("the plan has no steps");
        }
        // Autopilot can remove a lost member before the command line asks.
        List<String> current = await(reason, options).findValuesAsText("key");
        long startedAt = Time.now();
        paster.begin();
        for (JsonNode step : plan.path("steps")) {
            if (step.has("command")
                    && current.contains(step.path("key").asText())
                    && printed.lines()
                            .map(String::strip)
                            .noneMatch(step.path("command").asText()::equals)) {
                throw new IllegalStateException("the command line did not print " + step.path("command"));
            }
            paster.carryOut(step);
            if (step.path("key").asText().equals("fence") && !reason.equals("find-newest")) {
                untilFenced.close();
                untilFenced = Undo.NOTHING;
                workload.resume();
            }
        }
        if (workload.servedSince() > startedAt) {
            log.accept("writes returned " + (workload.servedSince() - startedAt) + " ms after the first step");
        }
        followed.add(plan);
        return paster.lastOutputs();
    }

    /** Checks that every member takes writes and votes, and that no required record is missing. Returns a row of the report. */
    String verify() {
        List<Host> hosts = cluster.testbed().hosts();
        Time.require("every member serves", PATIENCE, () -> hosts.stream().allMatch(host -> cluster.write(host, 1)));
        await("nothing-lost", "");
        Time.require("the agent sees the full size", PATIENCE, () -> agent.isHealthyWith(hosts.size()));
        requireWrites();
        workload.pause();
        Set<Integer> missing = new HashSet<>(workload.acknowledged());
        Host leader = cluster.leader().orElseThrow();
        for (int attempt = 0; attempt < 2; attempt++) {
            missing.removeAll(missing.parallelStream()
                    .filter(number -> cluster.exists(leader, number))
                    .toList());
        }
        List<Integer> violations =
                missing.stream().filter(required::contains).sorted().toList();
        if (!violations.isEmpty()) {
            throw new IllegalStateException("records that a survivor had are missing: " + violations);
        }
        return required.size() + " | " + missing.size();
    }

    List<JsonNode> followed() {
        return followed;
    }

    @Override
    public void close() {
        workload.close();
    }
}
