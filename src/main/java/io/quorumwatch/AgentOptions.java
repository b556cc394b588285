package io.quorumwatch;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.DurationText;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.raft.RaftReplyHandler;
import io.quorumwatch.runtime.OwnRaftMembers;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The options of an embedded {@link Agent}: either settings in code or a configuration file.
 *
 * <p>Their JSON form has the keys of the configuration file, or the single key {@code config-file}. Unlike a file, settings in code open no
 * port and write no journal unless they ask for it. They are validated when the agent is deployed. As in a file,
 * <code>${NAME}</code> in a value is an environment variable, so write <code>$${</code> for a literal <code>${</code>, or use a {@code -file} key.
 * A duration is either a {@link Duration} or text such as {@code 3s}.
 */
public final class AgentOptions {

    private static final String CONFIG_FILE = "config-file";

    private final JsonObject json;
    private final Map<String, RaftReplyHandler> raftHandlers = new HashMap<>();
    private @Nullable PrometheusMeterRegistry registry;
    private boolean interceptEventBus;

    public AgentOptions() {
        this(new JsonObject());
    }

    public AgentOptions(JsonObject json) {
        this.json = copyOf(json);
    }

    public AgentOptions(AgentOptions other) {
        this(other.json);
        raftHandlers.putAll(other.raftHandlers);
        registry = other.registry;
        interceptEventBus = other.interceptEventBus;
    }

    /** Takes all settings from this file, with a file's defaults. It cannot be combined with settings in code. */
    public AgentOptions setConfigFile(Path file) {
        json.put(CONFIG_FILE, file.toString());
        return this;
    }

    /** Sets the agent's name in health reports, logs and metrics. The default is the host name. */
    public AgentOptions setId(String id) {
        section(json, "agent").put("id", id);
        return this;
    }

    /** Persists incidents and deliveries in this directory, so that they survive a restart. */
    public AgentOptions setJournalDirectory(Path directory) {
        section(json, "agent").put("journal-directory", directory.toString());
        return this;
    }

    /** Starts the agent's own HTTP server on {@code HOST:PORT}. Port 0 picks a free port. */
    public AgentOptions setListen(String address) {
        section(json, "http").put("listen", address);
        return this;
    }

    /** Sets the receivers, with the keys of the configuration file's {@code notify}. */
    public AgentOptions setNotify(JsonObject notify) {
        json.put("notify", copyOf(notify));
        return this;
    }

    /** Adds a cluster by the URL or {@code HOST:PORT} of each member. The members are named {@code HOST:PORT}. */
    public AgentOptions addCluster(String name, String profile, String... members) {
        return addCluster(cluster(name, profile, members));
    }

    /** Adds a cluster with any of the keys that it can have in the configuration file. */
    public AgentOptions addCluster(JsonObject cluster) {
        json.put("clusters", json.getJsonArray("clusters", new JsonArray()).add(copyOf(cluster)));
        return this;
    }

    /**
     * Adds a cluster with the profile {@code raft}, of which the agent sees only this JVM's own member.
     *
     * <p>Neither {@code load()} nor {@code toJson()} carries the handler, so a reload or deployment fails if it brings a group that the agent has
     * no handler for.
     */
    public AgentOptions addRaftGroup(String name, String member, RaftReplyHandler handler) {
        return addRaftGroup(JsonObject.of("name", name), member, handler);
    }

    /** Like {@link #addRaftGroup(String, String, RaftReplyHandler)}, with {@code name} and any other keys of a cluster except its members. */
    public AgentOptions addRaftGroup(JsonObject group, String member, RaftReplyHandler handler) {
        JsonObject cluster = OwnRaftMembers.cluster(copyOf(group), member);
        raftHandlers.put(cluster.getString("name"), Objects.requireNonNull(handler, "handler"));
        return addCluster(cluster);
    }

    /** Exports the agent's metrics through this registry while it is deployed. By default it has its own. */
    public AgentOptions setRegistry(PrometheusMeterRegistry meters) {
        registry = meters;
        return this;
    }

    /**
     * Lets the agent inspect every message on the event bus. It is off by default, and needed only to publish verdicts without
     * {@link Agent#register}.
     */
    public AgentOptions setInterceptEventBus(boolean intercept) {
        interceptEventBus = intercept;
        return this;
    }

    /** Returns the settings, including any secrets. The registry, the handlers and the interception have no JSON form. */
    public JsonObject toJson() {
        return json.copy();
    }

    /** Validates the settings and returns them, for example for {@link Agent#reload(AgentConfig)}. Reads files, so it blocks. */
    public AgentConfig load() throws InvalidConfigException {
        if (json.getValue(CONFIG_FILE) instanceof String file) {
            if (json.size() > 1) {
                throw new IllegalArgumentException(
                        "config-file cannot be combined with other keys: " + json.fieldNames());
            }
            return Agents.loadConfig(Path.of(file));
        }
        JsonObject settings = json.copy();
        disableUnlessSet(settings, "agent", "journal-directory");
        disableUnlessSet(settings, "http", "listen");
        if (!settings.containsKey("clusters")) {
            settings.put("clusters", new JsonArray());
        }
        // JSON is YAML, so both get the same validation. Relative paths start in the working directory.
        return ConfigLoader.parseEmbedded(settings.encodePrettily(), Path.of("AgentOptions"), Agents.vocabulary());
    }

    /** Validates one more cluster with the profiles and the defaults of these options. Reads files, so it blocks. */
    ClusterConfig loadCluster(JsonObject cluster) throws InvalidConfigException {
        JsonObject settings = new JsonObject();
        for (String key : List.of("agent", "profile-files", "profile_files")) {
            if (json.containsKey(key)) {
                settings.put(key, json.getValue(key));
            }
        }
        return new AgentOptions(settings).addCluster(cluster).load().clusters().get(0);
    }

    /** Returns a deep copy in which each {@link Duration} is written as in a file. */
    static JsonObject copyOf(JsonObject settings) {
        return ((JsonObject) withDurationsAsText(settings)).copy();
    }

    private static Object withDurationsAsText(Object value) {
        if (value instanceof JsonObject object) {
            JsonObject converted = new JsonObject();
            object.forEach(field -> converted.put(field.getKey(), withDurationsAsText(field.getValue())));
            return converted;
        }
        if (value instanceof JsonArray array) {
            return new JsonArray(
                    array.stream().map(AgentOptions::withDurationsAsText).toList());
        }
        if (value instanceof Duration duration) {
            return (duration.isNegative() ? "-" : "") + DurationText.format(duration.abs());
        }
        return value;
    }

    static JsonObject cluster(String name, String profile, String... members) {
        return JsonObject.of("name", name, "profile", profile, "members", new JsonArray(List.of(members)));
    }

    @Nullable
    PrometheusMeterRegistry registry() {
        return registry;
    }

    Map<String, RaftReplyHandler> raftHandlers() {
        return raftHandlers;
    }

    boolean interceptsEventBus() {
        return interceptEventBus;
    }

    /** Leaves a section of the wrong type for the loader to report. */
    private static void disableUnlessSet(JsonObject settings, String name, String key) {
        if (settings.getValue(name, new JsonObject()) instanceof JsonObject section
                && !section.containsKey(key)
                && !section.containsKey(key.replace('-', '_'))) {
            settings.put(name, section.put(key, "none"));
        }
    }

    private static JsonObject section(JsonObject settings, String name) {
        JsonObject section = settings.getJsonObject(name, new JsonObject());
        settings.put(name, section);
        return section;
    }
}
