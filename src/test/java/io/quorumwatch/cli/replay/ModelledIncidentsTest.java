package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.incident.summary.IncidentSummary;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.Records;
import io.quorumwatch.testing.TestClusters;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whole incidents from modelled readings, for situations that have no recording. */
@Tag("simulation")
class ModelledIncidentsTest {

    private static final List<String> MEMBERS = List.of("m0", "m1", "m2");

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private WatchPlan plan;
    private VirtualAgent agent;
    private String leader = "m0";
    private ClientCheck.Outcome write = ClientCheck.Outcome.PASSED;
    private ClientCheck.Fault fault;
    private double archiveFailing;

    @Test
    void aSwitchoverDoesNotResolveArchivingThatKeepsFailing() {
        start("patroni");
        archiveFailing = 1;
        run(90, this::running);

        leader = "";
        run(4, this::running);
        leader = "m1";
        archiveFailing = 0;
        run(10, this::running);
        archiveFailing = 1;
        run(120, this::running);

        assertThat(agent.unsilenced()).map(Incident::id).containsOnly(latest().id());
        assertThat(latest().firstCause().cause()).isEqualTo("archive-failing");
        assertThat(latest().firstCause().next()).contains("log of m1");

        archiveFailing = 0;
        run(32, this::running);
        assertThat(agent.snapshot().verdicts()).noneMatch(Verdict::firing);
    }

    @Test
    void aClusterThatCommitsWithoutMostOfItsNodesHasNotLostItsQuorum() {
        start("vault");
        run(30, member -> member.equals(leader) ? running(member) : failed(member, ScrapeFailure.REFUSED));

        assertThat(latest().impact().service()).isEqualTo(Impact.Service.SERVING);
        assertThat(summary().text() + summary().nextSteps()).contains("m1").doesNotContain("quorum");
    }

    @Test
    void aRateLimitOnEveryServerPagesWithoutClaimingAnOutage() {
        start("consul");
        write = ClientCheck.Outcome.DENIED;
        fault = ClientCheck.Fault.RATE_LIMIT;
        run(90, this::running);

        assertThat(latest().severity().pages()).isTrue();
        assertThat(latest().causes()).map(RankedCause::cause).containsExactly("client-check-failing");
        assertThat(summary().text()).contains("may not be serving");
        assertThat(summary().nextSteps()).contains("rate limit").doesNotContain("credentials");
    }

    @Test
    void timeInWhichTheAgentWasBlindIsNoDowntime() {
        start("consul");
        run(100, member -> failed(member, ScrapeFailure.TIMEOUT));
        write = ClientCheck.Outcome.FAILED;
        run(20, this::running);
        write = ClientCheck.Outcome.PASSED;
        run(3, this::running);

        assertThat(latest().durations().downMs()).isBetween(5_000L, 22_000L);
    }

    private Incident latest() {
        List<Incident> incidents = agent.unsilenced();
        return incidents.get(incidents.size() - 1);
    }

    private IncidentSummary summary() {
        return new IncidentSummary(latest(), plan);
    }

    private void start(String profile) {
        ClusterConfig cluster = TestClusters.of("c", profile, Map.of(), MEMBERS.toArray(String[]::new));
        plan = Profiles.load().profile(cluster).plan(cluster);
        agent = new VirtualAgent(plan, now);
        run(20, this::running);
    }

    private void run(int seconds, Function<String, MemberReading> scrape) {
        for (int second = 0; second < seconds; second++) {
            now = now.plusSeconds(1);
            agent.scraped(
                    plan, List.of(), List.of(), MEMBERS.stream().map(scrape).toList(), now);
        }
    }

    private MemberReading running(String member) {
        int leads = member.equals(leader) ? 1 : 0;
        Signals.Builder signals = new Signals.Builder();
        signals.set(Signal.IN_GROUP, 1);
        signals.set(Signal.LEADS, leads);
        signals.set(Signal.HEARS_LEADER, leader.isEmpty() ? 0 : 1);
        signals.set(Signal.COMMIT_INDEX, (double) now.getEpochSecond());
        signals.set(Signal.MAJORITY_INDEX, (double) now.getEpochSecond());
        signals.set("primary", leads);
        signals.set("archive-failing", leads * archiveFailing);
        ClientCheck check = Records.clientCheck(
                ClientCheck.Kind.WRITE, write, now, 0.1, write == ClientCheck.Outcome.PASSED ? null : "error", fault);
        return failed(member, null).with(signals.build(), MemberStatus.NONE.withChecks(List.of(check)));
    }

    private MemberReading failed(String member, ScrapeFailure failure) {
        return MemberReading.failed("c", member, "member", now, now, failure, false);
    }
}
