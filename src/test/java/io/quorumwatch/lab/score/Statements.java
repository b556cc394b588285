package io.quorumwatch.lab.score;

import static io.quorumwatch.lab.score.ClientView.SAMPLING_MILLIS;

import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.lab.score.Score.Check;
import io.quorumwatch.lab.score.Score.Miss;
import io.quorumwatch.lab.score.Score.Samples;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Compares what each message states with the ground truth: its impact, facts, durations and proven causes. A statement is false if the
 * truth contradicts it for the whole probe interval before it was made.
 */
public final class Statements {

    /** The interval of the agent's probes. It may take this long to notice a change, and its durations may be off by as much. */
    static final long TOLERANCE_MILLIS = 10_000;

    /** How long before an incident opens its outage may have begun. */
    private static final long LEAD_TIME_MILLIS = 120_000;

    /**
     * The result for one trial.
     *
     * @param statements how many were compared, and how many of them were false
     * @param proven whether a message named a right cause as proven
     * @param guesses the distinct guesses that led a message, and how many of them were wrong
     */
    public record Result(Samples statements, boolean proven, Samples guesses, List<Miss> misses) {}

    private final Truth truth;
    private final Ground ground;
    private final Predicate<RankedCause> isRight;
    private final Set<Miss> misses = new LinkedHashSet<>();
    private final Map<String, Boolean> guesses = new LinkedHashMap<>();
    private int compared;
    private int wrong;
    private boolean proven;

    private Statements(Truth truth, Predicate<RankedCause> isRight) {
        this.truth = truth;
        this.isRight = isRight;
        ground = new Ground(truth);
    }

    /** {@code isRight} says whether a cause is that of an injected fault. */
    static Result check(Truth truth, List<Incident> messages, Predicate<RankedCause> isRight) {
        Statements statements = new Statements(truth, isRight);
        for (int i = 0; i < messages.size() && messages.get(i).at().toEpochMilli() <= truth.endedAt(); i++) {
            Incident message = messages.get(i);
            boolean replaced = i + 1 < messages.size()
                    && messages.get(i + 1).at().isBefore(message.at().plusSeconds(1));
            statements.check(message, replaced);
        }
        return new Result(
                new Samples(statements.compared, statements.wrong),
                statements.proven,
                new Samples(statements.guesses.size(), (int) statements.guesses.values().stream()
                        .filter(right -> !right)
                        .count()),
                new ArrayList<>(statements.misses));
    }

    /** A failover counts as downtime once the round of scrapes has shown the new leader, so durations that are replaced at once are skipped. */
    private void check(Incident message, boolean replaced) {
        long at = message.at().toEpochMilli();
        Impact impact = message.impact();
        if (impact != null) {
            checkImpact(impact, at);
        }
        message.facts().forEach(fact -> checkFact(fact, at));
        Durations durations = message.durations();
        if (durations != null && !replaced && (impact == null || impact.service() == Impact.Service.SERVING)) {
            checkDurations(durations, message.openedAt().toEpochMilli(), at);
        }
        checkCauses(message, at);
    }

    private void checkImpact(Impact impact, long at) {
        long from = at - TOLERANCE_MILLIS;
        long until = at + SAMPLING_MILLIS;
        boolean contradicted = switch (impact.service()) {
            case SERVING -> ground.clients().fails(from, until);
            case NOT_SERVING -> ground.clients().serves(from, until);
            case DATA_AT_RISK, UNKNOWN -> false;
        };
        compare(contradicted, impact.service().word(), at);
        Impact.Voters voters = impact.voters();
        if (voters != null) {
            Set<String> members = truth.writes().keySet();
            long stopped = members.stream()
                    .filter(member -> ground.isStopped(member, from, until))
                    .count();
            long untouched = members.stream()
                    .filter(member -> !ground.isTouched(member, until) && ground.keepsProcess(member, from, until))
                    .count();
            compare(
                    voters.up() > members.size() - stopped || voters.up() < Math.min(untouched, voters.total()),
                    voters.up() + " voters up",
                    at);
        }
    }

