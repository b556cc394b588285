package io.quorumwatch.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.testing.Recording;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@link Addresses} promises of order, repetition and silence, through an outage and then a minute without scrapes. */
class AddressPromisesVertxTest {

    private static final Duration HEARTBEAT = Duration.ofSeconds(5);

    /** Watchers check for due heartbeats every 100 ms, and virtual time advances in steps of 25 ms. */
    private static final Duration MAX_GAP = HEARTBEAT.plusMillis(125);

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
