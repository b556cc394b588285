package io.quorumwatch.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.config.MemberConfig.Access;
import io.quorumwatch.config.SecretText;
import io.quorumwatch.config.access.UrlHost;
import io.quorumwatch.config.discovery.KubernetesConfig;
import io.quorumwatch.internal.JsonStreams;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;

/** Finds the API server and the agent's credentials for it, in a kubeconfig or in the pod's service account. Blocks. */
final class Kubeconfig {

    private static final String SERVICE_ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount/";
    private static final int MAX_FILE_BYTES = 1 << 20;
    private static final ObjectMapper JSON = new ObjectMapper();

    private Kubeconfig() {}

    /** The URI of the result is the path of the server's URL. No error quotes a file's content. */
    static RequestOptions load(KubernetesConfig config, Map<String, String> environment) throws IOException {
        Path file = config.kubeconfig();
        if (file == null) {
            return serviceAccount(environment);
        }
        try {
            JsonNode root = JSON.valueToTree(new Yaml(new SafeConstructor(new LoaderOptions()))
                    .load(new ByteArrayInputStream(read(file).getBytes())));
            String name =
                    config.context() == null ? root.path("current-context").asText() : config.context();
            JsonNode context = named(root, "context", name);
            JsonNode user = !context.path("user").asText("").isEmpty()
                    ? named(root, "user", context.path("user").asText())
                    : JSON.missingNode();
            return options(named(root, "cluster", context.path("cluster").asText()), user, file);
        } catch (YAMLException | IllegalArgumentException invalid) {
            throw new IOException(file + " is not a valid kubeconfig");
        }
    }

    private static RequestOptions serviceAccount(Map<String, String> environment) throws IOException {
        String host = environment.get("KUBERNETES_SERVICE_HOST");
        if (host == null) {
            throw new IOException("the agent does not run in a pod; set discover.kubernetes.kubeconfig");
        }
        String server =
                "https://" + UrlHost.bracketed(host) + ":" + environment.getOrDefault("KUBERNETES_SERVICE_PORT", "443");
        return options(
                JSON.valueToTree(Map.of("server", server, "certificate-authority", "ca.crt")),
                JSON.valueToTree(Map.of("tokenFile", "token")),
                Path.of(SERVICE_ACCOUNT, "token"));
    }

    private static JsonNode named(JsonNode root, String kind, String name) throws IOException {
        return JsonStreams.values(root.path(kind + "s"))
                .filter(each -> each.path("name").asText().equals(name))
                .map(each -> each.path(kind))
                .findFirst()
                .orElseThrow(() -> new IOException("the kubeconfig has no " + kind + " \"" + name + "\""));
    }

    private static RequestOptions options(JsonNode cluster, JsonNode user, Path file) throws IOException {
        // Like kubectl, the agent ignores empty values.
        for (JsonNode entry : List.of(cluster, user)) {
            entry.properties().removeIf(field -> "".equals(field.getValue().textValue()));
        }
        for (String key : List.of("exec", "auth-provider", "username", "as", "proxy-url")) {
            if (user.hasNonNull(key) || cluster.hasNonNull(key)) {
                throw new IOException("the kubeconfig uses " + key
                        + ", which is not supported; connect directly, with a token or a client certificate");
            }
        }
        Endpoint server = Endpoint.of(
                URI.create(cluster.path("server").asText()),
                new Access(
                        null, null, null, null, cluster.path("tls-server-name").textValue(), false));
        boolean insecure = cluster.path("insecure-skip-tls-verify").asBoolean();
        ClientSSLOptions tls =
                new ClientSSLOptions().setTrustAll(insecure).setHostnameVerificationAlgorithm(insecure ? "" : "HTTPS");
        Buffer authority = pem(cluster, "certificate-authority", file);
        if (authority != null) {
            tls.setTrustOptions(new PemTrustOptions().addCertValue(authority));
        }
        Buffer certificate = pem(user, "client-certificate", file);
        Buffer key = pem(user, "client-key", file);
        if (certificate != null && key != null) {
            tls.setKeyCertOptions(
                    new PemKeyCertOptions().setCertValue(certificate).setKeyValue(key));
        }
        RequestOptions options = server.address(new RequestOptions())
                .setSslOptions(tls)
                .setURI(server.path().replaceFirst("/$", ""))
                .putHeader("Accept", "application/json")
                .putHeader("User-Agent", "quorumwatch");
        String token = user.hasNonNull("tokenFile")
                ? SecretText.of(read(file.resolveSibling(user.path("tokenFile").asText()))
                        .getBytes())
                : user.path("token").asText("").strip();
        if (!token.matches("[!-~]*")) {
            throw new IOException("the token contains an invalid character");
        }
        // Like kubectl, the agent sends no token over plain HTTP.
        return token.isEmpty() || !server.tls() ? options : options.putHeader("Authorization", "Bearer " + token);
    }

    private static @Nullable Buffer pem(JsonNode entry, String key, Path file) throws IOException {
        if (entry.hasNonNull(key + "-data")) {
            return Buffer.buffer(
                    Base64.getMimeDecoder().decode(entry.path(key + "-data").asText()));
        }
        return entry.hasNonNull(key) ? read(file.resolveSibling(entry.path(key).asText())) : null;
    }

    private static Buffer read(Path file) throws IOException {
        try (InputStream content = Files.newInputStream(file)) {
            return Buffer.buffer(content.readNBytes(MAX_FILE_BYTES));
        } catch (IOException unreadable) {
            throw new IOException("cannot read " + file, unreadable);
        }
    }
}
