package io.quorumwatch.watcher.leader;

import static io.quorumwatch.catalogue.Condition.ELECTION_FRUITLESS;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.state.picture.Picture;
import io.quorumwatch.state.picture.Presence;
import io.quorumwatch.state.picture.Vacancy;
import io.quorumwatch.watcher.rule.Evidence;
import io.quorumwatch.watcher.rule.Rule;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** True when there has been no leader for three election timeouts, despite at least {@link Limit#FRUITLESS_ELECTIONS} elections. */
final class ElectionFruitless implements Rule {

    private final StartUpHistory startUp;
    private final Elections elections = new Elections();
    private final Duration fruitlessAfter;
    private WatchPlan plan;
    private Instant fruitlessAt = Instant.MAX;

    ElectionFruitless(WatchPlan plan, StartUpHistory startUp) {
        this.plan = plan;
        this.startUp = startUp;
        fruitlessAfter = plan.terms().electionTimeout().multipliedBy(3);
    }

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        Picture picture = startUp.picture(now, view);
        UnknownReason blind = picture.quorum().blindSpot();
        Vacancy vacancy = picture.leadership().vacancy();
        Instant from = vacancy == null ? null : vacancy.since();
        Instant until = vacancy == null ? null : vacancy.provenUntil();
        double held = from == null ? 0 : electionsIn(from, until);
        Supplier<Map<String, Object>> evidence = () -> new Evidence()
                .number("elections", held)
                .with("leaderless_since", from)
                .get();
        boolean inVain = held >= plan.limit(Limit.FRUITLESS_ELECTIONS);
        if (!elections.known() && picture.leadership().leaders().isEmpty()) {
            findings.reportUnknown(ELECTION_FRUITLESS, null, UnknownReason.NO_SIGNAL, evidence);
        } else if (from != null && blind != null && picture.count(Presence::isSilent) > 0) {
            findings.reportUnknown(ELECTION_FRUITLESS, null, blind, evidence);
        } else if (from != null && inVain && until == null && !now.isBefore(from.plus(fruitlessAfter))) {
            // The last of them may have brought a leader.
            findings.reportUnknown(ELECTION_FRUITLESS, null, UnknownReason.LEADER_UNKNOWN, evidence);
        } else if (vacancy != null && inVain && vacancy.proven().compareTo(fruitlessAfter) >= 0) {
            findings.reportTrue(ELECTION_FRUITLESS, null, vacancy.since(), evidence);
        } else {
            findings.reportFalse(ELECTION_FRUITLESS, null, evidence);
        }
    }

    /** Elections since shortly before the leader was lost, up to when they are known to have brought none; all while nothing is known. */
    private double electionsIn(Instant leaderlessFrom, @Nullable Instant until) {
        double all = elections.since(leaderlessFrom.minus(plan.terms().electionTimeout()));
        return until == null ? all : all - elections.since(until);
    }

    @Override
    public void onScrape(ClusterView view, MemberView member, MemberReading reading) {
        elections.read(member, reading);
        Vacancy vacancy = view.picture(reading.answeredAt()).leadership().vacancy();
        fruitlessAt = vacancy == null ? Instant.MAX : vacancy.since().plus(fruitlessAfter);
    }

    @Override
    public void onPlanChange(WatchPlan changed, Set<String> members) {
        plan = changed;
    }

    @Override
    public Duration timeToDetect(Verdict fired) {
        Duration counting = plan.terms().electionTimeout().multipliedBy((long) plan.limit(Limit.FRUITLESS_ELECTIONS));
        return ELECTION_FRUITLESS.isOf(fired) ? counting.plus(fruitlessAfter) : Duration.ZERO;
    }

    @Override
    public Instant nextDeadline(Instant now) {
        return Instants.earlierAfter(now, Instant.MAX, fruitlessAt);
    }
}
