package io.quorumwatch.source.discovery;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.Urls;
import io.quorumwatch.config.access.UrlHost;
import io.quorumwatch.config.discovery.DiscoverConfig;
import io.quorumwatch.config.discovery.KubernetesConfig;
import io.quorumwatch.internal.disk.FormatVersion;
import io.quorumwatch.internal.disk.StateDirectory;
import io.quorumwatch.internal.disk.StateFile;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The latest roster of each cluster, in memory and in the journal directory. Blocks. */
final class RosterStore {

    private static final int VERSION = 1;
    private static final String FOLDER = "rosters";
    private static final Logger logger = LoggerFactory.getLogger(RosterStore.class);
    private static final ObjectMapper JSON = new ObjectMapper()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .setDefaultSetterInfo(JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL));

    private final @Nullable StateDirectory directory;
    private final Map<String, StateFile<Roster.State>> files = new ConcurrentHashMap<>();
    private final Map<String, Roster.State> states = new ConcurrentHashMap<>();
    private final Map<String, Roster.State> readLate = new ConcurrentHashMap<>();

    RosterStore(@Nullable StateDirectory directory) {
        this.directory = directory;
    }

    /** Identifies a roster by where its members come from, so that it survives a rename. It names files and fleet messages, so the text must not change. */
    static String key(ClusterConfig cluster) {
        DiscoverConfig discover = Objects.requireNonNull(cluster.discover());
        KubernetesConfig pods = discover.kubernetes();
        return uuid(cluster.profile()
                + (pods == null
                        ? discover.fileSd()
                                + String.valueOf(discover.dnsName())
                                + discover.dnsPort()
                                + seeds(cluster).map(MemberConfig::address).toList()
                        : "KubernetesConfig[namespace=" + pods.namespace() + ", selector=" + pods.selector() + ", port="
                                + pods.port()
                                + ", host=" + pods.host() + ", scheme=" + pods.scheme() + ", path=" + pods.path()
                                + ", kubeconfig=" + pods.kubeconfig()
                                + ", context=" + pods.context() + "]"));
    }

    /** Like {@link #key}, but without ports, schemes, paths and the order of the addresses. Clusters on the same hosts can share it. */
    static String stableKey(ClusterConfig cluster) {
        DiscoverConfig discover = Objects.requireNonNull(cluster.discover());
        KubernetesConfig pods = discover.kubernetes();
        Stream<String> hosts = seeds(cluster)
                .flatMap(seed -> Stream.ofNullable(seed.metrics()))
                .map(url -> String.valueOf(UrlHost.host(url)));
        return uuid(cluster.profile() + " "
                + (pods == null
                        ? discover.fileSd() + " " + discover.dnsName() + " "
                                + hosts.sorted().toList()
                        : pods.pods() + " " + pods.kubeconfig()));
    }

    private static Stream<MemberConfig> seeds(ClusterConfig cluster) {
        return Objects.requireNonNull(cluster.discover()).memberList() == null
                ? Stream.empty()
                : cluster.members().stream();
    }

    private static String uuid(String source) {
        return UUID.nameUUIDFromBytes(source.getBytes(StandardCharsets.UTF_8)).toString();
    }

    Roster.State load(String key, String stableKey) {
        return load(load(key).equals(Roster.State.EMPTY) ? stableKey : key);
    }

    Roster.State load(String key) {
        return states.computeIfAbsent(key, unused -> {
            try {
                return directory == null
                        ? Roster.State.EMPTY
                        : file(directory, key).read().orElse(Roster.State.EMPTY);
            } catch (IOException unreadable) {
                warn(unreadable);
                return Roster.State.EMPTY;
            }
        });
    }

    /** Returns whether the roster differs from the previous one. */
    boolean save(String key, Roster.State state) {
        boolean changed = !state.equals(states.put(key, state));
        if (changed && directory != null) {
            file(directory, key).saveEventually(() -> toJson(withReadLate(key, state)));
        }
        return changed;
    }

    /** Deletes the rosters of the clusters that were removed long ago. */
    void prune(List<ClusterConfig> configured, Instant now) {
        if (directory == null || !Files.isDirectory(directory.path().resolve(FOLDER))) {
            return;
        }
        try {
            directory.lock();
            for (String key : RosterExpiry.find(directory.path().resolve(FOLDER), configured, now)) {
                file(directory, key).write(() -> null);
                List.of(files, states, readLate).forEach(each -> each.remove(key));
            }
        } catch (IOException failure) {
            warn(failure);
        }
    }

    /** Until the cluster lists its members again, those of a file that was read late may be the only record of a lost voter. */
    private Roster.State withReadLate(String key, Roster.State current) {
        Roster.State stored = readLate.get(key);
        if (stored == null || !current.list().isEmpty()) {
            readLate.remove(key);
            return current;
        }
        Map<String, Roster.Stored> members = new LinkedHashMap<>();
        Stream.concat(stored.members().stream(), current.members().stream())
                .forEach(member -> members.put(member.name(), member));
        Map<String, String> ids = new HashMap<>(stored.ids());
        ids.putAll(current.ids());
        Map<String, Integer> nodes = new HashMap<>(stored.nodes());
        nodes.putAll(current.nodes());
        return new Roster.State(
                stored.list(),
                List.copyOf(members.values()),
                ids,
                Stream.concat(stored.failures().stream(), current.failures().stream())
                        .distinct()
                        .toList(),
                Stream.concat(stored.leaders().stream(), current.leaders().stream())
                        .collect(Collectors.toSet()),
                nodes);
    }

    private StateFile<Roster.State> file(StateDirectory in, String key) {
        String name = FOLDER + "/" + key + ".json";
        return files.computeIfAbsent(
                key,
                absent -> in.file(
                        name, content -> parse(content, in.path().resolve(name)), stored -> readLate.put(key, stored)));
    }

    private static byte[] toJson(Roster.State state) throws IOException {
        ObjectNode json = JSON.createObjectNode().put(FormatVersion.FIELD, VERSION);
        return JSON.writeValueAsBytes(json.setAll(JSON.<ObjectNode>valueToTree(state)));
    }

    private static Roster.State parse(byte[] content, Path file) throws IOException {
        JsonNode json = JSON.createObjectNode();
        var unused = JSON.readerForUpdating(json).readValue(content);
        FormatVersion.require(json, VERSION, file);
        return JSON.treeToValue(json, Roster.State.class);
    }

    static Buffer encode(Map<String, Roster.State> rosters) {
        return Buffer.buffer(JSON.valueToTree(rosters).toString());
    }

    /**
     * Returns the rosters that another agent has sent, and stores those that are not watched here. Of an agent that is not authenticated,
     * only the member list counts, because its URLs are used only where {@code allow} covers them.
     */
    Map<String, Roster.State> receive(Buffer message, boolean authenticated, Set<String> watched) throws IOException {
        Map<String, Roster.State> rosters =
                JSON.readerForMapOf(Roster.State.class).readValue(message.getBytes());
        rosters.replaceAll((key, state) -> authenticated
                ? state
                : new Roster.State(state.list(), List.of(), state.ids(), state.failures(), Set.of(), Map.of()));
        rosters.forEach((key, state) -> {
            var unused = key.matches("[0-9a-f-]{36}") && !watched.contains(key) && save(key, state);
        });
        return rosters;
    }

    private static void warn(IOException failure) {
        logger.atWarn().addKeyValue("error", Urls.redactAll(failure.toString())).log("roster_file_failed");
    }
}
