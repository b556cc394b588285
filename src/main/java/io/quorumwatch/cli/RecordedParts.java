package io.quorumwatch.cli;

import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.replay.BadRecordingException;
import io.quorumwatch.cli.replay.RecordingFiles;
import io.quorumwatch.cli.replay.RecordingFormat;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.Parameters;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.config.profile.ConfigVocabulary;
import io.quorumwatch.internal.disk.DiskTrouble;
import io.quorumwatch.profile.Profiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The clusters of a recording, and which of them were recorded into which directory: all into the recording's own, or each into one in it
 * that has its name.
 *
 * @param maintenance the work that was declared on them
 */
record RecordedParts(List<ClusterConfig> clusters, List<Maintenance> maintenance, Map<Path, Set<String>> directories) {

    /**
     * Looks what there is.
     *
     * @param file the configuration; null for that which lies beside the pages
     */
    static RecordedParts in(Path recording, @Nullable Path file, ConfigVocabulary vocabulary)
            throws InvalidConfigException {
        List<ClusterConfig> all = new ArrayList<>();
        Set<Maintenance> maintenance = new LinkedHashSet<>();
        Map<Path, Set<String>> directories = new LinkedHashMap<>();
        Map<String, Map<String, String>> referencesByCluster = new HashMap<>();
        for (Path part : parts(recording)) {
            Map<String, String> references = readManifest(part);
            Path config = file == null ? configIn(part) : file;
            boolean isForAll = file == null || part.equals(recording);
            AgentConfig loaded =
                    file == null ? ConfigLoader.loadLiteral(config, vocabulary) : ConfigLoader.load(config, vocabulary);
            maintenance.addAll(loaded.maintenance());
            List<ClusterConfig> clusters = loaded.clusters().stream()
                    .filter(cluster -> isForAll || part.endsWith(cluster.name()))
                    .toList();
            Set<String> names = clusters.stream().map(ClusterConfig::name).collect(Collectors.toSet());
            if (all.stream().anyMatch(cluster -> names.contains(cluster.name()))) {
                throw CommandFailure.failed(
                        recording + ": contains several recordings of one cluster; to replay them one after"
                                + " another, use " + recording + "/*");
            }
            all.addAll(clusters);
            directories.put(part, names);
            names.forEach(name -> referencesByCluster.put(name, file == null ? references : Map.of()));
        }
        all.replaceAll(cluster -> withReferences(cluster, referencesByCluster));
        return new RecordedParts(all, List.copyOf(maintenance), directories);
    }

    /** Restores the parameters that name another recorded cluster. */
    private static ClusterConfig withReferences(
            ClusterConfig cluster, Map<String, Map<String, String>> referencesByCluster) {
        ConfigVocabulary.ProfileTerms terms = Profiles.load().profile(cluster).terms();
        Map<String, Object> parameters = new HashMap<>(cluster.parameters().values());
        referencesByCluster.getOrDefault(cluster.name(), Map.of()).forEach((parameter, other) -> {
            if (terms.namesCluster(parameter)
                    && referencesByCluster.containsKey(other)
                    && !other.equals(cluster.name())) {
                parameters.put(parameter, other);
            }
        });
        return cluster.withParameters(new Parameters(parameters));
    }

    /** Checks the version and returns the references. Comes before the configuration is loaded, which in a newer recording may have unknown keys. */
    private static Map<String, String> readManifest(Path recording) {
        try {
            RecordingFormat.check(recording);
            return RecordingFormat.references(recording);
        } catch (BadRecordingException unsupported) {
            throw CommandFailure.failed(String.valueOf(unsupported.getMessage()));
        } catch (IOException failure) {
            throw CommandFailure.failed(recording + ": cannot be read: " + DiskTrouble.of(failure));
        }
    }

    private static Path configIn(Path recording) {
        Path config = recording.resolve(RecordingFiles.CONFIG);
        if (!hasPages(recording)) {
            throw CommandFailure.failed(recording + ": missing " + RecordingFiles.PAGES);
        }
        if (!Files.exists(config)) {
            throw CommandFailure.failed(recording + ": missing " + RecordingFiles.CONFIG
                    + "; specify the configuration with --config FILE");
        }
        return config;
    }

    private static List<Path> parts(Path recording) {
        if (RecordingFormat.isRecording(recording)) {
            return List.of(recording);
        }
        try (Stream<Path> inside = Files.list(recording)) {
            List<Path> parts =
                    inside.filter(RecordingFormat::isRecording).sorted().toList();
            return parts.isEmpty() ? List.of(recording) : parts;
        } catch (IOException unreadable) {
            return List.of(recording);
        }
    }

    private static boolean hasPages(Path directory) {
        return Files.exists(directory.resolve(RecordingFiles.PAGES));
    }
}
