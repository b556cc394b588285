package io.quorumwatch.compatibility;

import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.profile.ProfileVocabulary;
import io.quorumwatch.profile.Profiles;
import java.nio.file.Path;
import java.util.List;

/**
 * Fixtures produced by the releases: be29dc5, unless the path names another commit. Never regenerate them with newer code.
 *
 * <p>{@code api.jar} holds the public types of the root, bus, config, catalogue, time, judge and profile packages,
 * {@code VertxMetrics}, and every type in their signatures. The journal, recording, series and HTTP responses come from
 * running {@code agent.yaml} against mock members, with etcd-2 down.
 *
 * <p>826ebd22 is 0.2.0, 72312fcd is 0.3.0, 0a97c88f is 0.4.0, cb43af44 is 0.5.0, e58e805a is 0.6.0, 5764e7b9 is 0.7.0,
 * 39af69a8 is 0.8.0, 343d1c9e is 0.9.0 and 13a7a97d is 0.10.0. {@link FixtureWriter} wrote those from 2df84bb3 (0.11.0) on.
 * Their {@code keys.txt}, if any, lists only the keys that no older list has.
 * Rosters belong to the clusters in the {@code fleet.yaml} beside them; later releases store them as 0.3.0 does.
 * {@code cb43af44/journal} is from an agent that was stopped while two of the three real etcd members of {@code kv} were down. So is
 * {@code e58e805a/journal}, whose incident was acknowledged. That release's classes wrote its first 30 days of history, with a simulated clock.
 * {@code 5764e7b9/journal} has the same outage, with an acknowledgement that expires and the last known members.
 * In {@code 39af69a8/journal}, a lesser page precedes that outage, and the agent has restarted once.
 * {@code 343d1c9e/journal} has that lesser page and outage at PagerDuty, Alertmanager and Slack. So has
 * {@code 13a7a97d/journal} and every later one, where the outage has an identity of its own.
 */
final class Released {

    /** The releases that have a directory of fixtures, oldest first. */
    static final List<String> COMMITS = List.of(
            "8b6ed980",
            "826ebd22",
            "72312fcd",
            "0a97c88f",
            "cb43af44",
            "e58e805a",
            "5764e7b9",
            "39af69a8",
            "343d1c9e",
            "13a7a97d",
            "2df84bb3",
            "a258d5fa");

    private Released() {}

    static List<String> since(String commit) {
        return COMMITS.subList(COMMITS.indexOf(commit), COMMITS.size());
    }

    static Path file(String name) {
        return Path.of("src/test/resources/released", name);
    }

    /** Loads a configuration the way a program written against the release does. */
    static AgentConfig load(Path file) throws InvalidConfigException {
        return ConfigLoader.load(
                file, new ProfileVocabulary(Profiles.load(), Condition.keysOfClusters(), Limit.ranges()));
    }
}
