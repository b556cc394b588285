package io.quorumwatch.cli.check;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The TLS and authentication options of {@code init}. Each has the name of its configuration key. */
final class AccessOptions {

    @Option(
            names = "--ca-file",
            paramLabel = "FILE",
            description = "CA certificates (PEM) to trust; default: Java's trust store")
    private @Nullable Path caFile;

    @Option(names = "--cert-file", paramLabel = "FILE", description = "Client certificate (PEM)")
    private @Nullable Path certFile;

    @Option(names = "--key-file", paramLabel = "FILE", description = "Key of the client certificate")
    private @Nullable Path keyFile;

    @Option(names = "--server-name", paramLabel = "NAME", description = "Name expected in the members' certificates")
    private @Nullable String serverName;

    @Option(names = "--bearer-token-file", paramLabel = "FILE", description = "File with a bearer token")
    private @Nullable Path bearerTokenFile;

    @Option(names = "--username", paramLabel = "NAME", description = "User for basic authentication")
    private @Nullable String username;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "File with the password for basic authentication")
    private @Nullable Path passwordFile;

    @Option(names = "--insecure-skip-verify", description = "Do not verify the members' certificates")
    private boolean insecure;

    /** Whether requests carry a token, a password or a client certificate. */
    boolean hasCredentials() {
        return bearerTokenFile != null || username != null || certFile != null;
    }

    /** The options as keys of a cluster. Paths are absolute, so that the configuration can be saved anywhere. */
    Map<String, Object> settings() {
        Map<String, Object> tls = new LinkedHashMap<>();
        put(tls, "ca-file", caFile);
        put(tls, "cert-file", certFile);
        put(tls, "key-file", keyFile);
        put(tls, "server-name", serverName);
        put(tls, "insecure-skip-verify", insecure ? true : null);
        Map<String, Object> basic = new LinkedHashMap<>();
        put(basic, "username", username);
        put(basic, "password-file", passwordFile);
        Map<String, Object> settings = new LinkedHashMap<>();
        put(settings, "tls", tls.isEmpty() ? null : tls);
        put(settings, "basic-auth", basic.isEmpty() ? null : basic);
        put(settings, "bearer-token-file", bearerTokenFile);
        return settings;
    }

    private static void put(Map<String, Object> settings, String key, @Nullable Object value) {
        if (value != null) {
            settings.put(key, value instanceof Path file ? file.toAbsolutePath().toString() : value);
        }
    }
}
