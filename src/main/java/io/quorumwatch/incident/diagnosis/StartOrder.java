package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Prose;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.state.OutdatedNodes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The step that restores a primary without losing writes, where starting any absent node could lose some. */
public final class StartOrder {

    private static final String OUTDATED = "member-stopped.outdated";
    private static final String SUCCEEDED = "member-stopped.succeeded";
    private static final String UNRANKED = "member-stopped.unranked";

    private StartOrder() {}

    /** Returns that step in place of this one; empty if no node is outdated and the agent has seen the last primary. */
    public static Optional<Step> replace(Step step, CaseFile file, Instant now) {
        OutdatedNodes nodes = new OutdatedNodes(file.state(), now);
        List<String> outdated = nodes.names();
        boolean unseen = nodes.lostUnseenPrimary();
        if (outdated.isEmpty() && !unseen) {
            return step.remedy().equals(Cause.MEMBER_STOPPED) && nodes.lacksOrder()
                    ? Optional.of(QuorumFacts.needing(
                            new Step(UNRANKED, step.member(), step.details()),
                            "current",
                            nodes.current().size(),
                            nodes.current(),
                            file))
                    : Optional.empty();
        }

        Step next = new Step(outdated.isEmpty() ? SUCCEEDED : OUTDATED, step.member(), step.details())
                .with("unseen_primary", unseen);
        if (!outdated.isEmpty()) {
            next = next.with("outdated", Prose.list(outdated));
        }
        List<String> current = nodes.current().stream()
                .filter(name -> !QuorumFacts.isFenced(name, file))
                .toList();
        return Optional.of(
                current.isEmpty()
                        ? next
                        : QuorumFacts.needing(next, "current", current.size(), current, file)
                                .with("start_order", order(current, nodes.lastPrimary())));
    }

    /** Only the last primary is sure to have every write. */
    private static String order(List<String> current, @Nullable String primary) {
        if (current.size() == 1) {
            return current.get(0);
        }
        List<String> others =
                current.stream().filter(name -> !name.equals(primary)).toList();
        return others.size() == current.size()
                ? Prose.list(current) + " together"
                : primary + ", and then " + Prose.list(others);
    }
}
