package io.quorumwatch.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.ChildProcess;
import io.quorumwatch.testing.process.Programs;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Renders the shipped message templates with a real amtool. */
class AlertmanagerTemplateIT {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"quorumwatch.slack.text", "quorumwatch.text", "quorumwatch.html"})
    void onlyAnAlertWithTheSameTextIsLeftOut(String template) throws IOException {
        JsonArray alerts =
                JsonArray.of(alert("1", "Start etcd-2."), alert("2", "Start etcd-2."), alert("3", "Free disk space."));

        assertThat(render(template, alerts)).containsOnlyOnce("Start etcd-2.").containsOnlyOnce("Free disk space.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"quorumwatch.slack.text", "quorumwatch.text", "quorumwatch.html"})
    void aRecoveryShowsOnlyInItsOwnIncident(String template) throws IOException {
        JsonObject ended = alert("1", "").put("status", "resolved");
        ended.getJsonObject("annotations").put("incident", "kv-1").put("recovery", "kv returned to service");
        JsonObject firing = alert("2", "Start etcd-2.");

        firing.getJsonObject("annotations").put("incident", "kv-1");
        assertThat(render(template, JsonArray.of(ended, firing))).contains("returned to service");
        firing.getJsonObject("annotations").put("incident", "kv-2");
        assertThat(render(template, JsonArray.of(ended, firing))).doesNotContain("returned to service");
    }

    private static JsonObject alert(String fingerprint, String step) {
        return JsonObject.of("status", "firing", "fingerprint", fingerprint)
                .put("labels", JsonObject.of("watched", "kv", "severity", "page"))
                .put("annotations", JsonObject.of("title", "kv is down", "facts", "There is no quorum.", "step", step));
    }

    private String render(String template, JsonArray alerts) throws IOException {
        Path data = Files.writeString(
                directory.resolve("data.json"),
                JsonObject.of("status", "firing", "alerts", alerts).encode());
        Path amtool = Programs.require("amtool");
        List<String> command = List.of(
                amtool.toString(),
                "template",
                "render",
                "--template.glob="
                        + Path.of("conf/alertmanager/quorumwatch.tmpl").toAbsolutePath(),
                "--template.data=" + data,
                "--template.text={{ template `" + template + "` . }}");
        // The amtool that scripts/fetch-servers installs reads its default templates from the working directory.
        try (ChildProcess process = ChildProcess.start("amtool", amtool.getParent(), Map.of(), command)) {
            return String.join("\n", process.awaitSuccess(Waiting.LIMIT));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"quorumwatch.slack.text", "quorumwatch.text", "quorumwatch.html"})
    void theOrdersOfAGeneratedRuleShowOnlyWhileItFires(String template) throws IOException {
        JsonObject rule = JsonObject.of("status", "firing", "fingerprint", "1")
                .put("labels", JsonObject.of("watched", "kv", "severity", "page"))
                .put("annotations", JsonObject.of("summary", "kv has lost quorum", "description", "Bring them back."));

        assertThat(render(template, JsonArray.of(rule))).contains("Bring them back.");
        assertThat(render(template, JsonArray.of(rule.put("status", "resolved"))))
                .doesNotContain("Bring them back.");
    }
}
