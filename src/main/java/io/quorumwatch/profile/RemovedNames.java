package io.quorumwatch.profile;

import io.quorumwatch.catalogue.ProfileNode;
import java.util.Map;
import java.util.Set;

/** What a profile could name in an earlier release. A recording has a copy of its profile, and must still open. */
final class RemovedNames {

    /** By the start of the key that had them. */
    private static final Map<String, Set<String>> NAMES = Map.of(
            "restart-advice.repair", Set.of("misconfigured"),
            "recovery.", Set.of("restore-learner", "restore-learner-files"));

    private RemovedNames() {}

    static boolean explain(ProfileNode.Invalid error) {
        return NAMES.entrySet().stream()
                .anyMatch(removed -> error.problem().key().startsWith(removed.getKey())
                        && error.names().stream().anyMatch(removed.getValue()::contains));
    }
}
