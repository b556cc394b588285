package io.quorumwatch.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.health.Committee;
import io.quorumwatch.internal.time.VirtualTime;
import io.quorumwatch.state.channel.ScrapeRound;
import io.quorumwatch.testing.Seeds;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RoundPublisherTest {
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final VirtualTime time = new VirtualTime();
    private final List<ClusterState> derived = new ArrayList<>();
    private final List<ScrapeRound> rounds = new ArrayList<>();
    private final List<Duration> delays = new ArrayList<>();
    private final RoundPublisher publisher = new RoundPublisher(time, time, round -> {
        rounds.add(round);
        round.states()
                .forEach(each -> delays.add(Duration.between(each.reading().answeredAt(), time.wall())));
    });
    private ClusterState state = ClusterState.initial(
            Committee.named("acme", Committee.of(3).members().subList(0, 3)));

    static IntStream seeds() {
        return Seeds.first(20);
    }

    @Test
    void aSteadyRoundIsOneMessageThatWaitsForNoTimer() {
        becomeSteady();

        healthyRound();

        assertThat(rounds)
                .singleElement()
                .satisfies(round -> assertThat(round.states()).hasSize(3));
        assertThat(delays).containsOnly(Duration.ZERO);
        assertThat(time.timers()).isZero();
    }

    @Test
    void aFailedScrapeIsPublishedAtOnceWithThoseThatWait() {
        becomeSteady();

        accept(healthy(1));
        accept(failed(2));

        assertThat(rounds)
                .singleElement()
                .satisfies(round -> assertThat(round.states()).hasSize(2));
    }

    /** Members respond late, hang or fail, between stretches that are long enough to become steady. */
    @ParameterizedTest
    @MethodSource("seeds")
    void everyStateArrivesInOrderAndOnlyASteadyOneWaits(int seed) {
        Random random = new Random(seed);
        for (int round = 0; round < 400; round++) {
            for (int member = 1; member <= 3; member++) {
                int scraped = member;
                int fate = random.nextInt(200);
                long millis = fate < 40 ? random.nextInt(800) : random.nextInt(10);
                if (fate > 4) {
                    var unused = time.after(millis, () -> accept(healthy(scraped)));
                } else if (fate == 0) {
                    var unused = time.after(millis, () -> accept(failed(scraped)));
                }
            }
            time.advance(INTERVAL);
        }

        assertThat(rounds.stream().flatMap(round -> round.states().stream())).containsExactlyElementsOf(derived);
        assertThat(rounds).hasSizeLessThan(derived.size());
        for (int i = 0; i < derived.size(); i++) {
            ClusterState each = derived.get(i);
            boolean steady = each.isSteady(each.reading().answeredAt());
            assertThat(delays.get(i)).isLessThanOrEqualTo(steady ? RoundPublisher.MAX_WAIT : Duration.ZERO);
        }
    }

    private void becomeSteady() {
        for (int round = 0; round < 60; round++) {
            healthyRound();
        }
        assertThat(state.isSteady(time.wall())).isTrue();
        rounds.clear();
        delays.clear();
    }

    private void healthyRound() {
        IntStream.rangeClosed(1, 3).forEach(member -> accept(healthy(member)));
        time.advance(INTERVAL);
    }

    private MemberReading healthy(int member) {
        return Committee.look(3, member, time.wall()).reading();
    }

    private MemberReading failed(int member) {
        Instant now = time.wall();
        return MemberReading.failed("acme", "server-" + member, "committee", now, now, ScrapeFailure.REFUSED, false);
    }

    private void accept(MemberReading reading) {
        ClusterState before = state;
        state = before.with(reading);
        derived.add(state);
        publisher.accept(before, state);
    }
}
