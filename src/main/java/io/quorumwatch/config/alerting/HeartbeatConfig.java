package io.quorumwatch.config.alerting;

import io.quorumwatch.config.DurationText;
import io.quorumwatch.config.MemberConfig.Access;
import io.quorumwatch.config.Urls;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A dead man's switch: a URL that is called only while the agent works.
 *
 * @param urlFile the file that the URL came from, which is read again for each call
 * @param access credentials, TLS, headers and proxy
 * @param method {@code POST} or {@code GET}
 * @hidden
 */
public record HeartbeatConfig(String url, @Nullable Path urlFile, Access access, Duration interval, String method) {

    public static final Duration DEFAULT_INTERVAL = Duration.ofMinutes(1);

    public boolean usesGet() {
        return method.equals("GET");
    }

    /** Returns the redacted URL and the interval. */
    @Override
    public String toString() {
        return Urls.redact(url) + " every " + DurationText.format(interval) + (usesGet() ? " with GET" : "");
    }
}
