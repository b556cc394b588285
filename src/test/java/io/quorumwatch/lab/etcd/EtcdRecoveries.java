package io.quorumwatch.lab.etcd;

import io.quorumwatch.lab.recovery.RecoveryDrill;
import io.quorumwatch.lab.recovery.Scene;
import io.quorumwatch.lab.testbed.Host;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** etcd's recovery drills. */
final class EtcdRecoveries {

    private EtcdRecoveries() {}

    static List<RecoveryDrill> all() {
        return List.of(
                RecoveryDrill.emptyReplacements("empty-replacements", scene -> {}),
                RecoveryDrill.EMPTY_MAJORITY,
                RecoveryDrill.TWO_OF_FIVE,
                new RecoveryDrill("restarted-survivors", 5, EtcdRecoveries::restartSurvivors),
                new RecoveryDrill("no-survivor", 3, EtcdRecoveries::loseAll));
    }

    /** Restarted without a quorum, they serve neither clients nor metrics. */
    private static void restartSurvivors(Scene scene) {
        List<Host> lost = RecoveryDrill.loseThreeOfFive(scene);
        List<Host> survivors = scene.cluster().testbed().others(lost);
        survivors.forEach(Host::kill);
        survivors.forEach(scene.cluster()::start);
        scene.expectRefusal("undeclared", scene.option("lost", lost));
        scene.expectRefusal("may-hold-data", scene.option("lost", scene.members()));
        String options = scene.option("lost", lost) + scene.option("intact", survivors);
        Map<Host, String> tables = scene.follow("find-newest", options);
        Host newest = survivors.stream()
                .max(Comparator.comparingLong(host -> revision(tables.get(host))))
                .orElseThrow();
        List<Host> older =
                survivors.stream().filter(host -> !host.equals(newest)).toList();
        scene.expectStop("lost-majority", options + scene.option("from", older), "compare-revision", "is ahead of");
        scene.follow("lost-majority", options + scene.option("from", List.of(newest)));
    }

    /** The second column of the table's only row. */
    private static long revision(String table) {
        String row = table.lines().filter(line -> line.startsWith("|")).toList().get(1);
        return Long.parseLong(row.split("\\|", -1)[2].strip());
    }

    private static void loseAll(Scene scene) {
        scene.requireWrites();
        ((EtcdMembers) scene.cluster()).backUp();
        scene.erase(scene.members());
        scene.follow("no-survivor", scene.option("lost", scene.members()));
    }
}
