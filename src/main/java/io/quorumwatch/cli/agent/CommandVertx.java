package io.quorumwatch.cli.agent;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.concurrent.TimeUnit;

/** Creates the Vert.x instance of a command that sends a few requests and exits. */
public final class CommandVertx {

    private CommandVertx() {}

    /** Blocked threads are not reported: on a busy host, class loading alone would fill the terminal with warnings and stack traces. */
    public static Vertx create() {
        Vertx vertx = Vertx.vertx(new VertxOptions()
                .setAddressResolverOptions(SystemResolver.options())
                .setBlockedThreadCheckInterval(1)
                .setBlockedThreadCheckIntervalUnit(TimeUnit.DAYS));
        SystemResolver.addFallback(vertx);
        return vertx;
    }
}
