package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Measures the Slack messages of all recordings, which {@code IncidentPromisesTest} keeps equal to the golden files. */
class MessageLengthTest {

    private static final List<Sent> FIRING = new ArrayList<>();

    /** A message, and the sentences of its cluster's previous one. */
    private record Sent(String text, List<String> previous) {

        String title() {
            return text.lines().findFirst().orElseThrow().split(": ", 2)[1];
        }

        /** Without the status and the command that stands for the link. */
        List<String> sentences() {
            return Stream.of(text.split(": ", 2)[1].split("\n|(?<=\\.) ", -1))
                    .filter(each -> !each.matches("(Details|Full procedure): .*"))
                    .toList();
        }

        /** The step does not count: every message repeats it, so that the latest one is enough to act on. */
        boolean mostlyRepeats() {
            List<String> facts = new Sent(text.replaceAll("\nNext: .*", ""), previous).sentences();
            return 2 * words(facts.stream().filter(previous::contains)) > words(facts.stream());
        }
    }

    @BeforeAll
    static void read() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/golden/messages"))) {
            for (Path file : files.toList()) {
                Map<String, List<String>> latest = new HashMap<>();
                String[] entries = Files.readString(file).split("(?m)^ *\\d+ message: ", -1);
                for (int i = 1; i < entries.length; i++) {
                    String text = entries[i].strip().replaceAll("\n +", "\n").replaceFirst("\nReason: \\S+$", "");
                    String cluster = text.split(": ", 2)[1].split(":? ", 2)[0];
                    Sent sent = new Sent(text, latest.getOrDefault(cluster, List.of()));
                    latest.put(cluster, sent.sentences());
                    if (!text.startsWith("Resolved")) {
                        FIRING.add(sent);
                    }
                }
            }
        }
        assertThat(FIRING).hasSizeGreaterThan(300);
    }

    @Test
    void messagesAreShort() {
        int[] words = FIRING.stream()
                .mapToInt(each -> words(Stream.of(each.text())))
                .sorted()
                .toArray();
        int median = words[words.length / 2];
        int most = words[words.length * 95 / 100];
        System.out.printf(
                "%d firing messages: median %d words, 95%% within %d, longest %d%n",
                words.length, median, most, words[words.length - 1]);

        assertThat(median).isLessThanOrEqualTo(50);
        assertThat(most).isLessThanOrEqualTo(80);
        assertThat(FIRING).extracting(Sent::title).allMatch(title -> title.length() <= 130);
    }

    @Test
    void fewUpdatesMostlyRepeatThePreviousMessage() {
        List<Sent> updates = FIRING.stream()
                .filter(each -> each.text().startsWith("Updated"))
                .toList();
        long repeats = updates.stream().filter(Sent::mostlyRepeats).count();
        System.out.printf("%d of %d updates mostly repeat%n", repeats, updates.size());

        assertThat(repeats * 10).isLessThan(updates.size());
    }

    @Test
    void noMessageHasRawFiguresOrASentenceForEachMember() {
        for (Sent sent : FIRING) {
            assertThat(sent.text()).doesNotContainPattern("\\b(limit|value) -?\\d|truncated");
            assertThat(sent.sentences().stream()
                            .flatMap(each -> Stream.of(each.split("; ", -1)))
                            .map(each -> each.replaceAll("^Also, |[\\d.]", "")))
                    .as(sent.text())
                    .doesNotHaveDuplicates();
        }
    }

    @Test
    void nothingSaysEndedOrWaitWhileTheClusterIsDown() {
        assertThat(FIRING)
                .filteredOn(each -> each.title().matches("\\S+ is down.*"))
                .isNotEmpty()
                .allSatisfy(each -> assertThat(each.text()).doesNotContainPattern("\\b(ended|Wait)\\b"));
    }

    private static int words(Stream<String> texts) {
        return texts.mapToInt(text -> text.split("\\s+", -1).length).sum();
    }
}
