package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.profile.UserProfile;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The end of a disruptive step is news, which sends PagerDuty another trigger. */
class OwnRemedyTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            remedy: Find the slow clients with `ss -tn`.                           | false
            remedy: Find the slow clients with `ss -tn`., action: {inspect: clients} | false
            remedy: Restart it.                                                    | true
            remedy: Then kill its process.                                         | true
            remedy: Reboot the host.                                               | true
            """)
    void aRemedyThatDeclaresNothingIsDisruptiveOnlyByItsText(String keys, boolean disruptive)
            throws InvalidConfigException {
        String profile = "extends: etcd\nsignals: {slow: [{metrics: [slow]}]}\n"
                + "rules: {watchers-slow: {value: slow, above: 0, for: {page: 5s}, " + keys + "}}";
        SignalCluster cluster = new SignalCluster(
                VirtualWatch.PROFILES.with(List.of(new UserProfile.File(Path.of("own.yaml"), profile))),
                "profile: own",
                3,
                Map.of());
        cluster.members.forEach(member -> member.set("bonds", 2).set("slow", 0));
        cluster.run(20);

        cluster.member(1).set("slow", 1);
        cluster.run(10);

        assertThat(cluster.incident().causes())
                .filteredOn(cause -> cause.cause().equals("watchers-slow"))
                .singleElement()
                .extracting(RankedCause::disruptive)
                .isEqualTo(disruptive);
    }
}
