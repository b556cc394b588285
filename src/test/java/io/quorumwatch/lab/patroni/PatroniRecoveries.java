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
                new RecoveryDrill("equal-replicas", 3, scene -> failOverWithoutCopies(scene, 0)),
                new RecoveryDrill("large-database", 3, scene -> failOverWithoutCopies(scene, 400)),
                new RecoveryDrill("delayed-replica", 3, PatroniRecoveries::promoteDelayedReplica),
                new RecoveryDrill("lost-dcs", 3, PatroniRecoveries::loseDcs));
    }

    /** Both replicas are too far behind for an automatic failover, and the first is behind the second, which restarts. */
    private static void losePrimary(Scene scene) {
        List<Host> primary = scene.members().subList(0, 1);
        scene.expectRefusal("not-lost", scene.option("lost", primary));
        try (Undo unused = scene.lag(scene.members().get(1))) {
            loseLaggedPrimary(scene);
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

    private static void failOverWithoutCopies(Scene scene, int megabytes) {
        ((PatroniNodes) scene.cluster()).fill(megabytes);
        loseLaggedPrimary(scene);
        scene.follow("lost-primary", scene.option("lost", scene.members().subList(0, 1)));
        scene.expectCopies(false);
    }

    /** Only the delayed replica has the last writes. After its restart, it reports less than the other one. */
    private static void promoteDelayedReplica(Scene scene) {
        Host delayed = scene.members().get(2);
        ((PatroniNodes) scene.cluster()).delay(delayed);
        scene.requireWrites();
        try (Undo unused = scene.lag(scene.members().get(1))) {
            loseLaggedPrimary(scene);
        }
        delayed.terminate();
        scene.cluster().start(delayed);
        String lost = scene.option("lost", scene.members().subList(0, 1));
        try (Undo unused = scene.useNewAgent()) {
            scene.expectStop("lost-primary", lost, "check-not-ahead", "rmgr:");
        }
        scene.expectStop("lost-primary", lost, "check-wal", "could not confirm");
        scene.follow("lost-primary", lost + scene.option("from", List.of(delayed)));
        scene.expectCopies(true);
    }

    private static void loseLaggedPrimary(Scene scene) {
        scene.requireWrites();
        ((PatroniNodes) scene.cluster())
                .loseLaggedPrimary(scene.members())
                .forEach(defect -> defect.repair().close());
        scene.erase(scene.members().subList(0, 1));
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
