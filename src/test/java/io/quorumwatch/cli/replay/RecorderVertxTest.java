package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.profile.ProfileVocabulary;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.scrape.ScrapeSettings;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.Eventually;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
@Tag("slow")
class RecorderVertxTest {

    private static final FakeAnswer PAGE = FakeAnswer.page("etcd_server_has_leader 1\n");

    @TempDir
    private Path directory;

    @Test
    void onlyInitialMembersThatKeepTheirAddressAreUnscraped(Vertx vertx) throws Exception {
        FakeMember renamed = FakeMember.start(vertx, PAGE);
        FakeMember stuck = silentMember(vertx);
        discover(Map.of("old-name", renamed, "moved", silentMember(vertx), "stuck", stuck));
        Path file = Files.writeString(directory.resolve("q.yaml"), """
                clusters:
                - {name: kv, profile: etcd, poll-every: 1h, scrape-timeout: 1h, discover: {file-sd: [targets.json]}}
                """);
        Profiles profiles = Profiles.load();
        ProfileVocabulary vocabulary = new ProfileVocabulary(profiles, Condition.keysOfClusters(), Limit.ranges());
        List<ClusterConfig> clusters = ConfigLoader.load(file, vocabulary).clusters();
        SystemClock clock = new SystemClock();

        try (RecordingQueue queue =
                new RecordingQueue(Map.of(clusters.get(0), directory.resolve("r")), List.of(), 1 << 20, clock)) {
            Recorder recorder = new Recorder(clusters, profiles, queue, ScrapeSettings.forVersion("test"), clock);
            String deployment = Waiting.await(vertx.deployVerticle(recorder));
            Eventually.passes(
                    "the first scrape",
                    Waiting.LIMIT,
                    () -> assertThat(recorder.unscrapedMembers()).containsExactly("kv/moved", "kv/stuck"));

            discover(Map.of(
                    "new-name", renamed, "moved", silentMember(vertx), "stuck", stuck, "added", silentMember(vertx)));

            Eventually.passes(
                    "the new members",
                    Waiting.LIMIT,
                    () -> assertThat(recorder.unscrapedMembers()).containsExactly("kv/stuck"));
            Waiting.await(vertx.undeploy(deployment));
        }
    }

    private static FakeMember silentMember(Vertx vertx) throws Exception {
        return FakeMember.start(vertx, FakeAnswer.silence());
    }

    private void discover(Map<String, FakeMember> members) throws IOException {
        JsonArray groups = new JsonArray();
        members.forEach((name, member) -> groups.add(JsonObject.of(
                "targets", JsonArray.of(member.metrics().getAuthority()), "labels", JsonObject.of("member", name))));
        Path next = Files.writeString(directory.resolve("targets.new"), groups.encode());
        Files.move(next, directory.resolve("targets.json"), StandardCopyOption.ATOMIC_MOVE);
    }
}
