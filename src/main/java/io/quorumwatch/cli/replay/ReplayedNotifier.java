package io.quorumwatch.cli.replay;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.notify.SlackPreview;
import io.quorumwatch.notify.SteppedClock;
import io.quorumwatch.state.verdict.WaitResults;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The notifier of a replay, with its clock and timers in virtual time. */
final class ReplayedNotifier {

    /** Enough for a message that was due when the recording ended. */
    private static final Duration FLUSH = Duration.ofSeconds(2);

    private final Map<String, Incident> latest = new HashMap<>();
    private final SteppedClock clock;
    private final SlackPreview slack;
    private final Consumer<? super FoldChange> folds;
    private Map<String, String> folded = Map.of();

    ReplayedNotifier(Instant start, Consumer<? super SentMessage> messages, Consumer<? super FoldChange> folds) {
        this.folds = folds;
        clock = new SteppedClock(start);
        slack = new SlackPreview(clock, clock, message -> messages.accept(sent(message)));
    }

    void watch(List<WatchPlan> plans) {
        slack.watch(plans);
    }

    void accept(Incident incident) {
        advanceTo(incident.at());
        latest.put(incident.watched(), incident);
        slack.update(incident);
    }

    void accept(WaitResults waits) {
        slack.update(waits);
    }

    void advanceTo(Instant time) {
        clock.advanceTo(time);
        Map<String, String> before = folded;
        folded = slack.folds();
        Stream.concat(before.keySet().stream(), folded.keySet().stream())
                .distinct()
                .sorted()
                .filter(cluster -> !Objects.equals(before.get(cluster), folded.get(cluster)))
                .forEach(cluster -> folds.accept(new FoldChange(clock.wall(), cluster, folded.get(cluster))));
    }

    void finish() {
        advanceTo(clock.wall().plus(FLUSH));
    }

    private SentMessage sent(SlackPreview.Message message) {
        return new SentMessage(
                clock.wall(),
                message.cluster(),
                message.text(),
                Objects.requireNonNull(latest.get(message.cluster())),
                message.reason());
    }
}
