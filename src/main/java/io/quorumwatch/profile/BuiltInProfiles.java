package io.quorumwatch.profile;

import io.quorumwatch.catalogue.ProfileErrors;
import io.quorumwatch.catalogue.ProfileNode;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.profile.definition.InvalidProfileException;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.profile.definition.ProfileLayer;
import io.quorumwatch.profile.etcd.EtcdDeriver;
import io.quorumwatch.profile.interop.InteropDeriver;
import io.quorumwatch.profile.mosaik.MosaikDeriver;
import io.quorumwatch.profile.netsy.NetsyDeriver;
import io.quorumwatch.profile.raft.ReplyDeriver;
import io.quorumwatch.profile.reading.Deriver;
import io.quorumwatch.profile.reading.PageIndex;
import io.quorumwatch.profile.reading.Signature;
import io.quorumwatch.profile.vault.VaultDeriver;
import io.quorumwatch.profile.zksync.ZksyncDeriver;
import io.quorumwatch.profile.zookeeper.ZooKeeperDeriver;
import io.quorumwatch.source.exposition.Page;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The registry of the profiles and derivers in the jar. */
final class BuiltInProfiles {

    /** The profiles that a cluster can use. */
    static final Set<String> NAMES = Collections.unmodifiableSortedSet(new TreeSet<>(Set.of(
            "etcd",
            "interop",
            "mosaik",
            "netsy",
            "zipnet",
            "zksync",
            "patroni",
            "zookeeper",
            "consul",
            "nomad",
            "vault",
            "raft")));

    /** The names that a user's profile cannot take. It replaces any other built-in profile, whose name was free in earlier releases. */
    static final Set<String> RESERVED =
            Set.of("base", "raft", "etcd", "interop", "mosaik", "netsy", "zipnet", "zksync");

    /** The profiles that are meant to be extended. */
    static final Set<String> BASES = Set.of("base", "raft");

    /** The more specific comes first. They are not in the profile files, so that an agent parses only the profiles that it uses. */
    static final List<Signature> SIGNATURES = List.of(
            new Signature("netsy", "netsy", List.of("netsy_info", "netsy_state_health")),
            new Signature("etcd", "etcd", List.of("etcd_server_has_leader", "etcd_server_is_leader")),
            new Signature(
                    "zipnet",
                    "mosaik",
                    List.of(
                            "zipnet_round_finalized_total",
                            "zipnet_rounds_finalized_total",
                            "zipnet_server_registry_size")),
            new Signature(
                    "mosaik",
                    "mosaik",
                    List.of(
                            "mosaik_groups_bonds_active",
                            "mosaik_groups_leader_is_local",
                            "mosaik_discovery_gossip_neighbors",
                            "mosaik_network_ingress_bytes")));

    /** One profile for each response format. */
    static final List<String> DETECTORS = List.of("etcd", "zksync", "interop");

    private static final Map<String, Profile> PARSED = new ConcurrentHashMap<>();

    private BuiltInProfiles() {}

    /**
     * The derivers of one name.
     *
     * @param families what they read beyond the families that the profile names
     * @param needsHistory whether they need more than one scrape
     * @param forCluster creates the deriver of a cluster
     */
    record Derivers(List<String> families, boolean needsHistory, DeriverOf forCluster) {}

    /** Makes the deriver of a cluster. */
    @FunctionalInterface
    interface DeriverOf {

        Deriver apply(Profile profile, ClusterConfig cluster, Predicate<String> anothersInstance);
    }

    /** The derivers of this name; null for no name or an unknown one. */
    static @Nullable Derivers derivers(@Nullable String name) {
        if (name == null) {
            return null;
        }
        return switch (name) {
            case "interop" ->
                new Derivers(
                        InteropDeriver.FAMILIES, false, (kind, cluster, others) -> new InteropDeriver(kind, cluster));
            case "etcd" ->
                new Derivers(EtcdDeriver.FAMILIES, false, (kind, cluster, others) -> new EtcdDeriver(cluster));
            case "mosaik" -> new Derivers(MosaikDeriver.FAMILIES, true, MosaikDeriver::new);
            case "netsy" ->
                new Derivers(NetsyDeriver.FAMILIES, true, (kind, cluster, others) -> new NetsyDeriver(kind, cluster));
            case "zksync" ->
                new Derivers(
                        ZksyncDeriver.FAMILIES, false, (kind, cluster, others) -> new ZksyncDeriver(kind, cluster));
            case "raft" -> new Derivers(List.of(), false, (kind, cluster, others) -> new ReplyDeriver(cluster));
            case "vault" -> new Derivers(List.of(), false, (kind, cluster, others) -> new VaultDeriver(cluster));
            case "zookeeper" ->
                new Derivers(List.of(), false, (kind, cluster, others) -> new ZooKeeperDeriver(cluster));
            default -> null;
        };
    }

    static Optional<ProfileMatch> detect(Page response) {
        PageIndex index = PageIndex.of(response, null);
        return SIGNATURES.stream()
                .filter(signature -> signature.matches(index))
                .findFirst()
                .map(signature -> new ProfileMatch(signature.profile(), null))
                .or(() -> ZksyncDeriver.detectRole(index).map(role -> new ProfileMatch("zksync", role)))
                .or(() -> Optional.of(new ProfileMatch("interop", null))
                        .filter(match -> InteropDeriver.hasBlock(response)));
    }

    /** Only zipnet's committee exports zipnet metrics. Its aggregator and clients look like any mosaik node. */
    static ProfileMatch among(ProfileMatch match, Set<String> profiles) {
        return match.profile().equals("mosaik") && profiles.contains("zipnet")
                ? new ProfileMatch("zipnet", "client")
                : match;
    }

    static Profile profile(String name) {
        return PARSED.computeIfAbsent(name, unused -> {
            ProfileErrors errors = new ProfileErrors();
            return Profiles.build(chain(name), errors)
                    .orElseThrow(() ->
                            new InvalidProfileException(errors.problems().get(0).oneLine()));
        });
    }

    /** A base reads nothing by itself. As a cluster's profile, it gets the sources in {@code NAME-reply.yaml}, and their runbook. */
    private static List<ProfileLayer> chain(String name) {
        List<ProfileLayer> chain = new ArrayList<>(layer(name).chain(base -> layer(base.text())));
        ProfileNode reply = resource(name, "-reply.yaml");
        if (reply != null) {
            chain.add(new ProfileLayer(name, reply, resource(name, "-reply-runbook.yaml")));
        }
        return chain;
    }

    /** Loads {@code NAME.yaml} from the folder {@code NAME}, with {@code NAME-runbook.yaml} and {@code NAME-recovery.yaml} if they exist. */
    static ProfileLayer layer(String name) {
        ProfileNode root = Objects.requireNonNull(resource(name, ".yaml"), name);
        return new ProfileLayer(name, root, resource(name, "-runbook.yaml"), resource(name, "-recovery.yaml"));
    }

    private static @Nullable ProfileNode resource(String name, String suffix) {
        String file = name + suffix;
        try (InputStream in = BuiltInProfiles.class.getResourceAsStream(name + "/" + file)) {
            return in == null
                    ? null
                    : ProfileNode.parse(file, new String(in.readAllBytes(), StandardCharsets.UTF_8))
                            .asBuiltIn();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
