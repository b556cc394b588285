package io.quorumwatch.compatibility;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.FleetTraffic;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.profile.ProfileVocabulary;
import io.quorumwatch.profile.Profiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Fixtures produced by the releases: be29dc5, unless the path names another commit. Never regenerate them with newer code.
 * A commit's {@code pom.xml} has its version. Every release has its stored data here. Only the last one also has its
 * names, responses and fleet messages.
 *
 * <p>The journal and recording of be29dc5 come from running {@code agent.yaml} against mock members, with etcd-2 down.
 * Rosters belong to the clusters in the {@code fleet.yaml} beside them, or in a {@code journal} to {@code KeptLeaderFixture}.
 * {@code cb43af44/journal} is from an agent that was stopped while two of the three real etcd members of {@code kv} were down. So is
 * {@code e58e805a/journal}, whose incident was acknowledged. That release's classes wrote its first 30 days of history, with a simulated clock.
 * {@code 5764e7b9/journal} has the same outage, with an acknowledgement that expires and the last known members.
 * In {@code 39af69a8/journal}, a lesser page precedes that outage, and the agent has restarted once.
 * {@code 343d1c9e/journal} has that lesser page and outage at PagerDuty, Alertmanager and Slack. So has
 * {@code 13a7a97d/journal} and every later one, where the outage has an identity of its own.
 */
public final class Released {

    /** The release from which a fleet can be upgraded. */
    static final String LAST = "c18abb5f";

    private Released() {}

    static Path file(String name) {
        return Path.of("src/test/resources/released", name);
    }

    static Path fileOfLast(String name) {
        return file(LAST).resolve(name);
    }

    /** Returns what two agents of the last release sent each other. */
    public static List<FleetTraffic.Message> fleetMessages() throws IOException {
        return new ObjectMapper()
                .readerFor(FleetTraffic.Message.class)
                .<FleetTraffic.Message>readValues(
                        fileOfLast("fleet-messages.jsonl").toFile())
                .readAll();
    }

    static AgentConfig load(Path file) throws InvalidConfigException {
        return ConfigLoader.load(
                file, new ProfileVocabulary(Profiles.load(), Condition.keysOfClusters(), Limit.ranges()));
    }
}
