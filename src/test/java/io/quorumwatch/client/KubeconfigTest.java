package io.quorumwatch.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.config.discovery.KubernetesConfig;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.PemKeyCertOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KubeconfigTest {

    private static final String FILE = """
            current-context: a
            contexts: [{name: a, context: {cluster: one, user: me}}, {name: b, context: {cluster: two, user: me}}]
            clusters:
              - {name: one, cluster: {server: "https://10.0.0.1:6443/", tls-server-name: kubernetes}}
              - {name: two, cluster: {server: "http://proxy.test/k8s/c-1"}}
            users: [{name: me, user: %s}]
            """;

    @TempDir
    private Path directory;

    private RequestOptions load(byte[] content, String context) throws IOException {
        Path file = Files.write(directory.resolve("config"), content);
        return Kubeconfig.load(
                new KubernetesConfig("storage", "app", "2379", null, null, null, file, context), Map.of());
    }

    private RequestOptions load(String user, String context) throws IOException {
        return load(FILE.formatted(user).getBytes(StandardCharsets.UTF_8), context);
    }

    @Test
    void usesTheCurrentContextAndFilesBesideIt() throws IOException {
        Files.writeString(directory.resolve("token"), "s3cret\n");
        Files.writeString(directory.resolve("key"), "KEY");

        RequestOptions options = load(
                "{tokenFile: token, client-certificate-data: Q0VSVA==, client-key: key, exec: null, username: ''}",
                null);

        assertThat(options.getServer()).hasToString("10.0.0.1:6443");
        assertThat(options.getHost()).isEqualTo("kubernetes");
        assertThat(options.getHeaders().get("Host")).isEqualTo("10.0.0.1:6443");
        assertThat(options.getURI()).isEmpty();
        assertThat(options.getHeaders().get("Authorization")).isEqualTo("Bearer s3cret");
        PemKeyCertOptions identity = (PemKeyCertOptions) options.getSslOptions().getKeyCertOptions();
        assertThat(identity.getCertValue() + " " + identity.getKeyValue()).isEqualTo("CERT KEY");
    }

    @Test
    void ignoresEmptyValues() throws IOException {
        RequestOptions options =
                load("{token: s3cret, tokenFile: '', client-key: '', client-certificate-data: ''}", null);

        assertThat(options.getHeaders().get("Authorization")).isEqualTo("Bearer s3cret");
        assertThat(options.getSslOptions().getKeyCertOptions()).isNull();
    }

    @Test
    void keepsAPathPrefixAndSendsNoTokenOverPlainHttp() throws IOException {
        RequestOptions options = load("{token: s3cret}", "b");

        assertThat(options.getURI()).isEqualTo("/k8s/c-1");
        assertThat(options.getHeaders().get("Authorization")).isNull();
    }

    /** A redirection in Windows PowerShell writes UTF-16. */
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsAFileWithAByteOrderMarkAndCarriageReturns(String charset) throws IOException {
        byte[] content = ("\uFEFF" + FILE.formatted("{token: s3cret}").replace("\n", "\r\n")).getBytes(charset);

        assertThat(load(content, null).getHeaders().get("Authorization")).isEqualTo("Bearer s3cret");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {exec: {command: s3cret}}         | a | uses exec, which is not supported
            {token: s3cret}                   | c | has no context "c"
            {token: "s3cret                   | a | is not a valid kubeconfig
            {token: "s3cret x"}               | a | invalid character
            {client-key: missing}             | a | cannot read
            """)
    void anErrorSaysWhatIsWrongAndQuotesNoSecret(String user, String context, String error) {
        assertThatThrownBy(() -> load(user, context))
                .hasMessageContaining(error)
                .hasMessageNotContaining("s3cret");
    }

    @Test
    void outsideAPodAKubeconfigIsRequired() {
        KubernetesConfig config = new KubernetesConfig("storage", "app", "2379", null, null, null, null, null);

        assertThatThrownBy(() -> Kubeconfig.load(config, Map.of()))
                .hasMessageContaining("set discover.kubernetes.kubeconfig");
    }
}
