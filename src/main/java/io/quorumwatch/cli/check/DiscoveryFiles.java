package io.quorumwatch.cli.check;

import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.discovery.DiscoverConfig;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.discovery.DiscoveryFailure;
import io.quorumwatch.source.discovery.DiscoveryProblem;
import io.quorumwatch.source.discovery.FileDiscovery;
import io.quorumwatch.source.discovery.Found;
import io.quorumwatch.source.discovery.MemberTerms;
import java.util.ArrayList;
import java.util.List;

/**
 * What the {@code file_sd} files of one cluster contain now.
 *
 * @param members how many members they add to the configured ones
 */
record DiscoveryFiles(String cluster, int members, List<DiscoveryProblem> problems) {

    static List<DiscoveryFiles> read(AgentConfig config) {
        List<DiscoveryFiles> all = new ArrayList<>();
        for (ClusterConfig cluster : config.clusters()) {
            DiscoverConfig discover = cluster.discover();
            if (discover != null) {
                MemberTerms terms =
                        MemberTerms.of(Profiles.load().profile(cluster).terms());
                Found found = FileDiscovery.read(cluster.members(), discover, terms, new SystemClock());
                all.add(new DiscoveryFiles(
                        cluster.name(),
                        found.members().size() - cluster.members().size(),
                        found.problems()));
            }
        }
        return all;
    }

    /** A missing file is valid: it may be written later, or exist only where the agent runs. */
    boolean isValid() {
        return problems.stream().allMatch(DiscoveryFiles::isMissingFile);
    }

    void reportTo(ConfigReport report) {
        List<String> errors = problems.stream()
                .filter(problem -> !isMissingFile(problem))
                .map(DiscoveryProblem::text)
                .toList();
        if (members > 0 || !errors.isEmpty()) {
            report.discovered(cluster, members, errors);
        }
        problems.stream()
                .filter(DiscoveryFiles::isMissingFile)
                .forEach(problem -> report.warned(new ConfigWarning(
                        cluster + ".discover.file-sd", problem.reason().word(), problem.source() + " does not exist")));
    }

    private static boolean isMissingFile(DiscoveryProblem problem) {
        return problem.reason() == DiscoveryFailure.NOT_FOUND;
    }
}
