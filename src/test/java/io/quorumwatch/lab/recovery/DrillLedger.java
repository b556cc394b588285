package io.quorumwatch.lab.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.catalogue.runbook.RecoveryBook;
import io.quorumwatch.catalogue.runbook.RecoveryBook.Plan;
import io.quorumwatch.catalogue.runbook.RecoveryBook.Step;
import io.quorumwatch.profile.Profiles;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The file that lists which plans and commands have passed a drill. A line has a fingerprint, which any change but a rewording outdates. */
public final class DrillLedger {

    public static final String FILE = "src/test/resources/recovery/drilled.txt";

    private DrillLedger() {}

    /** The lines that a profile needs: one for each plan with steps, and one for each distinct command. */
    public static Set<String> required(String profile) {
        Set<String> lines = new TreeSet<>();
        book(profile).plans().forEach((loss, plan) -> {
            if (!plan.steps().isEmpty()) {
                lines.add(line(profile, loss.word(), plan));
                commands(plan.steps()).forEach(step -> lines.add(line(profile, step)));
            }
        });
        return lines;
    }

    /** Adds the plans that a drill has passed, and drops the profile's outdated lines. */
    static void add(Path file, String profile, List<JsonNode> followed) throws IOException {
        Set<String> lines = new TreeSet<>();
        for (JsonNode response : followed) {
            List<String> keys = response.path("steps").findValuesAsText("key");
            book(profile).plans().forEach((loss, plan) -> {
                if (loss.word().equals(response.path("reason").asText())) {
                    lines.add(line(profile, loss.word(), plan));
                    commands(plan.steps())
                            .filter(step -> keys.contains(step.key()))
                            .forEach(step -> lines.add(line(profile, step)));
                }
            });
        }
        Set<String> current = required(profile);
        // Several labs can run side by side.
        try (FileChannel channel = FileChannel.open(
                        file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
                FileLock unused = channel.lock()) {
            new String(Channels.newInputStream(channel).readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .forEach(lines::add);
            lines.removeIf(line -> line.startsWith(profile + " ") && !current.contains(line));
            Channels.newOutputStream(channel.truncate(0))
                    .write((String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    private static RecoveryBook book(String profile) {
        return RecoveryBook.of(Profiles.load().profile(profile).catalogue());
    }

    private static Stream<Step> commands(List<Step> steps) {
        return steps.stream().flatMap(step -> step.command() == null ? commands(step.sequence()) : Stream.of(step));
    }

    private static String line(String profile, String loss, Plan plan) {
        return "%s plan %s %08x".formatted(profile, loss, (book(profile).values() + outline(plan.steps())).hashCode());
    }

    private static String line(String profile, Step step) {
        return "%s command %08x"
                .formatted(profile, String.valueOf(step.command()).hashCode());
    }

    private static String outline(List<Step> steps) {
        return steps.stream()
                .filter(step -> step.command() != null
                        || step.control() != null
                        || !step.sequence().isEmpty())
                .map(step -> "%s %s %s %s %s %b %b [%s]"
                        .formatted(
                                step.members(),
                                step.requires(),
                                step.unless(),
                                step.control(),
                                step.command(),
                                step.repeat(),
                                step.atSource(),
                                outline(step.sequence())))
                .collect(Collectors.joining("\n"));
    }
}
