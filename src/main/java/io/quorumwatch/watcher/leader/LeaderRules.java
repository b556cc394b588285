package io.quorumwatch.watcher.leader;

import static io.quorumwatch.catalogue.Condition.ELECTION_FRUITLESS;
import static io.quorumwatch.catalogue.Condition.LEADER_CHURN;
import static io.quorumwatch.catalogue.Condition.LEADER_MULTIPLE;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Evidence;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.judge.MemberView.Sight;
import io.quorumwatch.judge.RivalLeaders;
import io.quorumwatch.judge.Rules;
import io.quorumwatch.time.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** How many members lead, since when, and how often that changes. */
public final class LeaderRules implements Rules {

    private WatchPlan plan;
    private final Duration fruitlessAfter;
    private final LeaderChanges changes = new LeaderChanges();
    private final Elections elections = new Elections();
    private final Leaderless leaderless;
    private final LeaderAbsence absence = new LeaderAbsence();
    private final FormerLeaders formerLeaders = new FormerLeaders();
    private boolean severalLed;
    /** Whether the cluster served when several last led. It also holds for the recovery period that follows. */
    private boolean servedWithSeveral;

    public LeaderRules(WatchPlan plan) {
        this.plan = plan;
        this.leaderless = new Leaderless(plan.staleAfter());
        this.fruitlessAfter = plan.terms().electionTimeout().multipliedBy(3);
    }

    @Override
    public void change(WatchPlan changed, Set<String> members) {
        plan = changed;
        changes.keepOnly(members);
    }

    @Override
    public void resume(Verdict before, Instant now) {
        absence.resume(before);
        formerLeaders.resume(before);
        if (LEADER_MULTIPLE.isOf(before)) {
            servedWithSeveral = Objects.equals(before.evidence().get(Figures.CLUSTER_SERVING), true);
        }
        if (LEADER_CHURN.isOf(before)) {
            changes.resume(before.timesUntil(now));
        }
    }

    @Override
    public Concern concern() {
        return Concern.LEADER;
    }

    @Override
    public Duration timeToShow(Verdict fired) {
        Duration counting = plan.terms().electionTimeout().multipliedBy((long) plan.limit(Limit.FRUITLESS_ELECTIONS));
        return ELECTION_FRUITLESS.isOf(fired) ? counting.plus(fruitlessAfter) : Duration.ZERO;
    }

    @Override
    public void read(ClusterView view, MemberReading reading) {
        changes.read(view, reading);
        MemberView member = view.member(reading.member());
        if (member == null || !member.inCommittee()) {
            return;
        }
        Instant now = reading.answeredAt();
        elections.read(member, reading);

        absence.read(view, member, reading);
        int leaders = view.leaders(now).size();
        if (leaders >= 2) {
            severalLed = true;
            servedWithSeveral = RivalLeaders.onlyOneCanCommit(view.leaders(now));
        } else if (leaders + view.notTelling(Signal.LEADS, now) + unseenLeaders(now, view) < 2) {
            severalLed = false;
        }
        leaderless.read(view, reading);
    }

    /** Leadership depends on roles, which do not change in a steady cluster. */
    @Override
    public void assessScrape(Instant now, ClusterView view, MemberView scraped, Findings findings) {}

    @Override
    public void assess(Instant now, ClusterView view, Findings findings) {
        List<MemberView> leaders = view.leaders(now);
        Supplier<Map<String, Object>> evidence = () -> evidence(view, leaders).get();
        UnknownReason blind = view.blind(now);
        absence.assess(now, view, leaderless.since(), findings, evidence);
        assessMultiplicity(
                now,
                view,
                leaders,
                blind,
                findings,
                () -> evidence(view, leaders)
                        .with(Figures.CLUSTER_SERVING, servedWithSeveral ? true : null)
                        .get());
        assessChurn(now, view, blind, findings);
        assessElections(now, view, leaders, blind, findings);
        formerLeaders.assess(now, view, findings);
        ElectorPart.assess(now, plan, view, findings);
    }

    /** One leader, or none, is all there is only if nobody is left that may be the second. */
    private void assessMultiplicity(
            Instant now,
            ClusterView view,
            List<MemberView> leaders,
            @Nullable UnknownReason blind,
            Findings findings,
            Supplier<Map<String, Object>> evidence) {
        if (leaders.size() >= 2) {
            findings.reportTrue(LEADER_MULTIPLE, null, secondLedSince(leaders), evidence);
        } else if (blind != null) {
            findings.reportUnknown(LEADER_MULTIPLE, null, blind, evidence);
        } else if (severalLed && unseenLeaders(now, view) > 0) {
            findings.reportUnknown(LEADER_MULTIPLE, null, UnknownReason.MEMBER_HIDDEN, evidence);
        } else if (severalLed) {
            findings.reportUnknown(LEADER_MULTIPLE, null, UnknownReason.LEADER_UNKNOWN, evidence);
        } else if (view.telling(Signal.LEADS, now) == 0) {
            findings.reportUnknown(LEADER_MULTIPLE, null, UnknownReason.NO_SIGNAL, evidence);
        } else if (leaders.size() + view.notTelling(Signal.LEADS, now) >= 2) {
            findings.reportUnknown(LEADER_MULTIPLE, null, UnknownReason.LEADER_UNKNOWN, evidence);
        } else if (!view.allLooked()) {
            findings.reportUnknown(LEADER_MULTIPLE, null, UnknownReason.NOT_LOOKED_YET, evidence);
        } else {
            findings.reportFalse(LEADER_MULTIPLE, null, evidence);
        }
    }

