package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.Agent;
import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.AgentDoubt;
import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.server.WebConfig;
import io.quorumwatch.internal.time.VirtualVertx;
import io.quorumwatch.metrics.VertxMetrics;
import io.quorumwatch.profile.ProfileVocabulary;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.runtime.AgentRuntime;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.quorumwatch.testing.Recording;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What {@link Addresses} promises of order, repetition and silence. Results are checked in virtual time, through an outage and then a minute
 * without scrapes. Readings, events, doubts and refreshes are checked on a whole agent with mock members, also in virtual time.
 */
@Tag("slow")
class AddressPromisesVertxTest {

    private static final Duration HEARTBEAT = Duration.ofSeconds(5);

    /** Watchers check for due heartbeats every 100 ms, and virtual time advances in steps of 25 ms. */
    private static final Duration MAX_GAP = HEARTBEAT.plusMillis(125);

    private static final FakeAnswer METRICS = FakeAnswer.page("up 1\n");

    @AutoClose
    private final VirtualVertx time = new VirtualVertx();

    private final Vertx vertx = time.vertx();

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"etcd/majority-stop", "mosaik/link-cut-3"})
    void subscribersGetWhatIsPromised(String name) throws Exception {
        Recording recording = Recording.of(name);
        ClusterConfig cluster = recording.clusters().get(0);
        Profiles profiles = Profiles.load();
        List<MemberReading> readings = new ArrayList<>();
        Replay replay = new Replay(List.of(cluster), profiles, Replay.Sight.PAGES);
        replay.showReadings(readings::add);
        Instant start = Replayed.of(recording.directory(), replay).start();
        Profile profile = profiles.profile(cluster.profile());

        try (LiveEvaluation agent =
                new LiveEvaluation(WatchPlan.of(cluster, profile.voters(), profile.thresholds()), start)) {
            List<HealthReport> reports = agent.subscribe(Addresses.HEALTH);
            List<JsonObject> members = agent.subscribe(Addresses.members(cluster.name()));
            Replayed live = agent.evaluate(readings);
            Instant end = agent.idle(Duration.ofMinutes(1));

            verdictsFormAChainAndRepeat(live.verdicts(), end);
            healthIsPublishedOnlyOnChange(reports, live.incidents());
            incidentsOpenFirstAndResolveLast(live.incidents());
            servingStatesFollowTheScrapes(members, readings);
        }
    }

    @Test
    void everyMemberHasOrderedReadingsWhetherOrNotItResponds() throws Exception {
        FakeMember stopped = FakeMember.start(vertx, METRICS);
        List<FakeMember> members =
                List.of(FakeMember.start(vertx, METRICS), FakeMember.start(vertx, FakeAnswer.silence()), stopped);
        List<MemberReading> readings = subscribe(Addresses.reading("acme"));
        var unused = startAgent("poll-every: 200ms", members);
        awaitReadings(readings, "m2", MemberReading::seen, 1);
        stopped.die();

        awaitReadings(readings, "m0", MemberReading::seen, 3);
        awaitReadings(readings, "m1", reading -> reading.failure() == ScrapeFailure.TIMEOUT, 3);
        awaitReadings(readings, "m2", MemberReading::provesProcessGone, 3);

        List<MemberReading> all = List.copyOf(readings);
        assertThat(all).doesNotHaveDuplicates();
        assertThat(all.stream()
                        .collect(Collectors.groupingBy(MemberReading::member))
                        .values())
                .allSatisfy(own ->
                        assertThat(own).extracting(MemberReading::askedAt).isSorted());
    }

    @Test
    void refreshesAreSharedAndAnsweredAfterANewReadingOfEveryMember() throws Exception {
        List<FakeMember> members = List.of(FakeMember.start(vertx, METRICS), FakeMember.start(vertx, METRICS));
        List<MemberReading> readings = subscribe(Addresses.reading("acme"));
        var unused = startAgent("poll-every: 1h, scrape-timeout: 60s", members);
        awaitReadings(readings, "m0", MemberReading::seen, 1);
        awaitReadings(readings, "m1", MemberReading::seen, 1);

        for (int round = 0; round < 2; round++) {
            Instant requestedAt = time.wall();
            List<Future<List<MemberReading>>> replies = Stream.generate(() -> vertx.eventBus()
                            .request(Addresses.refresh("acme"), null)
                            .map(reply -> List.copyOf(readings)))
                    .limit(50)
                    .toList();
            for (Future<List<MemberReading>> reply : replies) {
                assertThat(time.await(reply))
                        .filteredOn(reading -> !reading.askedAt().isBefore(requestedAt))
                        .extracting(MemberReading::member)
                        .contains("m0", "m1");
            }
        }

        long seconds = Duration.between(readings.get(0).askedAt(), time.wall()).toSeconds();
        assertThat(readings)
                .filteredOn(reading -> reading.extra() && reading.member().equals("m0"))
                .as("at most one extra reading a second")
                .hasSizeBetween(1, (int) seconds + 1);
        assertThatThrownBy(() -> time.await(vertx.eventBus().request(Addresses.refresh("unknown"), null)))
                .isInstanceOf(ReplyException.class);
    }

    @Test
    void eachRecognisedLineIsOneEventInTheOrderOfTheLogWithItsOwnTime() throws Exception {
        List<LogEvent> events = subscribe(Addresses.event("acme"));
        Agent agent = startAgent("poll-every: 1h", List.of(FakeMember.start(vertx, METRICS)));
        Instant earlier = time.wall().minusSeconds(600).truncatedTo(ChronoUnit.SECONDS);
        List<Instant> times = List.of(earlier.plusSeconds(2), earlier, earlier.plusSeconds(1));
        StringBuilder lines = new StringBuilder();
        for (int round = 0; round < times.size(); round++) {
            lines.append(times.get(round)).append("  INFO zipnet_node: nothing to report\n");
            lines.append(times.get(round))
                    .append("  INFO zipnet_node: round finalized round=" + round + " participants=2\n");
        }

        HttpRequest push = HttpRequest.newBuilder(URI.create("http://" + agent.listen() + "/api/v1/logs/acme/m0"))
                .header("Authorization", "Bearer secret")
                .timeout(Waiting.LIMIT)
                .POST(HttpRequest.BodyPublishers.ofString(lines.toString()))
                .build();
        assertThat(HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .build()
                        .send(push, HttpResponse.BodyHandlers.discarding())
                        .statusCode())
                .isBetween(200, 299);

        time.eventually(
                "the events",
                () -> assertThat(List.copyOf(events))
                        .filteredOn(
                                event -> event.kind() != EventKind.LOG_FOLLOWED && event.kind() != EventKind.LOG_LOST)
                        .extracting(LogEvent::at)
                        .isEqualTo(times));
    }

    @Test
    void eachClockJumpIsOneDoubtThatStatesItsOwnEnd() throws Exception {
        List<AgentDoubt> doubts = subscribe(Addresses.DOUBT);
        List<MemberReading> readings = subscribe(Addresses.reading("acme"));
        var unused = startAgent("poll-every: 200ms", List.of(FakeMember.start(vertx, METRICS)));
        awaitReadings(readings, "m0", reading -> true, 3);

        time.moveWall(Duration.ofHours(1));
        time.eventually("the jump forward", () -> assertThat(doubts).hasSize(1));
        time.moveWall(Duration.ofHours(-1));
        time.eventually("the jump back", () -> assertThat(doubts).hasSize(2));
        awaitReadings(readings, "m0", reading -> true, readings.size() + 3);

        assertThat(doubts)
                .hasSize(2)
                .allMatch(doubt -> doubt.clockJumped() && doubt.until().isAfter(doubt.at()));
        assertThat(doubts.get(1).at()).isBefore(doubts.get(0).at());
        assertThat(doubts).as("no all-clear").doesNotContain(AgentDoubt.NONE);
    }

    private Agent startAgent(String settings, List<FakeMember> members) throws Exception {
        Files.writeString(directory.resolve("token"), "secret");
        String listed = IntStream.range(0, members.size())
                .mapToObj(index -> "{name: m" + index + ", role: committee, metrics: '"
                        + members.get(index).metrics() + "', logs: {push: {token-file: token}}}")
                .collect(Collectors.joining(", "));
        String yaml = "agent: {id: test, journal-directory: none}\nhttp: {listen: '127.0.0.1:0'}\n"
                + "clusters: [{name: acme, profile: zipnet, " + settings + ", members: [" + listed + "]}]\n";
        Profiles profiles = Profiles.load();
        AgentConfig config = ConfigLoader.parse(
                yaml,
                directory.resolve("quorumwatch.yaml"),
                new ProfileVocabulary(profiles, Condition.keys(), Limit.ranges()));
        Agent agent = new Agent(
                new AgentRuntime(config, VertxMetrics.newRegistry(), profiles, time, WebConfig.OPEN, List.of())
                        .interceptBus());
        time.await(vertx.deployVerticle(agent));
        return agent;
    }

    private <T> List<T> subscribe(String address) throws TimeoutException {
        List<T> bodies = new CopyOnWriteArrayList<>();
        time.await(vertx.eventBus()
                .<T>localConsumer(address, message -> bodies.add(message.body()))
                .completion());
        return bodies;
    }

    private void awaitReadings(List<MemberReading> readings, String member, Predicate<MemberReading> kind, int count)
            throws Exception {
        time.eventually(
                count + " readings of " + member,
                () -> assertThat(List.copyOf(readings))
                        .filteredOn(reading -> reading.member().equals(member) && kind.test(reading))
                        .hasSizeGreaterThanOrEqualTo(count));
    }

    private static void verdictsFormAChainAndRepeat(List<Verdict> verdicts, Instant end) {
        assertThat(verdicts).anyMatch(verdict -> verdict.state() != verdict.previous());
        verdicts.stream().collect(Collectors.groupingBy(Verdict::topic)).forEach((topic, chain) -> {
            pairs(chain, (before, after) -> {
                assertThat(after.previous()).as("%s", after).isEqualTo(before.state());
                assertThat(after.at())
                        .as("%s", after)
                        .isBetween(before.at(), before.at().plus(MAX_GAP));
            });
            assertThat(last(chain).at()).as("%s repeats without scrapes", topic).isAfter(end.minus(MAX_GAP));
        });
    }

    private static void healthIsPublishedOnlyOnChange(List<HealthReport> reports, List<Incident> incidents) {
        pairs(reports, (before, after) -> {
            assertThat(after.generatedAt()).isAfterOrEqualTo(before.generatedAt());
            if (summary(after).equals(summary(before))) {
                assertThat(incidents)
                        .as("an incident that changed at %s", after.generatedAt())
                        .anySatisfy(incident -> assertThat(incident.at())
                                .isBetween(after.generatedAt().minusMillis(500), after.generatedAt()));
            }
        });
        assertThat(last(reports).status()).as("without scrapes").isEqualTo(HealthStatus.NOT_READY);
    }

    private static String summary(HealthReport report) {
        return report.status() + " " + report.causes()
                + report.components().values().stream()
                        .map(component -> component.name() + " " + component.status() + " " + component.reason() + " "
                                + component.details().get("severity"))
                        .toList();
    }

    private static void incidentsOpenFirstAndResolveLast(List<Incident> incidents) {
        assertThat(incidents).isNotEmpty();
        incidents.stream().collect(Collectors.groupingBy(Incident::id)).values().forEach(chain -> {
            assertThat(chain.get(0).state()).isEqualTo(IncidentState.OPENED);
            pairs(chain, (before, after) -> {
                assertThat(before.state()).isNotEqualTo(IncidentState.RESOLVED);
                assertThat(after.state()).isNotEqualTo(IncidentState.OPENED);
                assertThat(after).isNotEqualTo(before);
            });
        });
    }

    private static void servingStatesFollowTheScrapes(List<JsonObject> messages, List<MemberReading> readings) {
        List<Instant> scrapes = readings.stream()
                .map(reading -> reading.answeredAt().truncatedTo(ChronoUnit.MILLIS))
                .toList();
        assertThat(messages).hasSizeGreaterThan(3).allSatisfy(message -> {
            assertThat(message.fieldNames()).containsExactlyInAnyOrder("kind", "watched", "at", "members");
            assertThat(scrapes).as("silent without scrapes").contains(at(message));
            for (MemberReading reading : readings.subList(0, 3)) {
                JsonObject member = message.getJsonObject("members").getJsonObject(reading.member());
                String state = member.getString("state");
                assertThat(member.containsKey("reason")).isEqualTo(state.equals("not-serving"));
                assertThat(member.containsKey("since") || state.equals("unknown"))
                        .isTrue();
            }
        });
        pairs(messages, (before, after) -> {
            Instant due = at(before).plus(HEARTBEAT);
            assertThat(at(after)).isAfterOrEqualTo(at(before));
            assertThat(scrapes)
                    .as("no scrape skips a due repetition")
                    .noneMatch(scrape -> scrape.isAfter(due) && scrape.isBefore(at(after)));
            if (at(after).isBefore(due)) {
                assertThat(after.getJsonObject("members")).isNotEqualTo(before.getJsonObject("members"));
            }
        });
        assertThat(at(last(messages))).isAfterOrEqualTo(last(scrapes).minus(HEARTBEAT));
    }

    private static Instant at(JsonObject message) {
        return Instant.parse(message.getString("at"));
    }

    private static <T> T last(List<T> list) {
        return list.get(list.size() - 1);
    }

    private static <T> void pairs(List<T> list, BiConsumer<T, T> check) {
        for (int index = 1; index < list.size(); index++) {
            check.accept(list.get(index - 1), list.get(index));
        }
    }
}
