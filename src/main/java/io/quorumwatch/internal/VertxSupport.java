package io.quorumwatch.internal;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Checks that the host's Vert.x has the internal types that this package uses. It names them as text, so it loads with any version. */
public final class VertxSupport {

    /** The minor version that the agent is built and tested with. */
    static final String SUPPORTED = "5.2";

    static final List<String> INTERNAL_TYPES = List.of(
            "io.vertx.core.http.impl.HttpClientConnection",
            "io.vertx.core.internal.ContextInternal",
            "io.vertx.core.internal.VertxBootstrap",
            "io.vertx.core.internal.VertxInternal",
            "io.vertx.core.internal.http.HttpServerRequestInternal",
            "io.vertx.core.internal.http.HttpServerRequestWrapper",
            "io.vertx.core.internal.http.WebSocketInternal",
            "io.vertx.core.internal.net.NetSocketInternal",
            "io.vertx.core.internal.resolver.NameResolver",
            "io.vertx.core.net.impl.ConnectionBase",
            "io.vertx.core.net.impl.KeyStoreHelper",
            "io.vertx.pgclient.impl.PgSocketConnection",
            "io.vertx.pgclient.impl.codec.PgCodec",
            "io.vertx.sqlclient.internal.SqlConnectionInternal");

    private static final String UNKNOWN = "of an unknown version";

    private VertxSupport() {}

    /**
     * Logs a warning if Vert.x has another minor version.
     *
     * @throws IllegalStateException if an internal type is absent
     */
    public static void check() {
        String warning = check(VertxSupport.class.getClassLoader());
        if (warning != null) {
            LoggerFactory.getLogger(VertxSupport.class)
                    .atWarn()
                    .addKeyValue("error", warning)
                    .log("vertx_version_untested");
        }
    }

    /** Returns the warning, or null for the supported version. */
    static @Nullable String check(ClassLoader loader) {
        String found = version(loader);
        // Looking for the class files spares an agent without PostgreSQL checks the loading of that client.
        boolean hasPostgres = loader.getResource("io/vertx/pgclient/PgConnection.class") != null;
        List<String> absent = INTERNAL_TYPES.stream()
                .filter(type -> hasPostgres || type.startsWith("io.vertx.core."))
                .filter(type -> loader.getResource(type.replace('.', '/') + ".class") == null)
                .toList();
        String versions = "found Vert.x " + found + ", but Quorumwatch supports " + SUPPORTED;
        if (!absent.isEmpty()) {
            throw new IllegalStateException(versions + "; the class path lacks " + String.join(", ", absent));
        }
        return found.startsWith(SUPPORTED + ".") ? null : versions;
    }

    private static String version(ClassLoader loader) {
        try (InputStream file = loader.getResourceAsStream("META-INF/vertx/vertx-version.txt")) {
            return file == null ? UNKNOWN : new String(file.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException unreadable) {
            return UNKNOWN;
        }
    }
}
