package io.quorumwatch.cli.check;

import io.quorumwatch.blindspot.CheckBlindSpots;
import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.config.ClusterConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reports the client checks of {@code check --live} that did not pass or did not run. The results are by member. */
record CheckWarnings(ClusterConfig cluster, Catalogue catalogue, Map<String, List<ClientCheck>> results) {

    /** A write check that does not run fails, because the user has asked for it. */
    boolean passed() {
        return all().allMatch(ClientCheck::passed) && !notRun().contains(ClientCheck.Kind.WRITE);
    }

    List<ConfigWarning> warnings() {
        List<ConfigWarning> warnings = new ArrayList<>();
        results.forEach((member, checks) -> checks.stream()
                .filter(check -> !check.passed())
                .forEach(check -> warnings.add(failure(member, check))));
        for (ClientCheck.Kind kind : notRun()) {
            warnings.add(new ConfigWarning(
                    cluster.name(),
                    "check_not_run",
                    "the " + kind.word() + " check did not run on any member. "
                            + CheckBlindSpots.requirements(catalogue, kind)));
        }
        return warnings;
    }

    private ConfigWarning failure(String member, ClientCheck check) {
        return new ConfigWarning(
                cluster.name() + "." + member,
                "check_" + check.outcome().word(),
                "the " + check.kind().word() + " check " + (check.failed() ? "failed: " : "is denied: ")
                        + check.error());
    }

    /** If no scrape succeeded, that is the problem to report. */
    private List<ClientCheck.Kind> notRun() {
        return results.isEmpty()
                ? List.of()
                : CheckBlindSpots.expected(catalogue, cluster).stream()
                        .filter(kind -> all().noneMatch(check -> check.kind() == kind))
                        .toList();
    }

    private Stream<ClientCheck> all() {
        return results.values().stream().flatMap(List::stream);
    }
}
