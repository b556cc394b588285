package io.quorumwatch.cli.agent;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.quorumwatch.internal.HostLookup;
import io.vertx.core.Future;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Asks the C library for a host. That blocks, so it has its own threads, which a silent name server cannot take from other work. */
final class SystemLookup implements HostLookup {

    private static final int THREADS = 8;
    private static final int MAX_QUEUED = 256;

    private final Map<String, Future<List<InetAddress>>> running = new ConcurrentHashMap<>();
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            1,
            TimeUnit.MINUTES,
            new LinkedBlockingQueue<>(MAX_QUEUED),
            new DefaultThreadFactory("system-lookup", true));

    SystemLookup() {
        threads.allowCoreThreadTimeOut(true);
    }

    /** Concurrent callers share one lookup. */
    @Override
    public Future<List<InetAddress>> addresses(String host) {
        Future<List<InetAddress>> lookup = running.computeIfAbsent(host, this::start);
        return lookup.andThen(ended -> running.remove(host, lookup));
    }

    private Future<List<InetAddress>> start(String host) {
        return Future.future(result -> threads.execute(() -> {
            try {
                result.complete(List.of(InetAddress.getAllByName(host)));
            } catch (UnknownHostException | RuntimeException e) {
                result.fail(e);
            }
        }));
    }
}
