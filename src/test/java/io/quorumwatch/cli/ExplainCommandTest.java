package io.quorumwatch.cli;

import static io.quorumwatch.cli.agent.AgentAnswers.finding;
import static io.quorumwatch.cli.agent.AgentAnswers.openWith;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.CliHarness.Ended;
import io.quorumwatch.cli.agent.AgentAnswers;
import io.quorumwatch.cli.agent.FakeAgent;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ExplainCommandTest {

    private final CliHarness cli = new CliHarness().with("explain", ExplainCommand::new);

    @RegisterExtension
    private final FakeAgent agent = new FakeAgent();

    @Test
    void tellsTimelineCausesEvidenceAndTheNextStep() {
        Ended ended = cli.run("explain", "--url", agent.url());
        assertThat(ended.err()).isEmpty();
        assertThat(ended.code()).isZero();
        assertThat(ended.out()).isEqualToNormalizingNewlines("""
                incident acme-20260501T120035.000Z
                  cluster   acme
                  severity  PAGE
                  opened    2026-05-01T12:00:35.000Z, still open

                active conditions, oldest first
                  2026-05-01T12:00:55.000Z  PAGE  round-stall: no round was finalized in time

                resolved conditions, oldest first
                  2026-05-01T12:00:32.000Z  WARNING  member-down on m2: a member is down or unreachable

                possible causes
                1. member-stopped on m2, m3  very likely
                   for      m2 refuses
                            m2 was running before
                   against  m1 has bonds
                   unknown  why
                   next     start m2
                2. link-cut  possible
                   next     ping
                """);
    }

    @Test
    void anIncidentInWhichNothingFiresAnyMoreSaysSo() {
        agent.says("/api/v1/incidents", 200, openWith(finding("member-down", "m2", "12:00:32", false)));
        assertThat(cli.run("explain", "--url", agent.url()).out()).containsIgnoringNewLines("""
                active conditions, oldest first
                  no active conditions

                resolved conditions, oldest first
                  2026-05-01T12:00:32.000Z  WARNING  member-down on m2: a member is down or unreachable
                """);
    }

    @Test
    void whereNoCauseFitsItSaysWhereToLook() {
        JsonObject incident = new JsonObject(AgentAnswers.OPEN);
        incident.getJsonArray("causes").getJsonObject(0).put("cause", "unknown");
        agent.says("/api/v1/incidents", 200, "{\"incidents\":[" + incident + "]}");
        assertThat(cli.run("explain", "--url", agent.url()).outLines()).contains("1. unknown, check m2, m3 first");
    }

    @Test
    void nothingIsWrongInAnIncidentThatIsResolved() {
        Ended ended = cli.run("explain", "lab-20260430T080000.000Z", "--url", agent.url());
        assertThat(ended.out()).contains("resolved conditions, oldest first").doesNotContain("what is wrong");
    }

    @Test
    void anIncidentIsFoundByItsIdOpenOrOver() {
        Ended ended = cli.run("explain", "lab-20260430T080000.000Z", "--url", agent.url());
        assertThat(ended.code()).isZero();
        assertThat(ended.out()).contains("resolved 2026-04-30T08:05:00.000Z").doesNotContain("acme");
    }

    @Test
    void anOpenIncidentIsFoundByItsCluster() {
        assertThat(cli.run("explain", "acme", "--url", agent.url()).out()).startsWith("incident acme-");
    }

    @Test
    void whatNobodyKnowsIsAFailureThatNamesWhatIsKnown() {
        for (String wanted : new String[] {"lab", "acme-1", "../x y"}) {
            Ended ended = cli.run("explain", wanted, "--url", agent.url());
            assertThat(ended.code()).isEqualTo(1);
            assertThat(ended.out()).isEmpty();
            assertThat(ended.errLines())
                    .singleElement()
                    .asString()
                    .contains("'" + wanted + "'", "acme-20260501T120035.000Z", "lab-20260430T080000.000Z");
        }
    }

    @Test
    void programsGetTheIncidentAsOneLine() {
        Ended ended = cli.run("explain", "acme", "--format", "json", "--url", agent.url());
        assertThat(ended.outLines())
                .singleElement()
                .satisfies(line -> assertThat(new JsonObject(line)).isEqualTo(new JsonObject(AgentAnswers.OPEN)));
    }

    @Test
    void whereNothingIsOpenItSaysSoToPeopleAndNothingToPrograms() {
        agent.says("/api/v1/incidents", 200, "{\"incidents\":[" + AgentAnswers.OVER + "]}");
        assertThat(cli.run("explain", "--url", agent.url()).outLines()).containsExactly("No open incidents.");
        Ended json = cli.run("explain", "--format=json", "--url", agent.url());
        assertThat(json.out()).isEmpty();
        assertThat(json.code()).isZero();
    }

    @Test
    void whoeverKnowsNothingOfIncidentsIsNoAgent() {
        agent.says("/api/v1/incidents", 404, "{\"error\":\"not found\"}");
        Ended ended = cli.run("explain", "--url", agent.url());
        assertThat(ended.code()).isEqualTo(1);
        assertThat(ended.errLines()).singleElement().asString().contains("not a Quorumwatch agent (status 404");
    }

    @Test
    void whereNobodyListensOneLineTellsTheRemedy() {
        agent.close();
        Ended ended = cli.run("explain", "--url", agent.url());
        assertThat(ended.code()).isEqualTo(1);
        assertThat(ended.errLines()).singleElement().asString().contains("cannot reach the agent");
    }

    @Test
    void showsWhoAcknowledgedTheIncident() {
        JsonObject incident = new JsonObject(AgentAnswers.OPEN)
                .put("acknowledgement", JsonObject.of("at", "2026-05-01T12:02:00Z", "author", "kim", "note", "on it"));
        agent.says("/api/v1/incidents", 200, "{\"incidents\":[" + incident + "]}");

        assertThat(cli.run("explain", "--url", agent.url()).outLines())
                .contains("  acknowledged by kim at 2026-05-01T12:02:00Z: on it");
    }

    @Test
    void namesEachProblemWithoutTheKeyOfItsRow() {
        JsonObject titled = JsonObject.of("row", "profile-early", "title", "m3 rejects its peers", "next", "renew");
        JsonObject guessed = JsonObject.of("row", "profile-suspect", "next", "read the log")
                .put("explains", JsonArray.of("member-down"))
                .put("subjects", JsonArray.of("m2"));
        JsonObject incident = new JsonObject(AgentAnswers.OPEN).put("situations", JsonArray.of(titled, guessed));
        agent.says("/api/v1/incidents", 200, "{\"incidents\":[" + incident + "]}");

        assertThat(cli.run("explain", "--url", agent.url()).out())
                .contains("problem: m3 rejects its peers", "problem: member-down on m2")
                .doesNotContain("profile-");
    }

    @Test
    void unprovenCausesNeedTheFlag() {
        JsonObject incident = new JsonObject(AgentAnswers.OPEN)
                .put("situations", JsonArray.of(JsonObject.of("row", "member-stopped", "next", "start m2")));
        incident.getJsonArray("causes").getJsonObject(0).put("proven", true);
        incident.getJsonArray("causes").getJsonObject(1).put("proven", false);
        agent.says("/api/v1/incidents", 200, "{\"incidents\":[" + incident + "]}");

        assertThat(cli.run("explain", "--url", agent.url()).out())
                .contains("proven causes", "1. member-stopped")
                .doesNotContain("link-cut");
        assertThat(cli.run("explain", "--all-causes", "--url", agent.url()).out())
                .contains("link-cut");
        assertThat(cli.run("explain", "--format", "json", "--url", agent.url()).out())
                .contains("link-cut");
    }
}
