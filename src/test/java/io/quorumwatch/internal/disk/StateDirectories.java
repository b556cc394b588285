package io.quorumwatch.internal.disk;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** One {@link StateDirectory} per path, so that a test can restart a store without handing over the lock. */
public final class StateDirectories {

    private static final Map<Path, StateDirectory> OPEN = new ConcurrentHashMap<>();

    private StateDirectories() {}

    public static StateDirectory of(Path path) {
        return OPEN.computeIfAbsent(path, StateDirectory::new);
    }
}
