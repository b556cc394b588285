package io.quorumwatch.profile;

import io.quorumwatch.catalogue.ProfileNode;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.profile.definition.InvalidProfileException;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.profile.definition.ProfileLayer;
import io.quorumwatch.profile.etcd.EtcdDeriver;
import io.quorumwatch.profile.interop.InteropDeriver;
import io.quorumwatch.profile.mosaik.MosaikDeriver;
import io.quorumwatch.profile.netsy.NetsyDeriver;
import io.quorumwatch.profile.reading.Deriver;
import io.quorumwatch.profile.zksync.ZksyncDeriver;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The registry of the profiles and derivers in the jar. */
final class BuiltInProfiles {

    /** The profiles that a cluster can use. */
    static final Set<String> NAMES = Collections.unmodifiableSortedSet(
            new TreeSet<>(Set.of("etcd", "interop", "mosaik", "netsy", "zipnet", "zksync")));

    /** The profiles that can only be extended. */
    static final Set<String> BASES = Set.of("base", "raft");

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

    /** The profile's deriver; null if it has none or names an unknown one. */
    static @Nullable Derivers derivers(Profile profile) {
        String name = profile.deriver();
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
            default -> null;
        };
    }

    static Profile profile(String name) {
        try {
            return PARSED.computeIfAbsent(
                    name, unused -> Profiles.build(layer(name).chain(base -> layer(base.text()))));
        } catch (ProfileNode.Invalid e) {
            throw new InvalidProfileException(e.problem().oneLine());
        }
    }

    /** Loads {@code NAME.yaml}, with {@code NAME-runbook.yaml} if there is one. */
    static ProfileLayer layer(String name) {
        ProfileNode root = Objects.requireNonNull(resource(name + ".yaml"), name);
        return new ProfileLayer(name, root, resource(name + "-runbook.yaml"));
    }

    private static @Nullable ProfileNode resource(String file) {
        try (InputStream in = BuiltInProfiles.class.getResourceAsStream(file)) {
            return in == null ? null : ProfileNode.parse(file, new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
