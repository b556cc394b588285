package io.quorumwatch.recovery;

import io.quorumwatch.bus.Prose;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Stores;
import io.quorumwatch.catalogue.runbook.Behaviour;
import io.quorumwatch.catalogue.runbook.RecoveryBook;
import io.quorumwatch.catalogue.runbook.RecoveryBook.Loss;
import io.quorumwatch.catalogue.runbook.RecoveryBook.Plan;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.recovery.RecoveryAdvice.Refusal;
import io.quorumwatch.recovery.Survey.Member;
import io.quorumwatch.restart.DcsHealth;
import io.quorumwatch.state.ClusterState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Chooses the plan for a cluster's losses, and the survivor that it continues from. */
public final class RecoveryPlanner {

    private static final String UNPROVEN = "Quorumwatch cannot prove that its commands are safe here, so it gives none."
            + " Copy all the files of every survivor before you change anything, and then follow the link.";

    private final ClusterSnapshot cluster;
    private final RecoveryRequest request;
    private final RecoveryBook book;
    private final Survey survey;

    private RecoveryPlanner(ClusterSnapshot cluster, LastKnownMembers known, RecoveryRequest request, Instant now) {
        this.cluster = cluster;
        this.request = request;
        book = RecoveryBook.of(cluster.state().plan().catalogue());
        survey = Survey.of(cluster.state(), known, request, now);
    }

    /**
     * Returns a plan or a refusal.
     *
     * @param known from {@link LastKnownMembers#next} for this state. It must have every member that the request names
     */
    public static RecoveryAdvice advise(
            ClusterSnapshot cluster,
            @Nullable LastKnownMembers known,
            RecoveryRequest request,
            DcsHealth dcs,
            Instant now) {
        // The plans do not fit members that keep their data elsewhere, as Vault can.
        if (known == null
                || cluster.state().topology()
                        != cluster.state().plan().catalogue().topology()) {
            return noPlan(cluster);
        }
        if (!isCurrent(cluster, now)) {
            return Refusal.NOT_SCRAPED.because(
                    "The agent has no current scrape of every member. That ends within seconds of its start. If it lasts,"
                            + " `quorumwatch status` shows what keeps the agent from scraping.");
        }
        return new RecoveryPlanner(cluster, known, request, now).advise(dcs);
    }

    /** The listed members that do not respond, or respond without the cluster's data. That does not make them lost. */
    public static List<String> missing(ClusterState state, LastKnownMembers known, Instant now) {
        RecoveryRequest nothing = new RecoveryRequest(List.of(), List.of(), null, false, false);
        return Survey.names(
                Survey.of(state, known, nothing, now).where(member -> member.isListed() && !member.responds()));
    }

    private static boolean isCurrent(ClusterSnapshot cluster, Instant now) {
        ClusterState state = cluster.state();
        return !state.members().isEmpty()
                && state.members().stream()
                        .filter(member -> DataCheck.isInGroup(state, member)
                                && !member.config().isKnownFromLogAlone())
                        .map(member -> Optional.ofNullable(member.latest()))
                        .allMatch(latest -> latest.isPresent()
                                && now.isBefore(latest.get().answeredAt().plus(cluster.freshFor())));
    }

    private static RecoveryAdvice noPlan(ClusterSnapshot cluster) {
        return Refusal.NO_PLAN.because("The profile " + cluster.profile()
                + " has no plan for this case. Copy the data that is left, and follow the system's own documentation.");
    }

    private RecoveryAdvice advise(DcsHealth dcs) {
        if (request.lostDcs() && !book.plans().containsKey(Loss.LOST_DCS)) {
            return noPlan(cluster);
        }
        boolean led = isLed();
        Runbook runbook = Runbook.of(cluster.state().plan().catalogue());
        boolean dcsUnreachable = cluster.table()
                .verdicts()
                .anyMatch(verdict -> runbook.has(verdict.condition(), Behaviour.DCS_LOST)
                        && verdict.state() != VerdictState.OK
                        && verdict.state() != VerdictState.UNKNOWN
                        && survey.survivors().stream()
                                .anyMatch(member -> member.name().equals(verdict.subject())));
        Plan plan = book.plans().get(loss(led));
        String name = Stores.dcsOf(cluster.state().plan());
        return new Refusals(survey, request, led, dcsUnreachable, name != null && dcs.isDown(name) ? name : null)
                .first()
                .map(refusal -> refusal.reason() == Refusal.MAJORITY_SURVIVES && plan != null
                        ? refusal.withLinks(plan.links())
                        : refusal)
                .orElseGet(() -> plan(loss(led)));
    }

    private boolean isLed() {
        String lock = book.data().lock();
        List<Member> responding = survey.where(Member::responds);
        return (!book.data().minorityLeads() || responding.size() >= survey.majority())
                && responding.stream()
                        .anyMatch(member -> member.signals().isTrue(Signal.LEADS)
                                || (member.signals().isTrue(Signal.HEARS_LEADER) && !member.isLearner())
                                || (lock != null && member.signals().isTrue(lock)));
    }

