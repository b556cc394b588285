package io.quorumwatch.source.discovery;

import io.quorumwatch.internal.time.AgentClock;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Shares directory listings between clusters for a short time. Without it, N clusters with a wildcard in the same directory would read
 * N × N entries per poll. Thread-safe; blocks.
 */
final class DirectoryListings {

    private static final int MAX_ENTRIES = 200_000;

    private record Listing(SortedMap<String, Path> files, long readAtNanos) {}

    private final Map<Path, Listing> listings = new ConcurrentHashMap<>();
    private final Duration maxAge;
    private final AgentClock clock;

    DirectoryListings(Duration maxAge, AgentClock clock) {
        this.maxAge = maxAge;
        this.clock = clock;
    }

    /** Returns the sorted files of the directory whose names start with the prefix. */
    Stream<Path> files(Path directory, String prefix) throws IOException {
        Listing listing = listings.get(directory);
        if (listing == null || clock.nanos() - listing.readAtNanos() >= maxAge.toNanos()) {
            listing = new Listing(read(directory), clock.nanos());
            listings.put(directory, listing);
        }
        return listing.files().subMap(prefix, prefix + Character.MAX_VALUE).values().stream();
    }

    /** Discards all listings, so that a reload sees files that were written just before it. */
    void clear() {
        listings.clear();
    }

    private static SortedMap<String, Path> read(Path directory) throws IOException {
        SortedMap<String, Path> files = new TreeMap<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            for (Path entry : entries) {
                files.put(String.valueOf(entry.getFileName()), entry);
                if (files.size() > MAX_ENTRIES) {
                    throw new IOException("more than " + MAX_ENTRIES + " directory entries");
                }
            }
        }
        return files;
    }
}