    /** How many led when they were last seen, and may do so still. */
    private static int unseenLeaders(Instant now, ClusterView view) {
        return view.count(
                member -> member.sight(now) == Sight.UNSEEN && member.signals().isTrue(Signal.LEADS));
    }

    /** Since when at least two have been seen to lead: when the second of them began. */
    private static Instant secondLedSince(List<MemberView> leaders) {
        return leaders.stream().map(MemberView::leadsSince).sorted().toList().get(1);
    }

    /** Too few changes are no calm while it cannot be seen who leads. */
    private void assessChurn(Instant now, ClusterView view, @Nullable UnknownReason blind, Findings findings) {
        double count = changes.count(now);
        Supplier<Map<String, Object>> evidence = () -> new Evidence()
                .number(Figures.LEADER_CHANGES, count)
                .number("limit", plan.limit(Limit.LEADER_CHANGES))
                .times(changes.times(now))
                .with(Figures.STANDS_UNTIL, changes.clearsAt(plan.limit(Limit.LEADER_CHANGES), now))
                .get();
        if (count > plan.limit(Limit.LEADER_CHANGES)) {
            findings.reportTrue(LEADER_CHURN, null, now, evidence);
        } else if (blind != null) {
            findings.reportUnknown(LEADER_CHURN, null, blind, evidence);
        } else if (view.telling(Signal.LEADS, now) == 0) {
            findings.reportUnknown(LEADER_CHURN, null, UnknownReason.NO_SIGNAL, evidence);
        } else {
            findings.reportFalse(LEADER_CHURN, null, evidence);
        }
    }

    private void assessElections(
            Instant now, ClusterView view, List<MemberView> leaders, @Nullable UnknownReason blind, Findings findings) {
        Instant from = leaderless.since();
        Instant until = leaderless.shownUntil();
        double held = from == null ? 0 : electionsIn(from, until);
        Supplier<Map<String, Object>> evidence = () -> new Evidence()
                .number("elections", held)
                .with("leaderless_since", from)
                .get();
        boolean inVain = held >= plan.limit(Limit.FRUITLESS_ELECTIONS);
        if (!elections.known() && leaders.isEmpty()) {
            findings.reportUnknown(ELECTION_FRUITLESS, null, UnknownReason.NO_SIGNAL, evidence);
        } else if (from != null && blind != null && view.hidden(now) != null) {
            findings.reportUnknown(ELECTION_FRUITLESS, null, blind, evidence);
        } else if (from != null && inVain && until == null && !now.isBefore(from.plus(fruitlessAfter))) {
            // The last of them may have brought a leader.
            findings.reportUnknown(ELECTION_FRUITLESS, null, UnknownReason.LEADER_UNKNOWN, evidence);
        } else if (from != null && inVain && leaderless.shown().compareTo(fruitlessAfter) >= 0) {
            findings.reportTrue(ELECTION_FRUITLESS, null, from, evidence);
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
    public Instant nextDeadline(Instant now) {
        Instant next = changes.nextLeaving(now);
        Instant lost = leaderless.since();
        Instant fruitless = lost == null ? Instant.MAX : lost.plus(fruitlessAfter);

        next = Instants.earlierAfter(now, next, fruitless);
        return Instants.earlierAfter(now, next, absence.progressExpiry(plan));
    }

    private Evidence evidence(ClusterView view, List<MemberView> leaders) {
        List<String> names = leaders.stream().map(MemberView::name).sorted().toList();
        Evidence evidence = new Evidence()
                .with(Figures.LEADERS, names)
                .with(Figures.LEADER, names.size() == 1 ? names.get(0) : null)
                .number(Figures.COMMITTEE_SIZE, view.committeeSize())
                .with("leaderless_since", leaderless.since());
        if (leaders.size() > 1) {
            for (MemberView leader : leaders) {
                evidence = evidence.number(
                                "bonds_of_" + leader.name(), leader.signals().get(Signal.BONDS))
                        .number(
                                "commit_index_of_" + leader.name(),
                                leader.signals().get(Signal.COMMIT_INDEX));
            }
        }
        return evidence;
    }
}
