package io.quorumwatch.profile;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.replay.RecordedLook;
import io.quorumwatch.cli.replay.RecordedPages;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.source.discovery.MemberReport;
import io.quorumwatch.source.discovery.MemberTerms;
import io.quorumwatch.source.exposition.ExpositionLimits;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.source.scrape.reader.LookReader;
import io.quorumwatch.testing.Recording;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemberListsTest {

    @ParameterizedTest
    @ValueSource(strings = {"consul/idle", "nomad/idle", "vault/isolate-leader", "zookeeper/idle"})
    void anyMemberAloneLeadsToAllOthers(String system) throws IOException {
        Recording recording = Recording.of(system);
        ClusterConfig cluster = recording.clusters().get(0);
        MemberTerms terms = MemberLists.terms(Profiles.load(), cluster);
        List<Look> scrapes = scrapes(recording, cluster);
        List<String> origins = cluster.members().stream()
                .map(member -> Objects.requireNonNull(member.metrics()))
                .map(url -> url.getScheme() + "://" + url.getAuthority())
                .toList();

        assertThat(cluster.members()).allSatisfy(member -> {
            LookReader reader = Profiles.load().readerFor(cluster.withMembers(List.of(member)));
            MemberReport last = MemberReport.DOWN;
            for (Look scrape : scrapes) {
                last = scrape.member().equals(member) ? terms.reports().apply(scrape, reader.read(scrape)) : last;
            }
            assertThat(last.hasLeader()).isTrue();
            assertThat(last.list()).extracting(MemberReport.Listed::id).contains(last.id());
            assertThat(last.list())
                    .flatExtracting(MemberReport.Listed::urls)
                    .containsExactlyInAnyOrderElementsOf(origins);
        });
    }

    private static List<Look> scrapes(Recording recording, ClusterConfig cluster) throws IOException {
        LookReader reader = Profiles.load().readerFor(cluster);
        List<Look> scrapes = new ArrayList<>();
        try (RecordedPages pages = new RecordedPages(recording.directory())) {
            for (RecordedLook each = pages.next(); each != null && scrapes.size() < 9; each = pages.next()) {
                String name = each.member();
                var member = cluster.members().stream()
                        .filter(m -> m.name().equals(name))
                        .findFirst()
                        .orElseThrow();
                var parser = reader.format()
                        .parsers(reader.wantedFamilies(), ExpositionLimits.DEFAULT)
                        .get();
                byte[] body = each.body().getBytes(StandardCharsets.UTF_8);
                var unused = parser.accept(body, 0, body.length);
                scrapes.add(new Look(
                        cluster.name(),
                        member,
                        each.askedAt(),
                        each.answeredAt(),
                        each.failure(),
                        null,
                        parser.finish().page(),
                        false,
                        null,
                        each.probe(),
                        each.responses()));
            }
        }
        return scrapes;
    }
}
