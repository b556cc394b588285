package io.quorumwatch.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.agent.AgentAnswers;
import io.quorumwatch.cli.agent.FakeAgent;
import io.quorumwatch.config.TestVocabulary;
import io.quorumwatch.incident.activity.MessageStatus;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What {@code explain} and {@code status} say of messages and of the agent's own failures. */
class DeliveryTextTest {

    private static final String RESOLVED_ID = "lab-20260430T080000.000Z";

    private static final String WAITING = """
            [{"receiver": "chat (slack)", "status": "Firing (warning)", "until": "2026-05-01T12:03:32.000Z",
              "reason": "absence-grace", "explanation": "It may be a restart."},
             {"receiver": null, "condition": "member-down", "subject": "m1", "status": "Firing (warning)", "until": null, "reason": "later"}]
            """;

    private final CliHarness cli = new CliHarness()
            .with("explain", ExplainCommand::new)
            .with("status", console -> new StatusCommand(console, TestVocabulary::new));

    @RegisterExtension
    private final FakeAgent agent = new FakeAgent();

    @Test
    void explainListsTheMessagesAndWhatWaits() {
        JsonArray events = new JsonArray("""
                [{"at": "T1", "kind": "notified", "subject": "chat (slack)", "detail": "Firing (page)"},
                 {"at": "T2", "kind": "ended", "subject": "member-down", "detail": "m2"},
                 {"at": "T3", "kind": "notification-failed", "subject": "pager (pagerduty)", "detail": "Firing (page): status 503\\n",
                  "reason": "page", "explanation": "It pages."}]
                """);
        withIncident(new JsonObject(AgentAnswers.OPEN).put("events", events).put("waiting", new JsonArray(WAITING)));

        assertThat(cli.run("explain", "acme", "--url", agent.url()).outLines())
                .endsWith(
                        "messages, oldest first",
                        "  T1  sent    chat (slack)  Firing (page)",
                        "  T3  FAILED  pager (pagerduty)  Firing (page): status 503\\u000A",
                        "",
                        "waiting now",
                        "  chat (slack)  Firing (warning), until 2026-05-01T12:03:32.000Z",
                        "      absence-grace: It may be a restart.",
                        "  member-down on m1  Firing (warning)",
                        "      later");
    }

    @Test
    void aResolvedIncidentGivesTheOutcomeOfEachHold() {
        withResolved(
                event("notification-held", "pager", "Firing (page), for now", "recovering"),
                event("notification-held", "chat", "Updated (warning), for now", "improvement"),
                event("notification-held", "mail", "Updated (warning), until 08:05:30 UTC", "improvement"),
                event("notification-held", "hook", "Firing (page), for now", "recovering"),
                event("notified", "chat", "Resolved", "resolved"),
                event("notified", "hook", "Resolved", "resolved"));
        agent.says("/api/v1/clusters/lab", 200, "{\"name\": \"lab\", \"waiting\": []}");

        assertThat(cli.run("explain", RESOLVED_ID, "--url", agent.url()).outLines())
                .endsWith(
                        "messages, oldest first",
                        "  T  held    pager  Firing (page), not sent by this agent",
                        "      recovering",
                        "  T  held    mail  Updated (warning), not sent by this agent",
                        "      improvement",
                        "  T  held    hook  Firing (page), for now",
                        "      recovering",
                        "  T  sent    chat  Resolved",
                        "  T  sent    hook  Resolved");
    }

    @Test
    void aHoldHasNoOutcomeWhileAMessageWaitsOrItsIncidentIsOpen() {
        JsonObject hold = event("notification-held", "pager", "Firing (page), for now", "recovering");
        withResolved(hold);
        agent.says("/api/v1/clusters/lab", 200, "{\"name\": \"lab\", \"waiting\": " + WAITING + "}");
        assertThat(cli.run("explain", RESOLVED_ID, "--url", agent.url()).out()).contains("Firing (page), for now");

        withIncident(new JsonObject(AgentAnswers.OPEN).put("events", JsonArray.of(hold)));
        assertThat(cli.run("explain", "acme", "--url", agent.url()).out()).contains("Firing (page), for now");
    }

