package io.quorumwatch.watcher.leader;

import static io.quorumwatch.catalogue.Condition.ELECTION_FRUITLESS;
import static io.quorumwatch.catalogue.Condition.LEADER_ABSENT;
import static io.quorumwatch.catalogue.Condition.LEADER_CHURN;
import static io.quorumwatch.catalogue.Condition.LEADER_MULTIPLE;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Evidence;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.judge.RivalLeaders;
import io.quorumwatch.judge.Rules;
import io.quorumwatch.state.picture.Leadership;
import io.quorumwatch.state.picture.Picture;
import io.quorumwatch.state.picture.Presence;
import io.quorumwatch.state.picture.Restored;
import io.quorumwatch.state.picture.Vacancy;
import io.quorumwatch.time.Instants;
import java.time.Duration;
import java.time.Instant;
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

    private final FormerLeaders formerLeaders = new FormerLeaders();
    /** A restored {@code leader-absent} shows that start-up was over before the agent restarted. */
    private boolean startUpOver;

    private Instant fruitlessAt = Instant.MAX;
    private boolean severalLed;
    /** Whether the cluster served when several last led. It also holds for the recovery period that follows. */
    private boolean servedWithSeveral;

    public LeaderRules(WatchPlan plan) {
        this.plan = plan;

        this.fruitlessAfter = plan.terms().electionTimeout().multipliedBy(3);
    }

    @Override
    public void change(WatchPlan changed, Set<String> members) {
        plan = changed;
        changes.keepOnly(members);
    }

    @Override
    public void resume(Verdict before, Instant now) {
        startUpOver |= LEADER_ABSENT.isOf(before) && before.firing();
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

        Picture picture = view.picture(now);
        int leaders = picture.leadership().leaders().size();
        if (leaders >= 2) {
            severalLed = true;
            servedWithSeveral = RivalLeaders.onlyOneCanCommit(view.leaders(now));
        } else if (leaders + picture.withUnknownRole() + unseenLeaders(picture) < 2) {
            severalLed = false;
        }
        Vacancy vacancy = picture.leadership().vacancy();
        fruitlessAt = vacancy == null ? Instant.MAX : vacancy.since().plus(fruitlessAfter);
    }

    /** Leadership depends on roles, which do not change in a steady cluster. */
    @Override
    public void assessScrape(Instant now, ClusterView view, MemberView scraped, Findings findings) {}

    @Override
    public void assessHeartbeat(Instant now, ClusterView view, Findings findings) {}

    @Override
    public void assess(Instant now, ClusterView view, Findings findings) {
        Picture picture = view.state().picture(now, new Restored(startUpOver, Set.of()));
        assessAbsence(now, view, picture, findings);
        assessMultiplicity(now, view, picture, findings);
        assessChurn(now, picture, findings);
        assessElections(now, picture, findings);
        RepeatedOutages.assess(now, view.state(), findings);
        formerLeaders.assess(now, view, findings);
        ElectorPart.assess(now, plan, view, findings);
    }

    private static void assessAbsence(Instant now, ClusterView view, Picture picture, Findings findings) {
        Leadership leadership = picture.leadership();
        Supplier<Map<String, Object>> evidence = () -> evidence(view, picture).get();
        UnknownReason doubt = leadership.doubt();
        if (leadership.exists()) {
            // Leaders that keep falling, and one that stalled followers only remember, do not end the absence.
            boolean lacking = view.state().lacksLeader(now) && !leadership.has(Leadership.Sign.ADVANCES);
            findings.reportSeen(lacking, LEADER_ABSENT, null, now, evidence);
        } else if (doubt != null) {
            findings.reportUnknown(LEADER_ABSENT, null, doubt, evidence);
        } else {
            findings.reportTrue(LEADER_ABSENT, null, Objects.requireNonNullElse(leadership.since(), now), evidence);
        }
    }

    /** One leader, or none, is all there is only if nobody is left that may be the second. */
    private void assessMultiplicity(Instant now, ClusterView view, Picture picture, Findings findings) {
        Leadership leadership = picture.leadership();
        UnknownReason blind = picture.quorum().blindSpot();
        Supplier<Map<String, Object>> evidence = () -> evidence(view, picture)
                .with(Figures.CLUSTER_SERVING, servedWithSeveral ? true : null)
                .get();
        if (leadership.kind() == Leadership.Kind.SEVERAL) {
            findings.reportTrue(LEADER_MULTIPLE, null, Objects.requireNonNullElse(leadership.since(), now), evidence);
        } else if (blind != null) {
            findings.reportUnknown(LEADER_MULTIPLE, null, blind, evidence);
        } else if (severalLed && unseenLeaders(picture) > 0) {
            findings.reportUnknown(LEADER_MULTIPLE, null, UnknownReason.MEMBER_HIDDEN, evidence);
        } else if (severalLed) {
            findings.reportUnknown(LEADER_MULTIPLE, null, UnknownReason.LEADER_UNKNOWN, evidence);
        } else if (picture.withKnownRole() == 0) {
            findings.reportUnknown(LEADER_MULTIPLE, null, UnknownReason.NO_SIGNAL, evidence);
        } else if (leadership.leaders().size() + picture.withUnknownRole() >= 2) {
            findings.reportUnknown(LEADER_MULTIPLE, null, UnknownReason.LEADER_UNKNOWN, evidence);
        } else if (!view.allLooked()) {
            findings.reportUnknown(LEADER_MULTIPLE, null, UnknownReason.NOT_LOOKED_YET, evidence);
        } else {
            findings.reportFalse(LEADER_MULTIPLE, null, evidence);
        }
    }

    /** How many led when they were last seen, and may do so still. */
    private static int unseenLeaders(Picture picture) {
        return picture.count(member -> member.isSilent() && member.claim().leads());
    }

    /** Too few changes are no calm while it cannot be seen who leads. */
    private void assessChurn(Instant now, Picture picture, Findings findings) {
        UnknownReason blind = picture.quorum().blindSpot();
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
        } else if (picture.withKnownRole() == 0) {
            findings.reportUnknown(LEADER_CHURN, null, UnknownReason.NO_SIGNAL, evidence);
        } else {
            findings.reportFalse(LEADER_CHURN, null, evidence);
        }
    }

    private void assessElections(Instant now, Picture picture, Findings findings) {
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
    public Instant nextDeadline(Instant now) {
        return Instants.earlierAfter(now, changes.nextLeaving(now), fruitlessAt);
    }

    private static Evidence evidence(ClusterView view, Picture picture) {
        Leadership leadership = picture.leadership();
        Vacancy vacancy = leadership.vacancy();
        Evidence evidence = new Evidence()
                .with(Figures.LEADERS, leadership.leaders().stream().sorted().toList())
                .with(Figures.LEADER, leadership.leader())
                .number(Figures.COMMITTEE_SIZE, view.committeeSize())
                .with("leaderless_since", vacancy == null ? null : vacancy.since());
        if (leadership.kind() == Leadership.Kind.SEVERAL) {
            for (String leader : leadership.leaders()) {
                Signals signals = Objects.requireNonNull(view.member(leader)).signals();
                evidence = evidence.number(
                                "bonds_of_" + leader,
                                picture.links().reportOf(leader).count())
                        .number("commit_index_of_" + leader, signals.get(Signal.COMMIT_INDEX));
            }
        }
        return evidence;
    }
}