    private Loss loss(boolean led) {
        if (survey.survivors().isEmpty()) {
            return Loss.NO_SURVIVOR;
        } else if (request.lostDcs()) {
            return Loss.LOST_DCS;
        } else if (led) {
            return Loss.REPLACE;
        }
        return survey.majority() == 0 ? Loss.LOST_PRIMARY : Loss.LOST_MAJORITY;
    }

    private RecoveryAdvice plan(Loss loss) {
        Plan plan = book.plans().get(loss);
        if (plan == null) {
            return noPlan(cluster);
        }
        List<Member> candidates = loss == Loss.NO_SURVIVOR ? survey.where(Member::lost) : survey.survivors();
        Member newest = candidates.stream().max(byData()).orElseThrow();
        boolean needsNewest = loss != Loss.REPLACE && loss != Loss.NO_SURVIVOR && !plan.byElection();
        Optional<Member> chosen = candidates.stream()
                .filter(member -> member.name().equals(request.from()))
                .findFirst();
        if (request.from() != null && chosen.isEmpty()) {
            return Refusal.NOT_NEWEST.because(request.from() + " is no survivor. Leave out --from, or name one of "
                    + Prose.list(Survey.names(candidates)) + ".");
        }
        if (needsNewest && chosen.isPresent()) {
            Optional<Member> ahead = candidates.stream()
                    .filter(other -> Survey.areComparable(List.of(other, chosen.get()), book.data())
                            && isAhead(other, chosen.get()))
                    .max(byPosition());
            if (ahead.isPresent()) {
                return Refusal.NOT_NEWEST.because(ahead.get().name() + " has newer data than " + request.from()
                        + ", which this plan would discard. Name " + ahead.get().name() + " in --from.");
            }
        }
        boolean undecided = needsNewest
                && chosen.isEmpty()
                && candidates.size() > 1
                && !newest.signals().isTrue(Signal.LEADS)
                && !Survey.areComparable(candidates, book.data());
        Plan comparison = book.plans().get(Loss.FIND_NEWEST);
        if (undecided && comparison != null) {
            return render(Loss.FIND_NEWEST, comparison, newest);
        }
        return undecided && !plan.steps().isEmpty()
                ? Refusal.NOT_NEWEST.because("The agent cannot tell which survivor is newest. Name it with --from.")
                : render(loss, plan, chosen.orElse(newest));
    }

    /** The files of a member whose position has fallen may still reach the highest one. */
    private boolean isAhead(Member other, Member chosen) {
        return chosen.hasFallen()
                ? Objects.requireNonNullElse(other.position(), 0L) > chosen.highestPosition()
                : byPosition().compare(other, chosen) > 0;
    }

    /** A member that leads is newest, whatever its followers reported a moment later. Ties go to the last leader, and then to the first name. */
    private Comparator<Member> byData() {
        return Comparator.<Member, Boolean>comparing(member -> member.signals().isTrue(Signal.LEADS))
                .thenComparing(byPosition())
                .thenComparing(Member::votes)
                .thenComparing(member ->
                        !member.lost() && member.name().equals(survey.known().leader()))
                .thenComparing(Member::name, Comparator.reverseOrder());
    }

    private Comparator<Member> byPosition() {
        Comparator<Member> order = Comparator.comparing(member -> member.position() != null);
        for (String signal : book.data().position()) {
            order = order.thenComparingDouble(
                    member -> member.signals().has(signal) ? member.signals().get(signal) : 0);
        }
        return order;
    }

    private RecoveryAdvice render(Loss loss, Plan plan, Member source) {
        PlanRenderer renderer = new PlanRenderer(cluster.state(), book, survey, source);
        PlanFacts facts = new PlanFacts(survey, book.data());
        Preconditions preconditions = new Preconditions(cluster.state(), survey, request, plan);
        Optional<String> unproven = preconditions.unproven(loss);
        if (unproven.isPresent()) {
            // The summary rests on the same preconditions as the commands.
            List<String> known = new ArrayList<>(facts.of(loss, cluster));
            known.add(unproven.get());
            return new RecoveryAdvice(loss, UNPROVEN, known, plan.links(), Map.of(), List.of());
        }
        List<String> known = new ArrayList<>();
        facts.choice(loss, plan, source).ifPresent(known::add);
        known.addAll(facts.of(loss, cluster));
        Optional<String> untested = preconditions.untested();
        untested.ifPresent(known::add);
        List<RecoveryAdvice.Step> steps = untested.isPresent() ? List.of() : renderer.steps(plan.steps());
        Map<String, String> variables = renderer.variables(steps);
        return new RecoveryAdvice(loss, renderer.text(plan.summary(), source), known, plan.links(), variables, steps);
    }
}
