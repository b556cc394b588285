package io.quorumwatch.cli.agent;

import io.quorumwatch.Agent;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.AgentConfig.AgentSettings;
import io.quorumwatch.config.AgentConfig.HttpSettings;
import io.quorumwatch.config.AgentConfig.NotifySettings;
import io.quorumwatch.config.AllowedHosts;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.profile.Profiles;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.ToIntFunction;

/** An agent that watches for some seconds on a port of its own, so that somebody can be told how things are, and stops. */
public final class BriefWatch {

    /** A derived leader needs three looks, a member that is down three failed ones, and short holds 5 s. */
    public static final Duration LONG_ENOUGH = Duration.ofSeconds(12);

    private final AgentConfig config;
    private final Duration length;

    public BriefWatch(AgentConfig config, Duration length) {
        this.length = length;
        this.config = config.withAgent(new AgentSettings(
                        config.agent().id(), null, config.agent().maxMembers(), AllowedHosts.NONE))
                .withHttp(HttpSettings.DISABLED.withListen("127.0.0.1", 0))
                .withFleet(null)
                .withNotification(new NotifySettings(List.of(), List.of()));
    }

    /** Watches, lets it be reported, and stops; returns what the report said. */
    public int report(ToIntFunction<AgentAddress> report) throws InvalidConfigException, InterruptedException {
        AgentRun run = new AgentRun();
        try {
            Agent agent = run.start(config, Profiles.load(), List.of());
            Thread.sleep(length.toMillis());
            return report.applyAsInt(AgentAddress.of(URI.create("http://" + agent.listen())));
        } finally {
            run.stop(() -> {});
        }
    }
}
