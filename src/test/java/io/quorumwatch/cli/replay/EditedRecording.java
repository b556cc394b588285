package io.quorumwatch.cli.replay;

import io.quorumwatch.profile.Profiles;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.testing.TestClusters;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.DoublePredicate;
import java.util.function.UnaryOperator;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** A committed recording with some of its scrapes changed. Times are seconds since its first scrape. */
public final class EditedRecording {

    private final List<JsonObject> scrapes = new ArrayList<>();
    private final long start;
    private String configuration;

    public EditedRecording(String name) throws IOException {
        Path source = Path.of("src/test/resources/recordings", name);
        configuration = Files.readString(source.resolve("quorumwatch.yaml"));
        try (InputStream in = new GZIPInputStream(Files.newInputStream(source.resolve("pages.jsonl.gz")))) {
            new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(JsonObject::new)
                    .forEach(scrapes::add);
        }
        start = scrapes.get(0).getLong("at");
    }

    double secondOf(JsonObject scrape) {
        return (scrape.getLong("at") - start) / 1e3;
    }

    public EditedRecording edit(Consumer<JsonObject> change) {
        scrapes.forEach(change);
        return this;
    }

    /** Makes every scrape fail at these times. */
    EditedRecording fail(DoublePredicate when, String error) {
        return edit(scrape -> {
            if (when.test(secondOf(scrape))) {
                scrape.fieldNames().retainAll(List.of("at", "took", "member"));
                scrape.put("error", error);
            }
        });
    }

    EditedRecording configure(UnaryOperator<String> change) {
        configuration = change.apply(configuration);
        return this;
    }

    /** Replaces everything after a time with repetitions of each member's last scrape, one in every two seconds. */
    public EditedRecording freeze(double from, double until) {
        scrapes.removeIf(scrape -> secondOf(scrape) > from);
        Map<String, JsonObject> last = new HashMap<>();
        scrapes.forEach(scrape -> last.put(scrape.getString("member"), scrape));
        for (JsonObject scrape : last.values()) {
            for (long later = 2000; from + later / 1e3 <= until; later += 2000) {
                scrapes.add(scrape.copy().put("at", scrape.getLong("at") + later));
            }
        }
        scrapes.sort(Comparator.comparing(scrape -> scrape.getLong("at")));
        return this;
    }

    Replayed replay(Path directory) throws IOException {
        write(directory);
        return Replayed.of(directory);
    }

    public ClusterState lastState(Path directory) throws IOException {
        write(directory);
        Replay replay = new Replay(
                TestClusters.load(directory.resolve("quorumwatch.yaml")), Profiles.load(), Replay.Sight.PAGES);
        List<ClusterState> states = new ArrayList<>();
        replay.showStates(states::add);
        replay.play(directory, message -> {});
        return states.get(states.size() - 1);
    }

    void write(Path directory) throws IOException {
        Files.writeString(directory.resolve("quorumwatch.yaml"), configuration);
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(directory.resolve("pages.jsonl.gz")))) {
            for (JsonObject scrape : scrapes) {
                out.write((scrape.encode() + "\n").getBytes(StandardCharsets.UTF_8));
            }
        }
    }
}