    @Test
    void theListHasEachSummaryAndMarksOnlyAFailedPageThatNoSentPageFollows() {
        withResolved(
                event("notified", "am (alertmanager)", "Firing (page)", "page"),
                event("notification-failed", "am (alertmanager)", "Firing (page): status 503", "page"),
                event("notified", "rejecting", "Firing (page)", "page"),
                event("notification-failed", "rejecting", "Firing (page): status 400", "page"),
                event("notification-failed", "retried", "Firing (page): status 503", "page"),
                event("notification-failed", "warned", "Firing (warning): status 503 (page)", "warning"),
                event("notification-failed", "late", "Updated (critical): status 503", "restored"),
                event("notified", "retried", "Firing (page)", "page"),
                event("notified", "late", "Resolved", "resolved"));
        agent.says("/api/v1/clusters/lab", 200, "{\"name\": \"lab\", \"answers\": []}");

        assertThat(cli.run("explain", "lab", "--url", agent.url()).outLines())
                .containsSequence(
                        "  " + RESOLVED_ID + "  resolved at 2026-04-30T08:05:00.000Z",
                        "      lab has recovered.",
                        "      FAILED to page rejecting, late");
    }

    @Test
    void aStandbyNamesTheAgentThatNotifies() {
        withIncident(new JsonObject(AgentAnswers.OPEN).put("notifier", "a2"));

        assertThat(cli.run("explain", "acme", "--url", agent.url()).out())
                .contains("The agent a2 sends this cluster's messages. Run explain there")
                .doesNotContain("No message is waiting");
    }

    @Test
    void withoutAnOpenIncidentExplainNamesTheLatestAndShowsWhatWaits() {
        agent.says("/api/v1/clusters/lab", 200, "{\"name\": \"lab\", \"answers\": [], \"waiting\": " + WAITING + "}");

        assertThat(cli.run("explain", "lab", "--url", agent.url()).out())
                .contains("lab has no open incident.", "waiting now", "  lab-20260430T080000.000Z  resolved at ");
    }

    @Test
    void statusOfOneClusterNamesAFailingPagerAndKeepsItsExitCodeAndJson() {
        agent.says("/api/v1/clusters/lab", 200, "{\"name\": \"lab\"}")
                .says("/api/v1/clusters", 200, "{\"clusters\": [{\"name\": \"lab\", \"waiting\": " + WAITING + "}]}")
                .says("/health/lab", 200, "{\"status\": \"ready\", \"components\": {}}")
                .says("/health/agent", 200, """
                        {"status": "affected", "components": {
                          "agent/notify": {"status": "affected", "reason": "notifier-failing", "since": "T1", "details": {"error": "pager: status 503"}},
                          "agent/scrape": {"status": "affected", "reason": "most-looks-fail", "since": "T1"}}}
                        """);

        CliHarness.Ended text = cli.run("status", "lab", "--url", agent.url());

        assertThat(text.code()).isZero();
        assertThat(text.outLines())
                .contains(
                        "  AFFECTED  agent/notify  notifier-failing  since T1: pager: status 503",
                        "  WAITING  lab  chat (slack)  Firing (warning), until 2026-05-01T12:03:32.000Z  (absence-grace)");
        assertThat(text.out()).doesNotContain("agent/scrape");
        assertThat(cli.run("status", "lab", "--format=json", "--url", agent.url())
                        .out())
                .doesNotContain("agent/", "waiting");
    }

    private static JsonObject event(String kind, String receiver, String detail, String reason) {
        MessageStatus message = MessageStatus.fromText(receiver, detail);
        return JsonObject.of("at", "T", "kind", kind, "subject", receiver, "detail", detail, "reason", reason)
                .put("status", message.status())
                .put("pages", message.pages())
                .put("recorded_once", message.recordedOnce());
    }

    private void withResolved(JsonObject... events) {
        withIncident(new JsonObject(AgentAnswers.OVER)
                .put("summary", "lab has recovered.")
                .put("events", new JsonArray(List.of(events))));
    }

    private void withIncident(JsonObject incident) {
        agent.says("/api/v1/incidents", 200, "{\"incidents\":[" + incident + "]}");
    }
}
