package io.quorumwatch.cli.replay;

import io.quorumwatch.bus.BusMessage;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.cli.replay.GoldenFiles.Kind;
import io.quorumwatch.restart.RestartAdvice;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The results of one recording, compared with golden files so that no change to them goes unnoticed. Each kind of result has its own
 * directory, so a change of wording hides no change of verdicts. {@link GoldenFiles} says how to rewrite them.
 */
public final class PinnedResults {

    private static final Path RECORDINGS = Path.of("src/test/resources");

    private final Golden verdicts = new Golden("replay", Kind.VERDICTS);
    private final Golden causes = new Golden("causes", Kind.CAUSES);
    private final Golden advice = new Golden("advice", Kind.ADVICE);
    private final Golden messages = new Golden("messages", Kind.MESSAGES);
    private Instant start;

    public void add(HealthChange change) {
        start = start == null ? change.at() : start;
        String topic = change.watched() + " health";
        if (verdicts.has(topic) || !change.reasons().containsValue(UnknownReason.NOT_LOOKED_YET.word())) {
            verdicts.change(
                    change.at(),
                    topic,
                    change.status().word() + " " + change.reasons().values());
        }
    }

    public void add(AdviceChange change) {
        String topic = change.watched() + " restart " + change.member();
        RestartAdvice current = change.advice();
        if (advice.has(topic) || current.reason() != RestartAdvice.Reason.NOT_LOOKED_YET) {
            advice.change(
                    change.at(),
                    topic,
                    (current.safe() ? "safe " : "refused ") + current.reason().word());
        }
    }

    public void add(SentMessage message) {
        messages.add(
                message.at(),
                "message",
                (message.text() + "\nReason: " + message.reason().key()).replace("\n", "\n       "));
    }

    public void add(BusMessage message) {
        if (message instanceof Verdict verdict && (verdict.firing() || verdict.previous() == VerdictState.FIRING)) {
            String subject = verdict.subject() == null ? "" : " " + verdict.subject();
            verdicts.change(
                    verdict.at(),
                    verdict.watched() + " " + verdict.condition() + subject,
                    verdict.firing()
                            ? verdict.severity().word()
                            : verdict.state().word());
        } else if (message instanceof Incident incident) {
            add(incident);
        }
    }

    private void add(Incident incident) {
        Instant at = incident.at();
        String cluster = incident.watched();
        verdicts.change(
                at,
                cluster + " incident",
                incident.resolved() ? "resolved" : incident.severity().word());
        if (incident.impact() != null) {
            verdicts.change(at, cluster + " impact", incident.impact().service().word());
        }
        causes.change(
                at,
                cluster + " causes",
                incident.causes().stream().map(PinnedResults::describe).collect(Collectors.joining(", ")));
        if (!incident.resolved()) {
            causes.change(
                    at,
                    cluster + " rows",
                    incident.situations().stream()
                            .map(each -> each.row() + " " + each.subjects())
                            .collect(Collectors.joining(", ")));
        }
        // The figures in a step vary while the step stays the same.
        causes.change(at, cluster + " step", incident.firstCause().next().replaceAll("(?<= )\\d+(\\.\\d+)?(?= )", "N"));
    }

    private static String describe(RankedCause cause) {
        return cause.cause() + " " + cause.subjects() + (cause.recovered() ? " recovered" : "")
                + (cause.alternative() ? " alternative" : "") + (cause.disruptive() ? " disruptive" : "");
    }

    public void verify(Path recording) throws IOException {
        if (!recording.startsWith(RECORDINGS)) {
            return;
        }
        String name = RECORDINGS.relativize(recording).toString().replace('/', '_') + ".txt";
        for (Golden golden : List.of(verdicts, causes, advice, messages)) {
            golden.verify(name);
        }
    }

    /** One kind of result. A recording that has none has no file. */
    private final class Golden {

        private record Entry(Instant at, String topic, String value) {}

        private final Path directory;
        private final Kind kind;
        private final Map<String, String> latest = new HashMap<>();
        private final List<Entry> entries = new ArrayList<>();

        Golden(String directory, Kind kind) {
            this.kind = kind;
            this.directory = RECORDINGS.resolve("golden").resolve(directory);
        }

        boolean has(String topic) {
            return latest.containsKey(topic);
        }

        void change(Instant at, String topic, String value) {
            if (!value.equals(latest.put(topic, value))) {
                add(at, topic, value);
            }
        }

        void add(Instant at, String topic, String value) {
            entries.add(new Entry(at, topic, value));
        }

        void verify(String name) throws IOException {
            Path file = directory.resolve(name);
            String text = entries.stream()
                    .sorted(Comparator.comparingLong(this::second).thenComparing(Entry::topic))
                    .map(each -> String.format(Locale.ROOT, "%6d %s: %s\n", second(each), each.topic(), each.value()))
                    .collect(Collectors.joining());
            GoldenFiles.fromEnvironment().verify(kind, file, text);
        }

        private long second(Entry entry) {
            return Duration.between(start, entry.at()).toSeconds();
        }
    }
}
