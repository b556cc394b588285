package io.quorumwatch.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.agent.FakeAgent;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.ChildProcess;
import io.quorumwatch.testing.process.Programs;
import io.quorumwatch.testing.process.WorkDirectory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The failures that the shipped reboot script must survive, with real curl and a mock agent. Functions stand in for its clock. */
class RebootScriptIT {

    private static final String HOST = "/api/v1/hosts/db-1";

    @RegisterExtension
    final FakeAgent agent = new FakeAgent();

    @AutoClose
    private final WorkDirectory files = WorkDirectory.create("reboot");

    @BeforeEach
    void approveTheHostOfAPrimary() {
        var unused = Programs.require("jq");
        agent.says(HOST + "/reservation", 201, """
                {"message": "safe", "members": [{"cluster": "orders", "member": "pg-1", "leads": true}]}""");
        agent.says("/api/v1/clusters/orders", 200, "{\"needs_handover\": true, \"leaders\": [\"pg-1\"]}");
    }

    private List<String> failure(String action) {
        String script =
                "now=0; date() { echo $now; }; sleep() { now=$((now + 3600)); }; hostname() { echo db-1; }; set -- %s; . '%s'"
                        .formatted(
                                action,
                                Path.of("conf/reboot/quorumwatch-reboot").toAbsolutePath());
        Map<String, String> environment = Map.of(
                "QUORUMWATCH_URL", agent.url(),
                "TOKEN_FILE", files.write("token", "secret\n").toString(),
                "HANDOVER_DIRECTORY", files.path().toString());
        try (ChildProcess shell = ChildProcess.start("sh", files.path(), environment, List.of("sh", "-c", script))) {
            assertThat(shell.awaitEnd(Waiting.LIMIT)).isOne();
            return shell.output();
        }
    }

    @Test
    void aPrimaryWithoutAHandoverIsNotApproved() {
        assertThat(failure("reserve")).singleElement().asString().startsWith("pg-1 leads orders");
    }

    @Test
    void aHandoverThatMovesNothingIsNoApprovalAndReleasesNothing() {
        assertThat(files.write("orders", "#!/bin/sh\necho moving \"$1\"\n")
                        .toFile()
                        .setExecutable(true))
                .isTrue();

        assertThat(failure("reserve")).contains("moving pg-1", "Timed out: no other member leads orders");
        assertThat(agent.asked()).noneMatch(request -> request.contains("holder="));
    }

    @Test
    void aRefusalIsNoApproval() {
        agent.says(HOST + "/reservation", 409, "{\"safe\": false, \"message\": \"db-2 is reserved\"}");

        assertThat(failure("reserve"))
                .containsExactlyInAnyOrder("Waiting: db-2 is reserved", "Timed out: db-2 is reserved");
    }

    @Test
    void theReleaseIsRetriedWhileTheAgentCannotStoreIt() {
        agent.says(HOST, 200, "{\"reservation\": {\"holder\": \"reboot-earlier\", \"state\": \"held\"}}");
        agent.says(HOST + "/reservation", 503, "{\"error\": \"starting\", \"remedy\": \"retry\"}");

        assertThat(failure("release")).contains("Timed out: starting; retry");
        assertThat(agent.asked())
                .filteredOn(request -> request.contains("holder=reboot-earlier"))
                .hasSize(3);
    }
}
