package io.quorumwatch.cli.check;

import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.RestartPolicy;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.profile.Profiles;
import java.util.List;

/** Says how to name the DCS of a cluster whose restart advice depends on one. */
final class DcsWarning {

    static final String REMEDY = "watch the DCS as a cluster of its own, and add parameters: {dcs: NAME}";

    private DcsWarning() {}

    static List<ConfigWarning> of(ClusterConfig cluster) {
        if (cluster.parameters().values().containsKey("dcs")
                || !appliesTo(Profiles.load().profile(cluster).catalogue())) {
            return List.of();
        }
        return List.of(new ConfigWarning(
                cluster.name() + ".parameters.dcs",
                "dcs_not_named",
                "restart advice can miss a DCS that rejects writes; unless that is Kubernetes, " + REMEDY));
    }

    static boolean appliesTo(Catalogue catalogue) {
        return !RestartPolicy.of(catalogue).needsDcs().isEmpty();
    }
}
