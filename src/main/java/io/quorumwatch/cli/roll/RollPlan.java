package io.quorumwatch.cli.roll;

import io.quorumwatch.cli.console.CommandFailure;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the user has asked of a roll.
 *
 * @param hosts whether the targets are hosts instead of members
 * @param handovers the command that moves each cluster's leader
 * @param bootId prints a text that changes with each boot; null if the command itself waits
 * @param timeout the limit of each step
 * @param resumed what a stopped run has left reserved; null for nothing
 */
public record RollPlan(
        boolean hosts,
        List<String> targets,
        CommandTemplate command,
        Map<String, CommandTemplate> handovers,
        @Nullable CommandTemplate bootId,
        Duration timeout,
        @Nullable Claim resumed) {

    /** A reservation that may exist. */
    public record Claim(String target, String holder) {}

    public RollPlan {
        if (targets.isEmpty() || targets.contains("") || new HashSet<>(targets).size() < targets.size()) {
            throw CommandFailure.usage("name each " + (hosts ? "host" : "member") + " once");
        }
        if (hosts
                && (command.uses(CommandTemplate.MEMBER) || (bootId != null && bootId.uses(CommandTemplate.MEMBER)))) {
            throw CommandFailure.usage("with --hosts, only a handover can use " + CommandTemplate.MEMBER);
        }
        // Without a name, it would restart the same server each time, under the approval of another.
        if (targets.size() > 1 && !command.uses(CommandTemplate.HOST) && !command.uses(CommandTemplate.MEMBER)) {
            throw CommandFailure.usage(
                    "the command must use " + CommandTemplate.HOST + (hosts ? "" : " or " + CommandTemplate.MEMBER));
        }
        if (bootId != null && targets.size() > 1 && !bootId.uses(CommandTemplate.HOST)) {
            throw CommandFailure.usage("--boot-id must use " + CommandTemplate.HOST);
        }
    }

    /** Short enough that a member which stays away after a stop is soon reported, and long enough for the agent's own host to boot. */
    Duration reservation() {
        return Duration.ofMinutes(hosts ? 15 : 5);
    }
}
