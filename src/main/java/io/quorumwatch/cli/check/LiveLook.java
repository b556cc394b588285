package io.quorumwatch.cli.check;

import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.inspect.MissingSignal;
import io.quorumwatch.config.AgentConfig;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Looks once at everything that a configuration names, for {@code check --live}. */
@FunctionalInterface
public interface LiveLook {

    /**
     * Scrapes every member, including discovered ones, and reports the results one at a time. Blocks until all are reported.
     *
     * @throws CommandFailure when it cannot look at all
     */
    void lookAtAll(AgentConfig config, Told told);

    /** Who is told, on the caller's thread. */
    interface Told {

        /**
         * The sources of a cluster's members have been asked; comes before the looks.
         *
         * @param members how many members they have named beyond those that are configured
         * @param problems what stands in the way of others, one line each
         */
        void discovered(String watched, int members, List<String> problems);

        /** One target was looked at. */
        void looked(TargetLook look);

        /** Reports a finding about a whole cluster. Only a missing leader fails the check. */
        void warned(ConfigWarning warning);
    }

    /**
     * What one look gave.
     *
     * @param watched the cluster
     * @param member the member
     * @param took how long it took
     * @param failure the word of why there is no page; null when there is one
     * @param error more of why, for people; null when there is a page or no more is known
     * @param missing signals that the page does not give
     * @param hint how to correct the failure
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
            @Nullable String warning) {

        public TargetLook {
            missing = List.copyOf(missing);
        }
    }
}
