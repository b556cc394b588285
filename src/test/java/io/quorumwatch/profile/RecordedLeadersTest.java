package io.quorumwatch.profile;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.source.scrape.reader.LookReader;
import io.quorumwatch.testing.Recording;
import io.quorumwatch.testing.Recording.Truth;
import io.quorumwatch.testing.TestClusters;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Who leads, as read from recordings of real committees, against what the members themselves knew.
 *
 * <p>A simple rule on the counters reaches 99.8 %. What cannot be had from them is a leader that has stepped down and waits: its
 * counters stand still as a leader's do.
 */
@Tag("simulation")
class RecordedLeadersTest {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final double ENOUGH = 0.995;

    private final Profiles profiles = Profiles.load();
    private final Set<String> documentedFamilies = profiles.profile("zipnet").documentedFamilies();
    private final Predicate<String> documented = family -> true;
    private final Predicate<String> own = family -> !documentedFamilies.contains(family);

    @Test
    void theDocumentedLeaderAgreesWithTheMembers() {
        Score score = score(documented, SECOND, looks -> looks);

        assertThat(score.right).isGreaterThan(8000);
        assertThat(score.shareOfTold()).as("%s", score).isGreaterThanOrEqualTo(ENOUGH);
        assertThat(score.shareOfAll()).as("%s", score).isGreaterThanOrEqualTo(ENOUGH);
    }

    @Test
    void theDerivedLeaderAgreesWithTheMembers() {
        Score score = score(own, SECOND, looks -> looks);

        assertThat(score.right).isGreaterThan(8000);
        assertThat(score.shareOfTold()).as("%s", score).isGreaterThanOrEqualTo(ENOUGH);
        assertThat(score.shareOfAll()).as("%s", score).isGreaterThanOrEqualTo(ENOUGH);
    }

    @Test
    void theDerivedLeaderNeedsNoConfiguredGroup() {
        Score score = score(own, SECOND, looks -> looks, "group");

        assertThat(score.shareOfTold()).as("%s", score).isGreaterThanOrEqualTo(ENOUGH);
        assertThat(score.shareOfAll()).as("%s", score).isGreaterThanOrEqualTo(0.93);
    }

    @Test
    void aFifthOfTheLooksMayBeLost() {
        Random random = new Random(1);
        Score score = score(
                own,
                SECOND,
                looks -> looks.stream()
                        .map(look -> random.nextInt(5) == 0 ? lost(look) : look)
                        .toList());

        assertThat(score.shareOfTold()).as("%s", score).isGreaterThanOrEqualTo(ENOUGH);
        assertThat(score.shareOfAll()).as("%s", score).isGreaterThanOrEqualTo(0.98);
    }

    @Test
    void extraLooksRightAfterATickChangeNothing() {
        Random random = new Random(2);
        Score plain = score(own, SECOND, looks -> looks);
        Score extra = score(own, SECOND, looks -> doubled(looks, random));

        assertThat(extra.wrong).isLessThanOrEqualTo(2 * plain.wrong);
        assertThat(extra.untold).isLessThanOrEqualTo(2 * plain.untold);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 5})
    void slowerPollsAgreeToo(int every) {
        Score score = score(own, Duration.ofSeconds(every), looks -> everyNth(looks, every));

        assertThat(score.right).isGreaterThan(1000);
        assertThat(score.shareOfTold()).as("%s", score).isGreaterThanOrEqualTo(ENOUGH);
    }

    private static Look lost(Look look) {
        return new Look(
                look.watched(),
                look.member(),
                look.askedAt(),
                look.answeredAt(),
                ScrapeFailure.TIMEOUT,
                Page.EMPTY,
                look.extra());
    }

    private static List<Look> doubled(List<Look> looks, Random random) {
        List<Look> doubled = new ArrayList<>();
        for (Look look : looks) {
            doubled.add(look);
            if (random.nextInt(4) == 0) {
                Duration later = Duration.ofMillis(20);
                doubled.add(new Look(
                        look.watched(),
                        look.member(),
                        look.askedAt().plus(later),
                        look.answeredAt().plus(later),
                        look.failure(),
                        look.page(),
                        true));
            }
        }
        return doubled;
    }

    private static List<Look> everyNth(List<Look> looks, int nth) {
        Map<String, Integer> seen = new HashMap<>();
        return looks.stream()
                .filter(look -> seen.merge(look.member().name(), 1, Integer::sum) % nth == 0)
                .toList();
    }

    private Score score(
            Predicate<String> families,
            Duration pollEvery,
            UnaryOperator<List<Look>> changed,
            String... withoutParameters) {
        Score score = new Score(pollEvery.multipliedBy(3));
        for (String name : Recording.names("mosaik")) {
            Recording recording = Recording.of(name);
            for (ClusterConfig cluster : recording.clusters()) {
                Map<String, List<Truth>> truth = new HashMap<>();
                recording
                        .truth(cluster)
                        .forEach(line -> truth.computeIfAbsent(line.member(), member -> new ArrayList<>())
                                .add(line));
                LookReader reader = profiles.readerFor(TestClusters.changed(cluster, pollEvery, withoutParameters));
                for (Look look : changed.apply(recording.looks(cluster, families))) {
                    score.count(name, reader.read(look), truth);
                }
            }
        }
        return score;
    }

    private static final class Score {
        private final Duration aroundAChange;
        private final List<String> wrongOnes = new ArrayList<>();
        private int right;
        private int wrong;
        private int untold;

        Score(Duration aroundAChange) {
            this.aroundAChange = aroundAChange;
        }

        void count(String recording, MemberReading reading, Map<String, List<Truth>> truth) {
            Boolean leads = truthAt(reading.answeredAt(), truth.getOrDefault(reading.member(), List.of()));
            if (!reading.seen() || leads == null) {
                return;
            }
            if (!reading.signals().has(Signal.LEADS)) {
                untold++;
            } else if (reading.signals().isTrue(Signal.LEADS) == leads) {
                right++;
            } else {
                wrong++;
                wrongOnes.add(recording + " " + reading.member() + " " + reading.answeredAt());
            }
        }

        /** What the member knew; null within a few seconds of a change, and before it knew anything. */
        private @Nullable Boolean truthAt(Instant at, List<Truth> member) {
            Boolean known = null;
            boolean before = false;
            for (Truth line : member) {
                boolean changed = before != line.leads();
                if (changed && Duration.between(at, line.at()).abs().compareTo(aroundAChange) <= 0) {
                    return null;
                }
                before = line.leads();
                known = line.at().isAfter(at) ? known : Boolean.valueOf(before);
            }
            return known;
        }

        double shareOfTold() {
            return right / (double) (right + wrong);
        }

        double shareOfAll() {
            return right / (double) (right + wrong + untold);
        }

        @Override
        public String toString() {
            return "right " + right + ", wrong " + wrong + " " + wrongOnes + ", untold " + untold;
        }
    }
}
