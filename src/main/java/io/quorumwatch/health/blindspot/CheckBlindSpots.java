package io.quorumwatch.health.blindspot;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.ProfileNode;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the client checks that are denied, turned off or not available. */
public final class CheckBlindSpots {

    private CheckBlindSpots() {}

    /** What goes unnoticed without {@code write-check}; null if the profile names nothing. */
    public static @Nullable String withoutWrites(Catalogue catalogue) {
        ProfileNode write = write(catalogue);
        return write == null ? null : write.get("blind-spot").optionalText();
    }

    private static @Nullable ProfileNode write(Catalogue catalogue) {
        return catalogue.runbook().stream()
                .map(file -> file.get("checks").get("write"))
                .filter(ProfileNode::isMap)
                .reduce((base, later) -> later)
                .orElse(null);
    }

    public static List<BlindSpot> of(ClusterState state) {
        List<BlindSpot> spots = new ArrayList<>();
        String cluster = state.plan().watched();
        List<String> conditions = BlindSpots.keys(Condition.NO_SERVING_MEMBER);
        boolean writes = state.plan().cluster().options().writeCheck() != null;
        String hidden = withoutWrites(state.plan().catalogue());
        if (!writes && hidden != null) {
            spots.add(new BlindSpot(
                    cluster,
                    null,
                    conditions,
                    "writes are not checked: " + hidden.strip(),
                    "Set `write-check: true` on the cluster."));
        } else if (writes && write(state.plan().catalogue()) == null) {
            spots.add(new BlindSpot(
                    cluster,
                    null,
                    conditions,
                    "the profile has no write check",
                    "Remove `write-check`, or declare the check in a custom profile."));
        }
        for (ObservedMember member : state.members()) {
            for (ClientCheck check : member.checks()) {
                if (check.outcome() == ClientCheck.Outcome.DENIED) {
                    spots.add(
                            new BlindSpot(
                                    cluster,
                                    member.name(),
                                    conditions,
                                    "the " + check.kind().word() + " check is denied: " + check.error(),
                                    "Give the agent the credentials, permissions and port that the profile's manual page lists."));
                }
            }
        }
        return spots;
    }
}
