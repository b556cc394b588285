package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.state.ClusterState;
import java.util.regex.Pattern;

/** The summary of an incident repeats no sentence, has no capital in mid-sentence, and takes service and members from the same instant. */
public final class SentencePromise {

    private static final Pattern CAPITAL =
            Pattern.compile("^\\S+ (is|may) [^:.]*(, but|:) (?!Patroni|Primary|Vault|Kubernetes)[A-Z][a-z]+ ");

    private SentencePromise() {}

    public static void check(Incident incident, ClusterState state) {
        GuessPromise.check(incident, state);
        assertThat(incident.summary()).doesNotContainPattern(CAPITAL).doesNotContainPattern("(\\S+ restarted)\\. \\1");
        // A member that has restarted as a new cluster serves alone.
        boolean reset =
                incident.situations().stream().anyMatch(each -> each.cause().equals("cluster-reset"));
        if (!reset
                && incident.impact() != null
                && incident.impact().service() == Impact.Service.SERVING
                && state.plan().needsQuorum()
                && state.topology() == Topology.MESH) {
            int votes = state.membership().votes();
            assertThat(incident.situations().stream()
                            .filter(each -> each.proven() && each.cause().equals("member-stopped"))
                            .flatMap(each -> each.subjects().stream())
                            .filter(state.membership().voters()::contains))
                    .as(incident.summary())
                    .hasSizeLessThanOrEqualTo(votes / 2);
        }
    }
}
