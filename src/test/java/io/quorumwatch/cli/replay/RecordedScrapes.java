package io.quorumwatch.cli.replay;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.scrape.reader.Look;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;

/** Plays a recording for discovery, which a replay does not run. */
public final class RecordedScrapes {

    private RecordedScrapes() {}

    /** Passes on each scrape, with its JSON responses but without its metrics, and its reading. */
    public static void play(Path directory, ClusterConfig cluster, BiConsumer<Look, MemberReading> consumer)
            throws IOException {
        Map<List<?>, RecordedLook> recorded = new HashMap<>();
        try (RecordedPages pages = new RecordedPages(directory)) {
            for (RecordedLook look = pages.next(); look != null; look = pages.next()) {
                recorded.put(List.of(look.member(), look.askedAt()), look);
            }
        }
        Replay replay = new Replay(List.of(cluster), Profiles.load(), Replay.Sight.PAGES);
        replay.showStates(state -> {
            MemberReading reading = state.reading();
            MemberConfig member =
                    Objects.requireNonNull(state.member(reading.member())).config();
            RecordedLook look = recorded.get(List.of(reading.member(), reading.askedAt()));
            consumer.accept(
                    new Look(
                            cluster.name(),
                            member,
                            look.askedAt(),
                            look.answeredAt(),
                            reading.failure(),
                            null,
                            Page.EMPTY,
                            look.extra(),
                            null,
                            look.probe(),
                            look.responses()),
                    reading);
        });
        replay.play(directory, change -> {});
    }
}
