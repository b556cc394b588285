package io.quorumwatch.internal;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.cfg.PackageVersion;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Checks the host's versions of Vert.x and Jackson. It names Vert.x's internal types as text, so it loads with any version. */
public final class VertxSupport {

    /** The minor version that the agent is built and tested with. */
    static final String SUPPORTED = "5.2";

    /** The older minor version on which {@code src/it/host} also runs. */
    static final String PARTLY_TESTED = "5.1";

    private static final int OLDEST_JACKSON_MINOR = 18;

    static final List<String> INTERNAL_TYPES = List.of(
            "io.vertx.core.http.impl.HttpClientConnection",
            "io.vertx.core.internal.ContextInternal",
            "io.vertx.core.internal.VertxBootstrap",
            "io.vertx.core.internal.VertxInternal",
            "io.vertx.core.internal.WorkerExecutorInternal",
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

    private static final Set<String> CHECKED_FEATURES = ConcurrentHashMap.newKeySet();

    private VertxSupport() {}

    /**
     * Logs a warning if the minor version of Vert.x is untested, or if Jackson is too old.
     *
     * @throws IllegalStateException if an internal type is absent
     */
    public static void check() {
        warn("vertx_version_untested", check(VertxSupport.class.getClassLoader()));
        warn("jackson_too_old", checkJackson("jackson-core", new JsonFactory().version()));
        warn("jackson_too_old", checkJackson("jackson-databind", PackageVersion.VERSION));
    }

    /** Logs a warning, once, if this feature was not tested on the host's Vert.x although the rest of the agent was. */
    public static void checkFeature(String feature) {
        if (CHECKED_FEATURES.add(feature)) {
            warn("vertx_version_untested", checkFeature(VertxSupport.class.getClassLoader(), feature));
        }
    }

    static @Nullable String checkFeature(ClassLoader loader, String feature) {
        String found = version(loader);
        return found.startsWith(PARTLY_TESTED + ".")
                ? "found Vert.x " + found + ", but " + feature + " is tested only on " + SUPPORTED
                : null;
    }

    static @Nullable String checkJackson(String artifact, com.fasterxml.jackson.core.Version found) {
        return found.getMajorVersion() == 2 && found.getMinorVersion() < OLDEST_JACKSON_MINOR
                ? "found " + artifact + " " + found + ", but Quorumwatch needs 2." + OLDEST_JACKSON_MINOR + " or newer"
                : null;
    }

    private static void warn(String event, @Nullable String warning) {
        if (warning != null) {
            LoggerFactory.getLogger(VertxSupport.class)
                    .atWarn()
                    .addKeyValue("error", warning)
                    .log(event);
        }
    }

    /** Returns the warning, or null for a tested version. */
    static @Nullable String check(ClassLoader loader) {
        String found = version(loader);
        // Looking for the class files spares an agent without PostgreSQL checks the loading of that client.
        boolean hasPostgres = loader.getResource("io/vertx/pgclient/PgConnection.class") != null;
        List<String> absent = INTERNAL_TYPES.stream()
                .filter(type -> hasPostgres || type.startsWith("io.vertx.core."))
                .filter(type -> loader.getResource(type.replace('.', '/') + ".class") == null)
                .toList();
        String versions = "found Vert.x " + found + ", but Quorumwatch supports " + PARTLY_TESTED + " and " + SUPPORTED;
        if (!absent.isEmpty()) {
            throw new IllegalStateException(versions + "; the class path lacks " + String.join(", ", absent));
        }
        return found.startsWith(SUPPORTED + ".") || found.startsWith(PARTLY_TESTED + ".") ? null : versions;
    }

    private static String version(ClassLoader loader) {
        try (InputStream file = loader.getResourceAsStream("META-INF/vertx/vertx-version.txt")) {
            return file == null ? UNKNOWN : new String(file.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException unreadable) {
            return UNKNOWN;
        }
    }
}
