package io.quorumwatch.restart;

import io.quorumwatch.bus.FirstStep;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.catalogue.SignalNames;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.health.MemberState;
import io.quorumwatch.restart.RestartAdvice.Reason;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.OutdatedNodes;
import io.quorumwatch.state.ReportedPeers;
import io.quorumwatch.state.member.Serving;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains a reason in terms of what was observed. Names are inserted after the placeholders, so they are never expanded. */
final class RestartText {

    private final ClusterState state;
    private final ObservedMember target;
    private final RestartQuorum quorum;
    private final Instant now;

    RestartText(ClusterState state, ObservedMember target, RestartQuorum quorum, Instant now) {
        this.state = state;
        this.target = target;
        this.quorum = quorum;
        this.now = now;
    }

    String explain(Reason reason, List<String> blocking) {
        String names = String.join(", ", blocking);
        String needs = (state.topology() == Topology.EXTERNAL ? "; service needs " : "; quorum needs ")
                + quorum.majority() + ".";
        boolean pauses = state.plan().serviceNeeds().everyMember();
        return switch (reason) {
            case NOT_LOOKED_YET -> "Not scraped yet: " + names + ".";
            case STALE -> each(blocking, this::staleness);
            case NOT_CAUGHT_UP -> each(blocking, this::notCaughtUp);
            case CONDITION_TRUE ->
                "Conditions are firing or about to fire: " + names + "." + failingPeers() + briefFailure();
            case UNKNOWN -> "Conditions cannot be evaluated: " + names + ".";
            case NO_VOTE -> target.name() + " does not vote.";
            case NO_SINGLE_LEADER ->
                render("The {term:cluster} does not have exactly one {term:leader}.") + lacking(Signal.LEADS);
            case MAJORITY_AT_RISK ->
                "Without " + target.name() + ", " + shortfall() + needs + lacking(Signal.BONDS) + unwatched()
                        + disputedVotes();
            case ALREADY_DOWN -> target.name() + " is not running, so starting it cannot reduce availability.";
            case ALREADY_FAILING ->
                failure() + ", and " + quorum.remaining() + " of " + quorum.votes()
                        + (pauses ? " voters stay up without it" : " voters serve without it") + needs;
            case TOLERATED ->
                quorum.remaining() + " of " + quorum.votes() + (pauses ? " voters stay up" : " voters keep serving")
                        + needs;
            case LAST_SERVING ->
                render("No other {term:member} is known to serve, so service would stop without ") + target.name()
                        + ".";
            case AMBIGUOUS_ADDRESS ->
                "The address of " + names
                        + " is a load balancer or is shared by two configured members. Give each member its own address.";
            case MEMBERSHIP_UNKNOWN ->
                "Cannot confirm which members vote: " + names + " may be learners."
                        + " If the agent cannot read the member list, set the committee-size parameter to the number of voters.";
            case NOT_SERVING -> notServing(blocking);
            case UNSTABLE ->
                "Dropped out recently, and may do so again: " + names + ". Restarts are refused until "
                        + stableAt(blocking) + ".";
            case CERTIFICATE_EXPIRED ->
                "The TLS certificate of " + names + " has expired, so " + effectOfExpiry() + ".";
            case REPAIRS_MEMBER ->
                target.name()
                        + (target.up()
                                ? " is not healthy and needs a restart to recover."
                                : " does not respond. If it hangs, a restart can recover it.");
            case MAY_BE_RUNNING ->
                target.name() + " refuses the agent's connections, but may be running: "
                        + render(Objects.requireNonNull(quorum.stopEvidence().doubtThatTargetIsDown()))
                        + ". Check its process and its monitoring port. If it is stopped, starting it is safe.";
            case RESTART_UNDER_WAY ->
                "Members restart one at a time, and " + blocking.get(0) + " has just stopped or is starting.";
            case PROFILE_CONSTRAINT,
                    DATA_AT_RISK,
                    RESERVED,
                    NO_SUCCESSOR,
                    NEEDED_TO_COMMIT,
                    SETTING_UNKNOWN,
                    RECOMMENDED -> throw new IllegalArgumentException(reason + " brings its own text");
        };
    }

    String recommended(List<String> causes, boolean leavesMajority) {
        return "The next step for " + String.join(" and ", causes) + " restarts " + target.name()
                + (leavesMajority ? ", and a majority stays without it." : ".")
                + " Follow that step: `quorumwatch explain " + state.plan().watched() + "`.";
    }

    String onlyVoter() {
        return target.name() + render(state.members().size() == 1 ? " is the only {term:member}" : " is the only voter")
                + ", so service stops while it restarts. Plan for that interruption first, and restart it without approval.";
    }

    String ownView(String seen) {
        return "The agent sees only " + seen
                + ", so it approves no restart. First check that the other voters are a working majority.";
    }

