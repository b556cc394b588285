package io.quorumwatch.lab;

import static java.time.Duration.ofSeconds;

import io.quorumwatch.cli.agent.DiscoveredMembers;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.lab.score.Observed;
import io.quorumwatch.lab.score.Observed.IncidentChange;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Testbed;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.TestClusters;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Restarts, replaces, adds and loses members of a real cluster, and checks what the live agent reports. */
final class MembershipLab {

    static final List<String> SCENARIOS = List.of(
            "three-rolling-restarts",
            "replace-all-followed",
            "replace-all-unfollowed",
            "grow-and-shrink",
            "majority-leaves-discovery");

    /** When members were stopped on purpose, for the replay. */
    static final String STOPS = "stops.json";

    static final Duration QUORUM_PAGE = ofSeconds(20);

    /** Long enough for the agent's next probe of the member list. */
    private static final Duration PAUSE = ofSeconds(12);

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final String scenario;
    private final Resizable cluster;
    private final List<Host> members;
    private final Path targets;
    private final JsonArray stops = new JsonArray();

    private MembershipLab(String scenario, Resizable cluster) {
        this.scenario = scenario;
        this.cluster = cluster;
        members = new ArrayList<>(cluster.testbed().hosts());
        targets = cluster.testbed().files().resolve("targets.json");
    }

    /** Runs the scenarios at the same time, prints a line for each, and returns whether all passed. */
    static boolean run(SystemUnderTest system, List<String> scenarios, Path directory) throws IOException {
        Testbed.prepare();
        Files.createDirectories(directory);
        Vertx vertx = Vertx.vertx();
        try (LiveAgent agent = new LiveAgent(directory.resolve("agent.log"))) {
            List<CompletableFuture<Boolean>> results = scenarios.stream()
                    .map(scenario -> CompletableFuture.supplyAsync(
                            () -> report(scenario, system, agent, vertx, directory.resolve(scenario)),
                            task -> new Thread(task).start()))
                    .toList();
            return results.stream().filter(result -> !result.join()).count() == 0;
        } finally {
            vertx.close().await();
        }
    }

    private static boolean report(String scenario, SystemUnderTest system, LiveAgent agent, Vertx vertx, Path to) {
        List<String> misses;
        try (Testbed testbed = new Testbed(
                        SCENARIOS.indexOf(scenario) + 1, 3, Files.createDirectories(to.resolve("logs")), false);
                Cluster cluster = system.create(testbed, List.of())) {
            misses = cluster instanceof Resizable resizable
                    ? new MembershipLab(scenario, resizable).watch(system, agent, vertx, to)
                    : List.of("the lab cannot change the members of " + system.name());
        } catch (IOException | InvalidConfigException | RuntimeException | AssertionError e) {
            misses = List.of("not carried out: " + e);
        }
        System.out.println(scenario + ": " + (misses.isEmpty() ? "passed" : String.join("; ", misses)));
        return misses.isEmpty();
    }

    private List<String> watch(SystemUnderTest system, LiveAgent agent, Vertx vertx, Path directory)
            throws IOException, InvalidConfigException {
        members.forEach(cluster::start);
        cluster.initialize();
        Time.require(
                "the cluster has formed", TIMEOUT, () -> members.stream().allMatch(host -> cluster.write(host, 1)));
        publishTargets();
        String entry = Stream.concat(Stream.of("profile: " + system.name(), roster()), cluster.settings().stream())
                .collect(Collectors.joining(", ", "- {name: " + scenario + ", ", "}\n"));
        // A recording starts with the members that discovery has found.
        ClusterConfig config = new DiscoveredMembers(vertx, Profiles.load(), new SystemClock())
                .of(
                        ConfigLoader.parse(
                                "clusters:\n" + entry, directory.resolve("lab.yaml"), TestClusters.VOCABULARY),
                        (name, found, problems) -> problems.forEach(System.err::println))
                .clusters()
                .get(0);
        try (LiveAgent.Watch watch = agent.watch(scenario, List.of(), entry);
                TrialRecorder unused = new TrialRecorder(vertx, config, directory, system::isRecorded)) {
            Time.require("the agent sees the cluster", TIMEOUT, watch::isServing);
            Time.sleep(PAUSE);
            long start = Time.now();
            play(watch);
            Observed observed = watch.observed();
            Files.writeString(directory.resolve(STOPS), stops.encodePrettily() + "\n");
            Files.writeString(
                    directory.resolve(Observed.FILE),
                    JsonObject.mapFrom(observed).encodePrettily());
            return misses(observed, start);
        }
    }

