package io.quorumwatch.internal;

import io.vertx.core.Future;
import java.net.InetAddress;
import java.util.List;

/** Finds the addresses of a host without blocking. */
@FunctionalInterface
public interface HostLookup {

    /** Succeeds with at least one address, the preferred one first. */
    Future<List<InetAddress>> addresses(String host);
}
