package io.quorumwatch.notify;

import io.quorumwatch.bus.Audience;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.config.ReceiverConfig.Email;
import io.quorumwatch.config.ReceiverConfig.Kind;
import io.quorumwatch.config.access.Secret;
import java.net.URI;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A configured receiver.
 *
 * @param id identifies it across a fleet and across reloads, whatever its position; contains no secret
 * @param key its name in the journals of earlier releases
 * @param source a fingerprint of its URL and secret settings, which identifies it when its routing changes
 * @param integration follows from the configuration, and so has no part in equality
 */
public record Receiver(String id, String key, String source, ReceiverConfig config, Integration integration) {

    /** Returns the secret itself or the name of its file, for fingerprints only. */
    static String secret(ReceiverConfig config) {
        return config.secret() instanceof Secret.Inline inline ? inline.value() : String.valueOf(config.secret());
    }

    Kind kind() {
        return config.kind();
    }

    public ReceiverRole role() {
        return integration.role();
    }

    public String server() {
        return server(config.url());
    }

    /** Returns the host and port of a URL. */
    static String server(String url) {
        String authority = URI.create(url).getAuthority();
        return authority.substring(authority.lastIndexOf('@') + 1);
    }

    Severity minSeverity() {
        return Severity.valueOf(config.minSeverity().toUpperCase(Locale.ROOT));
    }

    /** The agent's own alerts concern every cluster, so {@code match} does not apply to them. */
    boolean routes(String cluster, Map<String, String> labels, Audience audience) {
        return cluster.equals(ClusterConfig.AGENT) || config.match().matches(cluster, labels, audience.word());
    }

    /** Whether its settings select an alert that was opened for other settings. */
    boolean selects(Alert alert) {
        return alert.severity().compareTo(minSeverity()) >= 0
                && (alert.audience() == null ? Stream.of(Audience.values()) : Stream.of(alert.audience()))
                        .anyMatch(each -> routes(alert.cluster(), alert.allLabels(), each));
    }

    /** Whether both are recipients in one list, and so get the same mails. */
    boolean sharesMailsWith(Receiver other) {
        Email own = config.email();
        Email theirs = other.config.email();
        return own != null
                && theirs != null
                && !own.recipient().equals(theirs.recipient())
                && own.to().equals(theirs.to())
                && config.match().equals(other.config.match())
                && minSeverity() == other.minSeverity();
    }

    /** Whether both are replicas of one kind of service, and the other gets the same pages. */
    boolean isReplicatedBy(Receiver other) {
        return role() == ReceiverRole.ROUTER
                && kind() == other.kind()
                && config.match().equals(other.config.match())
                && other.getsPageSeveritiesOf(this);
    }

    /** Whether its {@code min-severity} admits every page that the other's does. */
    boolean getsPageSeveritiesOf(Receiver other) {
        return minSeverity().compareTo(Severity.PAGE) <= 0 || minSeverity() == other.minSeverity();
    }

    /** Whether a warning reaches a person through it. */
    boolean takesWarnings() {
        return role() != ReceiverRole.PROGRAM && !minSeverity().pages();
    }

    NewsRule newsRule() {
        return new NewsRule(config.allChanges(), role().showsShortMessage(), config.absenceGrace(), role().quietUpTo());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Receiver that
                && id.equals(that.id)
                && key.equals(that.key)
                && config.equals(that.config);
    }

    @Override
    public int hashCode() {
        return id.hashCode();
    }
}
