package io.quorumwatch.source.discovery;

import io.quorumwatch.cli.replay.RecordedScrapes;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.internal.disk.StateDirectory;
import io.quorumwatch.profile.MemberLists;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The roster of a discovered Patroni cluster, stored after the scrapes of a recording. It includes the last known leader. */
public final class KeptLeaderFixture {

    private static final Path RECORDING = Path.of("src/test/resources/recordings/patroni/freeze-leader");

    private KeptLeaderFixture() {}

    /** Writes it into a state directory. */
    public static void write(Path directory) throws IOException, InvalidConfigException {
        ClusterConfig recorded =
                TestClusters.load(RECORDING.resolve("quorumwatch.yaml")).get(0);
        MemberTerms terms = MemberLists.terms(Profiles.load(), recorded);
        Roster roster = new Roster();
        List<Found> found = List.of(new Found(recorded.members(), List.of()));
        var unusedFirst = roster.resolve(cluster(), terms, found);
        RecordedScrapes.play(RECORDING, recorded, (scrape, reading) -> {
            var unused = roster.observe(terms, scrape, reading);
        });
        var unusedMembers = roster.resolve(cluster(), terms, found);
        try (StateDirectory state = new StateDirectory(directory)) {
            var unusedChange = new RosterStore(state).save(RosterStore.key(cluster()), roster.state());
        }
    }

    /** The name of the roster's file depends on this configuration, so it must not change. */
    static ClusterConfig cluster() throws InvalidConfigException {
        String text = "clusters: [{name: orders, profile: patroni, discover: {dns: {name: pg.internal}}}]";
        return ConfigLoader.parse(text, Path.of("quorumwatch.yaml"), TestClusters.VOCABULARY)
                .clusters()
                .get(0);
    }
}
