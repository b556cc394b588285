package io.quorumwatch.restart;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.RestartPolicy;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.history.LeaderContact;
import io.quorumwatch.state.member.Serving;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What the restart of a running member can still lose while it has no leader. */
record RestartCost(ClusterState state, ObservedMember target, RestartQuorum quorum, Instant now) {

    /** Above 0 on a member whose reads return after a restart only once it has heard a leader. */
    private static final String STALE_READS = "stale-reads";

    /** Whether the member answers reads that need no leader. */
    boolean answersReads() {
        return reads().isPresent();
    }

    /** Whether it is the only one of several replicas that responds. The others' disks may be gone, unless one keeps starting. */
    boolean holdsLastCopy() {
        List<ObservedMember> present = quorum.replicas().stream()
                .filter(member -> member.up() || quorum.fitness().startsWithin(member, Duration.ofMinutes(1)) > 1)
                .toList();
        return quorum.votes() > 1 && target.up() && present.equals(List.of(target));
    }

    /** For a person who knows of a reason to restart the member that the agent cannot see. */
    String describe() {
        List<String> sentences = new ArrayList<>(List.of("Nothing shows that " + target.name() + " needs a restart."));
        sentences.addAll(losses());
        sentences.add("If you are undoing a change, keep its data and restart it without approval.");
        return String.join(" ", sentences);
    }

    /** For an outage that has not ended by itself, and that this restart may end. */
    String describeUnprovenRemedy() {
        List<String> losses = losses();
        return "The agent cannot tell whether a restart of " + target.name() + " helps. "
                + (losses.isEmpty() ? "Service may not return until it has started again." : String.join(" ", losses))
                + " If you know the cause, keep its data and restart it without approval.";
    }

    private List<String> losses() {
        List<String> sentences = new ArrayList<>();
        if (state.leaders(now).isEmpty()) {
            reads().ifPresent(reads -> sentences.add(state.plan().text().render(reads.message(), target.name())));
        }
        if (holdsLastCopy()) {
            sentences.add(lastCopy());
        }
        return sentences;
    }

    /** Empty unless the member is cut off from a leader, and has clients that a restart would fail for as long as that lasts. */
    Optional<String> ofCutOffReader() {
        boolean cutOff = state.serving(target.name(), now).reason() == Serving.Reason.CUT_OFF
                || target.signals().isFalse(Signal.HEARS_LEADER)
                // A server that has left on purpose hears no leader either.
                || (quorum.mayVote(target) && LeaderContact.reportsSilence(target.signals()));
        return reads().filter(reads -> cutOff
                        && target.signals().get(STALE_READS) > 0
                        && !state.leaders(now).isEmpty())
                .map(reads -> state.plan()
                        .text()
                        .render(
                                "{member} is cut off from the {term:leader}. " + reads.message()
                                        + " This ends when it has rejoined. If that takes a restart, first move its clients, and restart it without approval.",
                                target.name()));
    }

    String lastCopy() {
        return "Only " + target.name() + " responds, so its data may be the last copy: back it up first.";
    }

    private Optional<RestartPolicy.Reads> reads() {
        return Optional.ofNullable(RestartPolicy.of(state.plan().catalogue()).readsWithoutLeader())
                .filter(reads -> target.up() && target.signals().get(reads.signal()) > 0);
    }
}
