package io.quorumwatch.web;

import static io.quorumwatch.web.Site.START;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.health.ClusterLedger;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.health.ClusterSnapshots;
import io.quorumwatch.health.Committee;
import io.quorumwatch.health.Reading;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ReadinessTest {

    private static final WatchPlan PAIR =
            Committee.named("acme", List.of(Committee.member("a", "committee"), Committee.member("b", "committee")));

    private final ClusterSnapshots views = new ClusterSnapshots();

    @Test
    void waitsForTheConfiguration() {
        assertThat(Readiness.of(views).missing()).containsExactly("configuration: not loaded");
        views.show(new TreeMap<>());
        assertThat(Readiness.of(views).ready()).isTrue();
    }

    @Test
    void waitsForTheFirstLookAtEveryMember() {
        ClusterLedger ledger = new ClusterLedger(PAIR, START);
        show(ledger, START);
        assertThat(Readiness.of(views).missing()).containsExactly("acme/a: not scraped yet", "acme/b: not scraped yet");
        ledger.hear(Reading.of("a").reading());
        show(ledger, START);
        assertThat(Readiness.of(views).missing()).containsExactly("acme/b: not scraped yet");
    }

    @Test
    void givesUpAMemberThatWasTriedAndNamesTheReason() {
        ClusterLedger ledger = new ClusterLedger(PAIR, START);
        ledger.hear(Reading.of("a").reading());
        ledger.hear(Reading.of("b").failed(ScrapeFailure.REFUSED));
        show(ledger, START);
        Readiness readiness = Readiness.of(views);
        assertThat(readiness.ready()).isTrue();
        assertThat(readiness.givenUp()).containsExactly("acme/b: refused");
    }

    @Test
    void staysReadyWhenAMemberIsAddedOrFails() {
        ClusterLedger ledger = new ClusterLedger(PAIR, START);
        ledger.hear(Reading.of("a").reading());
        ledger.hear(Reading.of("b").reading());
        show(ledger, START);
        ledger.configure(Committee.named(
                "acme", List.of(Committee.member("a", "committee"), Committee.member("c", "committee"))));
        ledger.hear(Reading.of("a").failed(ScrapeFailure.TIMEOUT));
        show(ledger, START);
        assertThat(Readiness.of(views)).isEqualTo(new Readiness(List.of(), List.of()));
    }

    @Test
    void anEmptyDiscoveryResultDoesNotDelayReadiness() {
        show(new ClusterLedger(Committee.named("acme", List.of()), START), START);
        Readiness readiness = Readiness.of(views);
        assertThat(readiness.ready()).isTrue();
        assertThat(readiness.givenUp()).containsExactly("acme: no members discovered");
    }

    private void show(ClusterLedger ledger, Instant now) {
        TreeMap<String, ClusterSnapshot> all = new TreeMap<>();
        all.put("acme", ledger.snapshot(now));
        views.show(all);
    }
}
