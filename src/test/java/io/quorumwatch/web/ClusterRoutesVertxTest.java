package io.quorumwatch.web;

import static io.quorumwatch.web.Site.START;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.health.ClusterLedger;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.health.Committee;
import io.quorumwatch.health.Reading;
import io.quorumwatch.health.Saying;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClusterRoutesVertxTest {

    private final ClusterLedger ledger = new ClusterLedger(Committee.of(3), START);
    private Site site;

    @BeforeEach
    void open() throws Exception {
        site = Site.open().watching(Concern.LEADER).says(Saying.ok());
        for (int member = 1; member <= 3; member++) {
            ledger.hear(Committee.look(3, member, START).reading());
        }
        ledger.hear(Reading.of("aggregator").role("aggregator").failed(ScrapeFailure.REFUSED));
        ledger.hear(Saying.ok()
                .by(Concern.BOND)
                .about("quorum-margin")
                .with(Map.of(Figures.FAILURE_TOLERANCE, 1))
                .verdict(START, START));
        show();
    }

    @AfterEach
    void close() throws Exception {
        site.close();
    }

    @Test
    void anAgentThatIsStartingDeniesNoCluster() throws Exception {
        try (Site starting = Site.open()) {
            assertThat(starting.json("/api/v1/clusters").getBoolean("starting")).isTrue();
            assertThat(starting.get("/api/v1/clusters/kv").statusCode()).isEqualTo(503);
            assertThat(starting.get("/api/v1/clusters/kv/outages").body()).contains("the agent is starting");

            starting.clusters.watch(List.of(), Site.START);

            assertThat(starting.json("/api/v1/clusters").getBoolean("starting")).isFalse();
            assertThat(starting.get("/api/v1/clusters/kv").statusCode()).isEqualTo(404);
        }
    }

    @Test
    void aMemberIsReadyOnlyWhileItIsKnownToServe() throws Exception {
        String path = "/health/acme/members/server-2";
        assertThat(site.get(path).statusCode()).isEqualTo(200);
        assertThat(site.json(path)).isEqualTo(new JsonObject("""
                {"cluster":"acme","member":"server-2","schema_version":1,"since":"2026-05-01T12:00:00.000Z","state":"serving"}
                """));
        assertThat(site.get("/health/acme/members/nobody").statusCode()).isEqualTo(404);
        assertThat(site.get("/health/other/members/server-2").statusCode()).isEqualTo(404);

        site.clock.forward(Duration.ofSeconds(4));
        assertThat(site.get(path).statusCode()).isEqualTo(503);
        assertThat(site.json(path).getString("state")).isEqualTo("unknown");
        assertThat(site.get(path + "?unknown=keep").statusCode()).isEqualTo(200);
        assertThat(site.json(path + "?unknown=keep")).isEqualTo(site.json(path));
        assertThat(site.get(path + "?unknown=kep").statusCode()).isEqualTo(503);
        assertThat(site.json(path + "?unknown=kep").getString("warning")).contains("unknown=keep");

        ledger.hear(Reading.of("server-2").failed(ScrapeFailure.REFUSED));
        site.clock.forward(Duration.ofSeconds(-4));
        show();
        assertThat(site.get(path).statusCode()).isEqualTo(503);
        assertThat(site.json(path).getString("reason")).isEqualTo("down");
        assertThat(site.get(path + "?unknown=keep").statusCode()).isEqualTo(503);
    }

    @Test
    void aProbeWithAnUnknownParameterKeepsItsStatusAndNamesTheMemberRoute() throws Exception {
        for (String path : List.of(
                "/health",
                "/health/acme",
                "/health/acme/leader",
                "/health/acme/members/server-1",
                "/readyz",
                "/livez")) {
            for (String query : List.of("?member=server-1", "?pretty&member=server-1")) {
                assertThat(site.get(path + query).statusCode())
                        .as(path)
                        .isEqualTo(site.get(path).statusCode());
                assertThat(site.json(path + query).getString("warning")).contains("/health/{cluster}/members/{member}");
            }
            assertThat(site.json(path + "?pretty").fieldNames()).doesNotContain("warning");
        }
    }

    @Test
    void listsTheClusters() throws Exception {
        JsonObject all = site.json("/api/v1/clusters");
        assertThat(all.getString("status")).isEqualTo("ready");
        assertThat(all.getString("generated_at")).isEqualTo("2026-05-01T12:00:00.000Z");
        JsonObject cluster = all.getJsonArray("clusters").getJsonObject(0);
        assertThat(cluster.getJsonObject("serving").fieldNames()).hasSize(4);
        cluster.remove("serving");
        assertThat(cluster).isEqualTo(new JsonObject("""
                        {"critical":true,"failure_tolerance":1,"findings":{"firing":0,"pending":0,"unknown":0},
                         "leaders":["server-1"],"looked":true,"starting":false,"down":false,
                         "members":{"total":4,"up":3},"name":"acme","profile":"zipnet",
                         "service_needs":"majority",
                         "quorum_lost":false,"status":"ready","votes":3, "unwatched_voters": 0, "removed": [], "labels": {},"stale":false,"agents":[],"incident":null,"maintenance":[], "reservations": [],
                         "waiting":[]}
                        """));
    }

    @Test
    void showsMembersLinksLagRoundsAndFindings() throws Exception {
        ledger.hear(Saying.firing(Severity.PAGE).with(Map.of("looks", 9)).verdict(START, START));
        ledger.hear(Saying.unknown("no-signal").about("attestation-expiring").verdict(START, START));
        ledger.hear(Saying.ok()
                .by(Concern.RAFT)
                .about("member-lagging")
                .on("server-2")
                .with(Map.of(Figures.LAG_ENTRIES, 2, Figures.LAG_SECONDS, 0.5))
                .verdict(START, START));
        ledger.hear(Saying.ok()
                .by(Concern.ROUND)
                .about("round-stall")
                .with(Map.of(Figures.ROUNDS_FINALIZED, 41, Figures.PARTICIPANTS, 12))
                .verdict(START, START));
        show();
        JsonObject cluster = site.json("/api/v1/clusters/acme");
        assertThat(cluster.getJsonArray("members").getJsonObject(0)).isEqualTo(new JsonObject("""
                        {"answered_at":"2026-05-01T12:00:00.000Z","asked_at":"2026-05-01T12:00:00.000Z","error":null,"failure":"refused",
                         "group":null,"identity":null,"last_seen_at":null,"name":"aggregator","network":null,"role":"aggregator",
                         "signals":{},"state":"unknown","up":false,"address":null,"in_group":false,"pod":false,
                         "serving":{"since":"2026-05-01T12:00:00.000Z","state":"unknown"}}
                        """));
        JsonObject leader = cluster.getJsonArray("members").getJsonObject(1);
        assertThat(leader.getString("state")).isEqualTo("leader");
        assertThat(leader.getJsonObject("signals").getDouble("commit-index")).isEqualTo(100);
        assertThat(cluster.getJsonObject("links").getJsonObject("server-1"))
                .isEqualTo(JsonObject.of("server-2", true, "server-3", true));
        assertThat(cluster.getJsonObject("lag"))
                .isEqualTo(new JsonObject("{\"server-2\":{\"entries\":2,\"seconds\":0.5}}"));
        assertThat(cluster.getJsonObject("rounds").getInteger("finalized")).isEqualTo(41);
        assertThat(cluster.getJsonObject("rounds").getInteger("participants")).isEqualTo(12);
        assertThat(cluster.getJsonArray("findings")).hasSize(1);
        JsonObject finding = cluster.getJsonArray("findings").getJsonObject(0);
        assertThat(finding.getString("condition")).isEqualTo("leader-multiple");
        assertThat(finding.getString("since")).isEqualTo("2026-05-01T12:00:00.000Z");
        assertThat(finding.getJsonObject("evidence").getInteger("looks")).isEqualTo(9);
        assertThat(cluster.getJsonArray("blind_spots")).isEqualTo(JsonArray.of("attestation-expiring"));
    }

    @Test
    void tellsHowTheRoundsOfTheLastHourWent() throws Exception {
        for (int round = 1; round <= 4; round++) {
            ledger.hear(Saying.ok()
                    .by(Concern.ROUND)
                    .about("round-stall")
                    .with(Map.of(
                            Figures.ROUNDS_FINALIZED,
                            round,
                            Figures.LAST_FINALIZED_AT,
                            START.plusSeconds(5L * round),
                            Figures.PARTICIPANTS,
                            10 + round))
                    .verdict(START, START));
        }
        show();
        assertThat(site.json("/api/v1/clusters/acme/rounds")).isEqualTo(new JsonObject("""
                        {"cluster":"acme","rounds":[{"at":"2026-05-01T12:00:15.000Z","interval_seconds":5.0,"participants":12}]}
                        """));
        assertThat(site.get("/api/v1/clusters/other/rounds").statusCode()).isEqualTo(404);
    }

    @Test
    void reckonsTheAgeOfTheLastRoundWhenItIsAskedForAndNotWhenItWasSaid() throws Exception {
        ledger.hear(Saying.ok()
                .by(Concern.ROUND)
                .about("round-stall")
                .with(Map.of(
                        Figures.ROUNDS_FINALIZED,
                        41,
                        Figures.LAST_FINALIZED_AT,
                        START.minusSeconds(1),
                        Figures.LAST_FINALIZED_SECONDS_AGO,
                        1))
                .verdict(START, START));
        site.clock.forward(Duration.ofMillis(2500));
        show();
        assertThat(site.json("/api/v1/clusters/acme").getJsonObject("rounds").getDouble("last_finalized_seconds_ago"))
                .isEqualTo(3.5);
    }

    @Test
    void tellsNoLinksAndNoLagOfAMemberThatIsDown() throws Exception {
        ledger.hear(Saying.unknown("member-unseen")
                .by(Concern.RAFT)
                .about("member-lagging")
                .on("server-2")
                .with(Map.of(Figures.LAG_ENTRIES, 0, Figures.LAG_SECONDS, 0))
                .verdict(START, START));
        ledger.hear(Reading.of("server-2").failed(ScrapeFailure.REFUSED));
        show();
        JsonObject cluster = site.json("/api/v1/clusters/acme");
        assertThat(cluster.getJsonObject("links").fieldNames()).containsExactly("server-1", "server-3");
        assertThat(cluster.getJsonObject("lag")).isEmpty();
    }

    @Test
    void advisesWhetherAMemberMayBeRestarted() throws Exception {
        assertThat(site.json("/api/v1/clusters/acme/safe-to-restart?member=server-2"))
                .isEqualTo(new JsonObject("""
                        {"blocking":[],"cluster":"acme","failure_tolerance":1,"generated_at":"2026-05-01T12:00:00.000Z","leads":false,
                         "causes_outage":false,
                         "majority":2,"member":"server-2","message":"2 of 3 voters keep serving; quorum needs 2.","reason":"tolerated","remaining":2,"safe":true, "warnings": [],"voters":3}
                        """));
        ledger.hear(Reading.of("server-3").failed(ScrapeFailure.TIMEOUT));
        show();
        JsonObject refused = site.json("/api/v1/clusters/acme/safe-to-restart?member=server-2");
        assertThat(refused.getBoolean("safe")).isFalse();
        assertThat(refused.getString("reason")).isEqualTo("majority-at-risk");
        assertThat(site.get("/api/v1/clusters/acme/safe-to-restart?member=server-2")
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    void judgesTheAgeOfWhatItKnowsWhenItIsAsked() throws Exception {
        site.clock.forward(Duration.ofMinutes(1));
        assertThat(site.json("/api/v1/clusters/acme/safe-to-restart?member=server-2")
                        .getString("reason"))
                .isEqualTo("stale");
    }

    @Test
    void asksForTheMemberAndKnowsWhoIsThere() throws Exception {
        String path = "/api/v1/clusters/acme/safe-to-restart";
        assertThat(site.get(path).statusCode()).isEqualTo(400);
        assertThat(site.get(path + "?member=").statusCode()).isEqualTo(400);
        assertThat(site.get(path + "?member=server-1&member=server-2").statusCode())
                .isEqualTo(400);
        assertThat(site.get(path + "?member=server-9").statusCode()).isEqualTo(404);
        assertThat(site.json(path + "?member=server-9").getString("remedy")).contains("server-1");
    }

    @Test
    void refusesARecoveryWithoutAPlanAndRejectsContradictions() throws Exception {
        String path = "/api/v1/clusters/acme/recovery";
        JsonObject refusal = site.json(path + "?lost=server-2,server-3");

        assertThat(refusal.getBoolean("refused")).isTrue();
        assertThat(refusal.getString("reason")).isEqualTo("no-plan");
        assertThat(site.get(path + "?lots=server-2").statusCode()).isEqualTo(400);
        assertThat(site.get(path + "?lost=server-2&intact=server-2").statusCode())
                .isEqualTo(400);
    }

    private void show() {
        TreeMap<String, ClusterSnapshot> all = new TreeMap<>();
        all.put("acme", ledger.snapshot(site.clock.wall()));
        site.clusters.show(all);
    }
}