    String onlyWriter() {
        return target.name() + render(" is the only voter, so the {term:cluster} pauses while it restarts.")
                + " Plan for that interruption first, and restart it without approval.";
    }

    String hangOnStorage() {
        return target.name() + " may only be waiting for its storage backend, so repair that first."
                + " Restart it without approval only if it still hangs once the backend works.";
    }

    String unprovenHang() {
        return "The agent cannot tell whether " + target.name()
                + " hangs or is only out of its reach. If you find it hung, keep its data and restart it without approval.";
    }

    String hidden() {
        return target.name() + " refuses the agent's connections, but its peers reach it. "
                + explain(Reason.TOLERATED, List.of());
    }

    String fenced(Situation fence) {
        String procedure = fence.next();
        FirstStep step = fence.firstStep();
        if (step != null && step.actions().stream().anyMatch(action -> "choose-side".equals(action.command()))) {
            return procedure
                    + render(" That start needs no approval. This ends when one side has a {term:leader} again.");
        }
        return target.name()
                + (target.signals().isFalse(Signal.LEADS) ? " followed" : " acted as")
                + render(
                        " a second {term:leader}. Do not start it as it is. This ends when it follows the {term:leader},")
                + " or is no longer watched. The steps to rejoin it need no approval. " + procedure;
    }

    String dropped() {
        return render("The member list dropped a majority of its voters, and no longer has " + target.name()
                + ". On their old data, they could elect a"
                + " {term:leader} that lacks the newer writes. Keep that data. A start with empty data needs no approval, if the {term:members} join"
                + " one at a time. To go back to the old data instead, first stop the listed {term:members}."
                + " This ends when it is listed again.");
    }

    String outdated(OutdatedNodes nodes) {
        String leader = render("{term:leader}");
        List<String> better = Stream.concat(
                        Stream.of("the last " + leader).filter(unused -> nodes.lostUnseenPrimary()),
                        nodes.current().stream())
                .toList();
        String end = nodes.missedTimeline(target.name())
                ? "there is a " + leader + " again"
                : "a node runs that is further ahead and may be promoted";
        return target.name() + " lacks later writes, and could be promoted without them. "
                + (better.isEmpty() ? "" : "Start " + Prose.list(better) + " first. ")
                + "This ends when " + end + ". If the nodes with those writes are gone for good, start "
                + target.name() + " without approval, which loses them.";
    }

    String onlyScanned(List<String> behind) {
        return "Message scanning is behind on " + Prose.list(behind) + ", so messages could go unverified without "
                + target.name() + ". This ends when another node of its chain has caught up.";
    }

    String oldHeads(List<String> behind) {
        return "The head of " + Prose.list(behind) + " is much older than that of " + target.name()
                + ", so clients would get old data without it. This ends when another node of its chain has caught up.";
    }

    String uncheckedBlocks(List<String> lacking) {
        return "Some blocks could be checked through " + target.name() + ", but not through " + Prose.list(lacking)
                + ". This ends when another node of its chain serves those blocks. If they are pruned for good, restart without approval.";
    }

    String indispensable() {
        return target.name()
                + " has so much of the voting weight that the others are no quorum, so service stops while it restarts."
                + " Plan for that interruption first, and restart it without approval.";
    }

    String weightAtRisk() {
        return "By their weights and groups, the voters that serve are no quorum without " + target.name()
                + ". This ends when enough others serve: restore one, or plan for an interruption and restart it without approval.";
    }

    String sharedId() {
        return target.name()
                + " leads under a member id that another process also has, and a restart does not join them."
                + " This ends when each has its own id; see `quorumwatch explain "
                + state.plan().watched() + "`.";
    }

    String spreads(String changed) {
        return target.name() + " is in the majority that served until " + changed
                + " restarted, and the agent cannot tell whether that change is intended. If it is, continue without approval. If not, undo it on "
                + changed + ".";
    }

    /** Where a store holds the leader lock, members join through that, and use each other's certificates only to choose a leader. */
    private String effectOfExpiry() {
        return state.members().stream().anyMatch(member -> member.signals().has(SignalNames.LOCKED))
                ? render("the {term:members} cannot compare their positions in a failover")
                : "a restarted member may be unable to rejoin";
    }

    /** A member that is cut off may still answer reads. */
    private String failure() {
        Serving serving = state.serving(target.name(), now);
        if (MemberFitness.failedToStart(target)) {
            return target.name() + " serves no clients (failed to start)";
        }
        return target.name()
                + (serving.reason() == Serving.Reason.CUT_OFF
                        ? render(" is cut off from the {term:leader}")
                        : " serves no clients (" + serving.label() + ")");
    }

    private String notCaughtUp(ObservedMember member) {
        if (MemberFitness.failedToStart(member)) {
            return member.name() + " has failed to start. Read its log, and fix the cause.";
        }
        return member.name()
                + (quorum.fitness().role(member) == MemberState.BOOTING
                        ? " does not serve yet."
                        : render(" is behind the {term:leader}."));
    }

