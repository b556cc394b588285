package io.quorumwatch.source.discovery;

import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.discovery.DiscoverConfig;
import io.quorumwatch.internal.time.AgentClock;
import java.time.Duration;
import java.util.List;

/** Reads a cluster's {@code file_sd} files once, as a starting agent would. Blocks, and sends no DNS query. */
public final class FileDiscovery {

    private FileDiscovery() {}

    /** The configured members followed by the discovered ones, and the problems of the files. */
    public static Found read(
            List<MemberConfig> configured, DiscoverConfig config, MemberTerms terms, AgentClock clock) {
        FileSource files = FileSource.of(config, terms, new DirectoryListings(Duration.ZERO, clock));
        return MemberMerge.of(configured, List.of(files.poll()));
    }
}
