package io.quorumwatch.web;

import static io.quorumwatch.web.Site.START;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Resolution;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.health.Committee;
import io.quorumwatch.history.SampledCluster;
import io.quorumwatch.incident.activity.IncidentEvent;
import io.quorumwatch.state.ServiceTimeline.Kind;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An election, and later an incident with two outages. The agent was away during the first, and the second was planned. */
class HistoryRoutesVertxTest {

    private static final String ID = "acme-1";

    private Site site;

    @BeforeEach
    void record() throws Exception {
        site = Site.open();
        site.clusters.watch(List.of(Committee.of(3)), START);
        SampledCluster acme = new SampledCluster(site.history().records(), START);
        acme.serves(10);
        acme.fails(3);
        acme.serves(87);
        acme.fails(15);
        Incident incident = opened(acme.now);
        acme.incident = incident;
        site.incidents.show(incident);
        site.incidents.activity().add(new IncidentEvent(ID, second(116), IncidentEvent.NOTIFIED, "slack-1", "Firing"));
        site.incidents.activity().add(new IncidentEvent(ID, second(117), IncidentEvent.ENDED, "quorum-at-risk", ""));
        site.incidents.activity().acknowledge(incident, "ops", "on it", second(120));
        acme.fails(15);
        acme.leap(Kind.UNSEEN, Duration.ofSeconds(10));
        acme.fails(20);
        acme.serves(40);
        acme.planned = true;
        acme.fails(20);
        acme.serves(30);
        site.incidents.show(incident.resolvedAs(Resolution.RECOVERED, acme.now));
        site.clock.forward(Duration.between(START, acme.now));
    }

    @AfterEach
    void close() throws Exception {
        site.close();
    }

    @Test
    void anOutageDoesNotOutlastTheIncidentOfARemovedCluster() throws Exception {
        Instant later = START.plusSeconds(1000);
        SampledCluster acme = new SampledCluster(site.history().records(), later);
        acme.serves(10);
        acme.fails(20);
        site.incidents.clearResolved();
        site.incidents.show(opened(acme.now.minusSeconds(15)).closed(acme.now));
        site.clock.forward(Duration.between(site.clock.wall(), acme.now));

        JsonArray timeline = site.json("/api/v1/incidents/" + ID).getJsonArray("timeline");

        assertThat(rows(timeline, "at", "kind", "ongoing", "lower_bound"))
                .contains("1010 down false true")
                .noneMatch(row -> row.contains("down true"));
    }

    @Test
    void listsEachOutageWithItsLengthAndIncident() throws Exception {
        JsonObject json = site.json("/api/v1/clusters/acme/outages");

        assertThat(rows(
                        json.getJsonArray("outages"),
                        "from",
                        "down_seconds",
                        "unseen_seconds",
                        "planned_seconds",
                        "incident"))
                .containsExactly("200 20 0 20 acme-1", "100 50 10 0 acme-1", "10 3 0 0 null");
        assertThat(rows(json.getJsonArray("periods"), "from", "state"))
                .containsSubsequence("100 down", "130 unseen", "140 down", "160 serving", "200 planned", "220 serving");
        assertThat(site.get("/api/v1/clusters/other/outages").statusCode()).isEqualTo(404);
    }

    @Test
    void theTimelineHasTheIncidentsOutagesAndPeopleButNoConditions() throws Exception {
        assertThat(rows(site.json("/api/v1/incidents/" + ID).getJsonArray("timeline"), "at", "kind"))
                .containsExactly(
                        "100 down",
                        "115 incident-opened",
                        "116 notified",
                        "120 acknowledged",
                        "130 unseen",
                        "160 serving",
                        "200 down",
                        "220 serving",
                        "250 incident-resolved");
    }

    @Test
    void availabilityIsThatOfTheSameRecord() throws Exception {
        JsonObject acme = site.json("/api/v1/history").getJsonArray("clusters").getJsonObject(0);

        assertThat(acme.getJsonObject("availability").getJsonObject("24h"))
                .isEqualTo(JsonObject.of(
                        "serving_seconds",
                        167,
                        "down_seconds",
                        73,
                        "planned_down_seconds",
                        20,
                        "unseen_seconds",
                        86_160));
        assertThat(acme.getString("intervals")).hasSize(96).endsWith("un");
        assertThat(acme.getString("days")).hasSize(30).endsWith("un");
        assertThat(Instant.parse(acme.getString("observed_since"))).isEqualTo(START);
    }

    /** Each row is the seconds of its time field since the start, and then the other fields. */
    private static List<String> rows(JsonArray array, String time, String... fields) {
        return array.stream()
                .map(JsonObject.class::cast)
                .map(row -> {
                    StringBuilder text = new StringBuilder()
                            .append(Duration.between(START, Instant.parse(row.getString(time)))
                                    .toSeconds());
                    List.of(fields).forEach(field -> text.append(' ').append(row.getValue(field)));
                    return text.toString();
                })
                .toList();
    }

    private static Incident opened(Instant at) {
        RankedCause cause = new RankedCause(
                RankedCause.UNKNOWN,
                Likelihood.POSSIBLE,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                "Wait.",
                List.of(),
                false);
        return new Incident("acme", ID, IncidentState.OPENED, at, at, null, Severity.PAGE, List.of(), List.of(cause));
    }

    private static Instant second(int second) {
        return START.plusSeconds(second);
    }
}
