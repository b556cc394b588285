package io.quorumwatch.lab.patroni;

import io.quorumwatch.lab.recovery.RecoveryDrill;
import io.quorumwatch.lab.recovery.Scene;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Undo;
import java.util.List;

/** Patroni's recovery drills. */
final class PatroniRecoveries {

    private PatroniRecoveries() {}

    static List<RecoveryDrill> all() {
        return List.of(
                new RecoveryDrill("lost-primary", 3, PatroniRecoveries::losePrimary),
                new RecoveryDrill("lost-dcs", 3, PatroniRecoveries::loseDcs));
    }

    /** Both replicas are too far behind for an automatic failover, and the first is behind the second, which restarts. */
    private static void losePrimary(Scene scene) {
        List<Host> primary = scene.members().subList(0, 1);
        scene.expectRefusal("not-lost", scene.option("lost", primary));
        try (Undo unused = scene.lag(scene.members().get(1))) {
            scene.requireWrites();
            ((PatroniNodes) scene.cluster())
                    .loseLaggedPrimary(scene.members())
                    .forEach(defect -> defect.repair().close());
            scene.erase(primary);
        }
        List<Host> newer = scene.members().subList(2, 3);
        String fromOlder = scene.option("lost", primary)
                + scene.option("from", scene.members().subList(1, 2));
        newer.forEach(Host::terminate);
        Runnable check =
                scene.expectStop("lost-primary", fromOlder + scene.option("intact", newer), "compare", "is ahead of");
        scene.expectRefusal("not-newest", fromOlder);
        check.run();
        scene.follow("lost-primary", scene.option("lost", primary));
    }

    /** One replica lacks the last writes, so it must not win the new DCS. */
    private static void loseDcs(Scene scene) {
        scene.expectRefusal("dcs-works", " --lost-dcs");
        Host store = ((PatroniNodes) scene.cluster()).store();
        try (Undo unused = scene.lag(scene.members().get(1))) {
            store.kill();
            store.wipeDisk();
            scene.expectRefusal("dcs-down", "");
        }
        scene.follow("lost-dcs", " --lost-dcs");
        RecoveryDrill.replaceOne(scene);
    }
}