    private void checkFact(IncidentFact fact, long madeAt) {
        long at = fact.kind().isChange() && fact.since() != null ? fact.since().toEpochMilli() : madeAt;
        long from = at - TOLERANCE_MILLIS;
        long until = at + SAMPLING_MILLIS;
        Predicate<String> contradicts = switch (fact.kind()) {
            case REFUSING, SCRAPE_FAILING, ERROR, FATAL_ERROR, CERTIFICATE_REJECTED ->
                member -> ground.isUnharmed(member, from, until);
            // A scrape times out much sooner than a write, so writes refute only a lasting silence.
            case SILENT -> member -> fact.since().toEpochMilli() <= from && ground.isUnharmed(member, from, until);
            case LOST_BY_PEERS ->
                member -> ground.isUnharmed(member, from, until)
                        || (ServicePromises.blindsAgent(truth) && ground.serves(member, from, until));
            case RUNNING -> member -> ground.isStopped(member, from, until);
            case LINK_DOWN ->
                member -> fact.peers().stream()
                        .anyMatch(
                                peer -> ground.isUnharmed(member, from, until) && ground.isUnharmed(peer, from, until));
            case LEADING -> member -> ground.neverLeads(member, from, until);
            case COMMITTING ->
                member -> ground.neverLeads(member, from, until)
                        || ground.isIsolated(member, from, until)
                        || ground.clients().fails(from, until);
            case WAS_UNREACHABLE, FENCED ->
                member -> !ServicePromises.blindsAgent(truth)
                        && ground.isUnharmed(member, truth.injectedAt() - SAMPLING_MILLIS, until);
            case RESTARTED -> member -> ground.keepsProcess(member, truth.injectedAt() - SAMPLING_MILLIS, until);
            case LEADER_CHANGED ->
                member -> ground.neverLeads(member, truth.injectedAt() - TOLERANCE_MILLIS, until)
                        || ground.neverLeads(fact.peers().get(0), from, at + TOLERANCE_MILLIS);
            // The lab has no Kubernetes.
            case NODE_NOT_READY, NODE_DELETED, POD_NOT_RUNNING -> member -> true;
            case NO_LEADER,
                    NO_MARGIN,
                    AGENT_OVERLOADED,
                    OUTAGE,
                    DATA_LOST,
                    SPLIT,
                    ADDRESS_CHANGED,
                    ENDED,
                    OTHER,
                    THRESHOLD,
                    NOT_EVALUATED,
                    FOUND_DOWN,
                    UNCONFIRMED,
                    KEPT_COMMITTING,
                    STORE_UNREACHABLE,
                    STORE_SERVING,
                    DEPENDENTS_CUT_OFF,
                    PREVIOUS_RESOLUTION -> member -> false;
        };
        boolean contradicted = switch (fact.kind()) {
            case NO_LEADER -> ground.clients().serves(from, until);
            case NO_MARGIN -> truth.writes().keySet().stream().allMatch(each -> ground.isUnharmed(each, from, until));
            default -> fact.members().stream().anyMatch(contradicts);
        };
        compare(
                contradicted,
                fact.kind().word() + " " + fact.members() + (fact.peers().isEmpty() ? "" : " " + fact.peers()),
                at);
    }

    /** Unseen time may have been downtime or not. */
    private void checkDurations(Durations durations, long openedAt, long at) {
        long most = ground.downMillis(openedAt - LEAD_TIME_MILLIS, at);
        long least = ground.downMillis(firstOutageOf(openedAt), at);
        compare(
                durations.downMs() > most + TOLERANCE_MILLIS
                        || durations.downMs() + durations.unseenMs() < least - TOLERANCE_MILLIS,
                "down for %d s and unseen for %d s, while writes failed for %d s"
                        .formatted(durations.downMs() / 1000, durations.unseenMs() / 1000, least / 1000),
                at);
    }

    /** The start of the outage that an incident opened in, or soon after. Earlier ones may belong to another incident. */
    private long firstOutageOf(long openedAt) {
        return ground.clients().outages().stream()
                .filter(outage -> outage.until() >= openedAt - TOLERANCE_MILLIS)
                .mapToLong(ClientView.Outage::from)
                .min()
                .orElse(openedAt);
    }

    private void checkCauses(Incident message, long at) {
        for (RankedCause cause : message.causes()) {
            boolean stated = cause.proven()
                    && !cause.alternative()
                    && (cause.equals(message.firstCause()) || !(message.resolved() || cause.recovered()));
            if (stated && isRight.test(cause)) {
                proven = true;
            } else if (stated && !isSideEffect(cause, at)) {
                misses.add(new Miss(Check.WRONG_PROOF, name(cause) + " was called proven"));
            }
        }
        RankedCause first = message.firstCause();
        if (first.guessed() && !first.recovered() && !message.resolved()) {
            guesses.put(name(first), isRight.test(first));
        }
    }

    /** The lab stops members to repair or restart them, and a repair can leave a fault of its own. */
    private boolean isSideEffect(RankedCause cause, long at) {
        // The lab elects Netsy's Primary before the other nodes have registered.
        if ((isRepaired(cause.subjects(), at) && !cause.recovered())
                || cause.cause().equals("primary-node-count-stale")) {
            return true;
        }
        return cause.cause().equals("member-stopped")
                && cause.subjects().stream().noneMatch(member -> ground.keepsProcess(member, truth.injectedAt(), at));
    }

    /** Between a pair's two repairs, only a cause about the repaired fault's members can be a side effect. */
    private boolean isRepaired(List<String> subjects, long at) {
        return at > truth.repairedAt()
                || truth.faults().stream()
                        .anyMatch(fault -> at > truth.repairOf(fault)
                                && !subjects.isEmpty()
                                && fault.members().containsAll(subjects));
    }

    private static String name(RankedCause cause) {
        return cause.cause() + " of " + cause.subjects();
    }

    private void compare(boolean contradicted, String statement, long at) {
        compared++;
        if (contradicted) {
            wrong++;
            misses.add(new Miss(Check.FALSE_STATEMENT, "false at " + truth.relative(at) + ": " + statement));
        }
    }
}