    private String briefFailure() {
        Instant confirmed = quorum.fitness().targetFailureConfirmedAt();
        return now.isBefore(confirmed) && !confirmed.equals(Instant.MAX)
                ? " " + target.name() + " has only just failed; if that lasts, ask again after "
                        + confirmed.truncatedTo(ChronoUnit.SECONDS) + "."
                : "";
    }

    private String staleness(ObservedMember member) {
        MemberReading latest = Objects.requireNonNull(member.latest());
        boolean scraped = latest.seen() && now.isBefore(member.staleAt());
        return scraped && member.status().connection() != null
                ? member.name() + " responds to scrapes, but its health check did not complete in time."
                : "The scrape of " + member.name() + " did not complete in time.";
    }

    private String unwatched() {
        List<String> names = state.membership().unwatched().stream()
                .map(peer -> peer.name().isEmpty() ? peer.id() : peer.name())
                .sorted()
                .toList();
        if (ReportedPeers.unknownPeers(state) > 0) {
            return render(
                    " The {term:leader} has reported peers that are not watched, and each counts as a voter that is down.");
        }
        return names.isEmpty() ? "" : " Not watched, and so not counted: " + String.join(", ", names) + ".";
    }

    private String disputedVotes() {
        List<String> names = quorum.voters().stream()
                .filter(voter -> voter.signals().isTrue(Signal.LEARNER))
                .map(ObservedMember::name)
                .toList();
        return names.isEmpty()
                ? ""
                : " Listed as a voter, but a learner by its own report, and so not counted: " + String.join(", ", names)
                        + ".";
    }

    private String shortfall() {
        int serving = quorum.serving().size();
        if (serving < quorum.majority()) {
            return "only " + serving + " of " + quorum.votes() + " voters would serve";
        }
        return serving + " of " + quorum.votes() + " voters would serve, but only " + quorum.remaining()
                + " are known to vote and to be connected to a majority";
    }

    /** Names a signal that no responding voter has, because no amount of waiting ends such a refusal. */
    private String lacking(Signal signal) {
        List<ObservedMember> responding =
                quorum.voters().stream().filter(ObservedMember::up).toList();
        if (responding.isEmpty()
                || responding.stream()
                        .anyMatch(voter -> voter.signals().has(signal)
                                || (signal == Signal.BONDS && !voter.links().isEmpty()))) {
            return "";
        }
        if (signal == Signal.BONDS && state.plan().catalogue().topology() != Topology.MESH) {
            return render(" Connections are unknown, because a {term:follower} lacks the signal hears-leader.");
        }
        boolean undefined = signal == Signal.BONDS
                && state.plan().cluster().userProfile() != null
                && state.plan().catalogue().metrics(signal.word()).isEmpty();
        return render(" No {term:member} has the signal ") + signal.word() + "."
                + (undefined ? " Define it in the profile, or set `topology: leader` and define hears-leader." : "");
    }

    private String failingPeers() {
        List<String> failing = quorum.voters().stream()
                .map(ObservedMember::name)
                .filter(name ->
                        !name.equals(target.name()) && state.serving(name, now).fails())
                .toList();
        return failing.isEmpty() ? "" : " " + notServing(failing);
    }

    private String notServing(List<String> names) {
        boolean proven =
                names.stream().allMatch(name -> state.serving(name, now).fails());
        return members(names).stream()
                .map(member -> member.name() + " (" + symptom(member) + ")")
                .collect(Collectors.joining(", ", proven ? "Not serving clients: " : "May not serve clients: ", "."));
    }

    private String symptom(ObservedMember member) {
        Serving serving = state.serving(member.name(), now);
        String symptom = MemberFitness.symptom(member);
        if (symptom == null && quorum.fitness().stoppedReplicating(member)) {
            symptom = "it receives no entries";
        }
        return serving.fails() || symptom == null ? serving.label() : symptom;
    }

    private String stableAt(List<String> names) {
        return names.stream().anyMatch(name -> state.stability(name).interrupted())
                ? "it has recovered and stayed stable"
                : members(names).stream()
                        .map(quorum.fitness()::blocksRoutineRestartUntil)
                        .max(Comparator.naturalOrder())
                        .orElseThrow()
                        .truncatedTo(ChronoUnit.SECONDS)
                        .toString();
    }

    private String each(List<String> names, Function<ObservedMember, String> sentence) {
        return members(names).stream().map(sentence).collect(Collectors.joining(" "));
    }

    private List<ObservedMember> members(List<String> names) {
        return names.stream()
                .map(name -> Objects.requireNonNull(state.member(name)))
                .toList();
    }

    private String render(String template) {
        return state.plan().text().render(template, null);
    }
}
