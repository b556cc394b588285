package io.quorumwatch.cli.check;

import io.quorumwatch.cli.inspect.MissingSignal;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.server.WebConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How {@code check} tells what it found. */
interface ConfigReport {

    /** The file is right and means this. */
    void understood(Path file, AgentConfig config, @Nullable WebConfig web, boolean discoveryValid);

    /** The file is wrong. Returns false when that is left to standard error. */
    boolean refused(InvalidConfigException invalid);

    /** This is right, and may not do what is expected of it. */
    void warned(ConfigWarning warning);

    /** Members of a cluster were looked for. */
    void discovered(String watched, int members, List<String> problems);

    /** One target was looked at. */
    void looked(TargetLook look);

    /** Every member has been scraped. */
    default void finished(boolean passed) {}

    /**
     * The result of one scrape.
     *
     * @param watched the cluster
     * @param member the member
     * @param took how long it took
     * @param failure the word of why there is no page; null when there is one
     * @param error more of why, for people; null when there is a page or no more is known
     * @param missing signals that the page does not give
     * @param hint how to correct the failure, or to supply the missing signals
     * @param warning a defect of the response that does not fail the check
     */
    record TargetLook(
            String watched,
            String member,
            Duration took,
            @Nullable String failure,
            @Nullable String error,
            List<MissingSignal> missing,
            @Nullable String hint,
            @Nullable String warning) {}
}
