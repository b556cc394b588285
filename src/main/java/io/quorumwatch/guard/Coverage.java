package io.quorumwatch.guard;

import io.quorumwatch.config.discovery.KubernetesConfig;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The pods that a webhook covers and its mode, as the chart appends them to its path. The API server uses a changed webhook at once, but the kubelet
 * takes a minute to deliver the agent's configuration.
 *
 * @param keys the {@link #key} of each guarded cluster, and "enforce" in that mode
 */
public record Coverage(List<String> keys) {

    private static final Pattern WORD = Pattern.compile("[\\w./-]+");
    private static final int DIGEST_BYTES = 6;

    static Coverage parse(@Nullable String path) {
        return new Coverage(path == null ? List.of() : List.of(path.split("/")));
    }

    /** The namespace and a digest of the selector's sorted words, which are the same for its two notations. The chart computes it too. */
    public static String key(KubernetesConfig pods) {
        String words = WORD.matcher(pods.selector())
                .results()
                .map(MatchResult::group)
                .sorted()
                .collect(Collectors.joining(" "));
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(words.getBytes(StandardCharsets.UTF_8));
            return pods.namespace() + "." + HexFormat.of().formatHex(digest, 0, DIGEST_BYTES);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Whether refusals apply, even if the agent's configuration still has the mode {@code warn}. */
    boolean enforces() {
        return keys.contains("enforce");
    }

    /** Whether these clusters include all that the webhook covers in the namespace. */
    boolean isLoaded(String namespace, List<KubernetesConfig> clusters) {
        List<String> loaded = clusters.stream().map(Coverage::key).toList();
        return keys.stream().filter(key -> key.startsWith(namespace + ".")).allMatch(loaded::contains);
    }
}