    private String roster() {
        Host first = members.get(0);
        return switch (scenario) {
            case "replace-all-followed" ->
                "members: ['%s'], discover: {member-list: {allow: [10.0.0.0/8]}}".formatted(url(first));
            case "majority-leaves-discovery" -> "discover: {file-sd: ['%s']}".formatted(targets);
            default ->
                members.stream().map(cluster::configuration).collect(Collectors.joining(", ", "members: [", "]"));
        };
    }

    private void play(LiveAgent.Watch agent) throws IOException {
        List<Host> original = List.copyOf(members);
        switch (scenario) {
            case "three-rolling-restarts" -> {
                for (int restart = 0; restart < 9; restart++) {
                    restart(original.get(restart % 3), agent);
                }
            }
            case "grow-and-shrink" -> {
                List<Host> added = List.of(add(), add());
                Time.sleep(ofSeconds(35));
                added.forEach(this::retire);
            }
            case "majority-leaves-discovery" -> {
                for (Host lost : original.subList(1, 3)) {
                    lost.kill();
                    members.remove(lost);
                    stops.add(JsonObject.of("member", lost.name(), "from", Time.now()));
                }
                publishTargets();
            }
            default -> {
                for (int index = 2; index >= 0; index--) {
                    Host unused = add();
                    retire(original.get(index));
                }
            }
        }
        Time.sleep(ofSeconds(25));
    }

    private void restart(Host member, LiveAgent.Watch agent) {
        Time.require("the restart of " + member.name() + " is approved", TIMEOUT, () -> {
            Time.sleep(ofSeconds(2));
            return agent.reserveSilently(member.name());
        });
        long from = Time.now();
        cluster.stop(member);
        Time.sleep(ofSeconds(5));
        cluster.start(member);
        Time.require(member.name() + " serves again", TIMEOUT, () -> cluster.write(member, 1));
        System.err.println(scenario + " restarted " + member.name());
        stops.add(JsonObject.of("member", member.name(), "from", from, "until", Time.now()));
    }

    private Host add() {
        Host member = cluster.testbed().addService();
        cluster.join(member, members);
        members.add(member);
        Time.sleep(PAUSE);
        return member;
    }

    private void retire(Host member) {
        members.remove(member);
        cluster.retire(member, members.get(0));
        Time.require("the cluster serves", TIMEOUT, () -> cluster.write(members.get(0), 1));
        Time.sleep(PAUSE);
    }

    private List<String> misses(Observed observed, long start) {
        List<IncidentChange> incidents = observed.incidents();
        boolean unready = observed.health().stream().anyMatch(status -> status.at() > start && status.code() != 200);
        boolean paged = incidents.stream().anyMatch(IncidentChange::pages);
        boolean warned =
                incidents.stream().anyMatch(change -> change.conditions().contains("voter-unwatched"));
        List<IncidentChange> lost = incidents.stream()
                .filter(change -> change.conditions().contains("quorum-lost"))
                .toList();
        long deadline = start + QUORUM_PAGE.toMillis();
        Stream<String> misses = switch (scenario) {
            case "three-rolling-restarts" ->
                Stream.of(observed.notifications() > 0 ? observed.notifications() + " notifications" : "");
            case "replace-all-followed" -> Stream.of(paged ? "paged" : "", unready ? "health was 503" : "");
            case "replace-all-unfollowed" ->
                Stream.of(lost.isEmpty() ? "" : "claimed quorum loss", warned ? "" : "no warning");
            case "grow-and-shrink" ->
                Stream.of(
                        paged ? "paged" : "",
                        unready ? "health was 503" : "",
                        warned && incidents.get(incidents.size() - 1).resolved() ? "" : "no resolved warning");
            default ->
                Stream.of(
                        lost.stream().anyMatch(change -> change.pages() && change.at() <= deadline)
                                ? ""
                                : "no page in time");
        };
        return misses.filter(miss -> !miss.isEmpty()).toList();
    }

    private URI url(Host member) {
        return URI.create(cluster.configuration(member).replaceAll(".*metrics: '([^']*)'.*", "$1"));
    }

    private void publishTargets() throws IOException {
        List<JsonObject> groups = members.stream()
                .map(member -> JsonObject.of(
                        "targets",
                        List.of(url(member).getAuthority()),
                        "labels",
                        JsonObject.of("member", member.name())))
                .toList();
        Files.writeString(targets, new JsonArray(groups).encode());
    }
}
