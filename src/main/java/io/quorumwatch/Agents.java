package io.quorumwatch;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.WebConfig;
import io.quorumwatch.config.WebConfigLoader;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.metrics.VertxMetrics;
import io.quorumwatch.profile.ProfileVocabulary;
import io.quorumwatch.profile.Profiles;
import java.nio.file.Path;
import java.util.List;

/**
 * Creates an {@link Agent} from a configuration file, for applications that embed it.
 *
 * <pre>{@code
 * Vertx vertx = Vertx.vertx();
 * Agent agent = Agents.fromFile(Path.of("quorumwatch.yaml"));
 * vertx.deployVerticle(agent).await();
 * }</pre>
 *
 * <p>All methods read files, so do not call them on an event loop.
 */
public final class Agents {

    private Agents() {}

    /** Creates an agent with its own metrics registry. */
    public static Agent fromFile(Path file) throws InvalidConfigException {
        return fromFile(file, VertxMetrics.newRegistry());
    }

    /** Creates an agent that exports its metrics through the registry while it is deployed. */
    public static Agent fromFile(Path file, PrometheusMeterRegistry registry) throws InvalidConfigException {
        AgentConfig config = loadConfig(file);
        return new Agent(config, registry, Profiles.load(), new SystemClock(), loadWebConfig(config), List.of());
    }

    /** Loads and validates a configuration, for example for {@link Agent#reload(AgentConfig)}. */
    public static AgentConfig loadConfig(Path file) throws InvalidConfigException {

        return ConfigLoader.loadEmbedded(file, vocabulary());
    }

    static ProfileVocabulary vocabulary() {
        return new ProfileVocabulary(Profiles.load(), Condition.keysOfClusters(), Limit.ranges());
    }

    /** Loads the TLS settings and users of {@code http.web-config-file}; without that key the server is open. */
    public static WebConfig loadWebConfig(AgentConfig config) throws InvalidConfigException {
        Path file = config.http().webConfigFile();
        return file == null ? WebConfig.OPEN : WebConfigLoader.load(file);
    }
}
