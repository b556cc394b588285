package io.quorumwatch;

import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.WebConfigLoader;
import io.quorumwatch.config.server.WebConfig;
import io.quorumwatch.profile.ProfileVocabulary;
import io.quorumwatch.profile.Profiles;
import java.nio.file.Path;

/** Loads a configuration file for an embedded {@link Agent}. That blocks, so do not do it on an event loop. */
public final class Agents {

    private Agents() {}

    /** Loads and validates a configuration, for example for {@link Agent#reload(AgentConfig)}. */
    public static AgentConfig loadConfig(Path file) throws InvalidConfigException {

        return ConfigLoader.loadEmbedded(file, vocabulary());
    }

    static ProfileVocabulary vocabulary() {
        return new ProfileVocabulary(Profiles.load(), Condition.keysOfClusters(), Limit.ranges());
    }

    /**
     * Loads the TLS settings and users of {@code http.web-config-file}; without that key the server is open.
     *
     * @hidden
     */
    public static WebConfig loadWebConfig(AgentConfig config) throws InvalidConfigException {
        Path file = config.http().webConfigFile();
        return file == null ? WebConfig.OPEN : WebConfigLoader.load(file);
    }
}
