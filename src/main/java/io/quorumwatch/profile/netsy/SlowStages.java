package io.quorumwatch.profile.netsy;

import io.quorumwatch.bus.Signals;
import io.quorumwatch.profile.reading.PageIndex;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives one process the signal {@code slow-STAGE}, in seconds, for each stage whose latest run was slow and is recent. */
final class SlowStages {

    private enum Stage {
        REGISTRATION("netsy_loading_stage_duration_seconds", "registration"),
        BACKFILL("netsy_loading_stage_duration_seconds", "backfill"),
        PREFLIGHT("netsy_primary_preflight_stage_duration_seconds", null),
        DRAIN("netsy_primary_drain_duration_seconds", null),
        FLUSH("netsy_primary_chunk_buffer_flush_duration_seconds", null);

        private final String seconds;
        private final String runs;
        private final @Nullable String label;

        Stage(String histogram, @Nullable String label) {
            seconds = histogram + "_sum";
            runs = histogram + "_count";
            this.label = label;
        }

        double total(PageIndex page, String family) {
            return page.samples(family).stream()
                    .filter(sample ->
                            label == null || label.equals(sample.labels().get("stage")))
                    .mapToDouble(sample -> sample.value())
                    .sum();
        }
    }

    static final List<String> FAMILIES = Stream.of(Stage.values())
            .flatMap(stage -> Stream.of(stage.seconds, stage.runs))
            .distinct()
            .toList();

    private static final double SLOW_SECONDS = 2;
    private static final Duration RECENT = Duration.ofMinutes(15);

    /** A histogram's totals, and the mean of the runs that last changed them. */
    private record Totals(double seconds, double runs, double latest, Instant at) {}

    private final Map<Stage, Totals> totals = new EnumMap<>(Stage.class);

    /** Runs from before the first scrape are dated to the start of the process. */
    void update(PageIndex page, double uptimeSeconds, Instant now, Signals.Builder signals) {
        for (Stage stage : Stage.values()) {
            Instant at = totals.containsKey(stage) ? now : now.minusSeconds((long) uptimeSeconds);
            Totals known = totals.computeIfAbsent(stage, unused -> new Totals(0, 0, 0, at));
            double runs = stage.total(page, stage.runs);
            // The Primary's series are absent while the node has another role.
            if (runs > known.runs) {
                double seconds = stage.total(page, stage.seconds);
                known = new Totals(seconds, runs, (seconds - known.seconds) / (runs - known.runs), at);
                totals.put(stage, known);
            }
            if (known.latest >= SLOW_SECONDS && now.isBefore(known.at.plus(RECENT))) {
                signals.set("slow-" + stage.name().toLowerCase(Locale.ROOT), known.latest);
            }
        }
    }
}
