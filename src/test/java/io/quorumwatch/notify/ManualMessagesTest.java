package io.quorumwatch.notify;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.cli.replay.Replayed;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.notify.ModelReceiver.Message;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.ManualBlocks;
import io.quorumwatch.testing.TestClusters;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keeps the manual's example messages equal to what a recorded outage of real etcd sends. UPDATE_DOCS=1 rewrites them. */
class ManualMessagesTest {

    @Test
    void theManualShowsWhatReceiversGet(@TempDir Path directory) throws IOException {
        Replayed replayed = Replayed.of("recordings/etcd/kill-majority");
        Simulation world = new Simulation(1, "kv");
        String recorded =
                Files.readString(Path.of("src/test/resources/recordings/etcd/kill-majority/quorumwatch.yaml"));
        Path file = Files.writeString(directory.resolve("kv.yaml"), recorded.replace("022-kill-majority", "kv"));
        ClusterConfig cluster = TestClusters.load(file).get(0);
        world.watch(Profiles.load().profile(cluster).plan(cluster));
        world.time.moveWall(Duration.between(world.time.wall(), replayed.start()));
        for (Incident incident : replayed.incidents()) {
            world.time.advance(Duration.between(world.time.wall(), incident.at()));
            String json = new JsonObject(JsonForm.of(incident)).encode().replace(incident.watched(), "kv");
            world.publish(JsonForm.read(Incident.class, new JsonObject(json).getMap()));
        }
        world.advance(5);

        ManualBlocks.assertCurrent("../../README.md", "slack-page", quote(page(world.slack)));
        ManualBlocks.assertCurrent("guide/alerts.md", "slack-resolution", quote(world.slack.last()));
        ManualBlocks.assertCurrentCode(
                "reference/webhooks.md",
                "body",
                "json",
                shortened(page(world.webhook).json()));
    }

    private static Message page(ModelReceiver receiver) {
        return receiver.messages.stream()
                .filter(each -> each.severity() == Severity.PAGE)
                .findFirst()
                .orElseThrow();
    }

    private static String quote(Message slack) {
        List<String> paragraphs = new ArrayList<>();
        for (Object each : slack.json().getJsonArray("blocks")) {
            JsonObject text = ((JsonObject) each).getJsonObject("text");
            if (text != null) {
                String plain = text.getString("text").replace("\n", "<br>");
                paragraphs.add(paragraphs.isEmpty() ? "> **" + plain + "**" : "> " + plain);
            } else {
                paragraphs.add("> " + links(((JsonObject) each).getJsonArray("elements")));
            }
        }
        return String.join("\n>\n", paragraphs) + "\n\n";
    }

    /** Underlines the title of each link, because its address is that of an agent which the reader does not have. */
    private static String links(JsonArray footer) {
        return footer.stream()
                .map(element -> ((JsonObject) element).getString("text"))
                .filter(text -> text.startsWith("<"))
                .map(link -> link.replaceFirst("<.*\\|(.*)>", "<ins>$1</ins>"))
                .collect(Collectors.joining(" · "));
    }

    private static String shortened(JsonObject body) {
        JsonObject copy = body.copy();
        copy.put("findings", JsonArray.of(copy.getJsonArray("findings").getValue(0)));
        copy.put("facts", JsonArray.of(copy.getJsonArray("facts").getValue(0)));
        copy.remove("causes");
        copy.remove("situations");
        return copy.encodePrettily().replace("\" : ", "\": ");
    }
}
