package io.quorumwatch.lab.recovery;

import io.quorumwatch.lab.Cluster;
import io.quorumwatch.lab.drill.Records;
import io.quorumwatch.lab.testbed.Host;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** A cluster on which a recovery plan can be followed. It supplies only what the plan leaves to the operator. */
public interface Recoverable extends Cluster, Records {

    /** The shell on this host: the plan's variables, and the settings of the system's own client. */
    Map<String, String> shell(Host member);

    /** The clients that the commands name, each with the shell words that run it. */
    Map<String, String> clients();

    /** Starts a member as a plan's step says, given what the plan's commands have printed so far. */
    default void startForPlan(Host member, String printed) {
        start(member);
    }

    /** Starts a member without data, as an automatic replacement would. */
    default void startEmpty(Host member) {
        start(member);
    }

    /** Whether an empty member at a lost one's address votes for the survivor, which repairs the cluster without a plan. */
    default boolean votesWhenEmpty() {
        return false;
    }

    /** Gives each member's log a directory of its own, if the system can. Called before the first start. */
    default void separateLogs() {}

    /** Turns the directories that can be volumes of their own into such. Called once the cluster has formed. */
    default void makeVolumes(Host member) {
        Stream.of("DATA_DIR", "LOG_DIR")
                .flatMap(variable -> Stream.ofNullable(shell(member).get(variable)))
                .forEach(directory -> member.makeVolume(Path.of(directory)));
    }

    /** Whether the member shows the record without a quorum. */
    default boolean hasApplied(Host member, int number) {
        return false;
    }

    /** What the operator types when this step's command prompts; empty if it does not. */
    default String input(String step) {
        return "";
    }

    /** Starts something that is no member, if the step says so. */
    default void startService(String step) {}
}
