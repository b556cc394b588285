package io.quorumwatch.lab.hashicorp;

import io.quorumwatch.lab.recovery.Recoverable;
import io.quorumwatch.lab.testbed.Commands;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Undo;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the three systems share: a token file for the agent, and mutual TLS in a secure testbed. */
interface Secured extends Recoverable {

    default String scheme() {
        return testbed().isSecure() ? "https" : "http";
    }

    /** The template with the authority, certificate and key of this member, or nothing without TLS. */
    default String tls(Host member, int port, String template, String... dnsNames) {
        if (!testbed().isSecure()) {
            return "";
        }
        var certificates = testbed().certificates(dnsNames);
        member.useTls(port, certificates);
        return template.formatted(certificates.authority(), certificates.certificate(member), certificates.key(member));
    }

    /** These variables, and the client's TLS settings under their usual names. */
    default Map<String, String> withTls(String prefix, Map<String, String> variables) {
        Map<String, String> all = new HashMap<>(variables);
        all.put(prefix + "_CACERT", testbed().files() + "/ca.crt");
        all.put(prefix + "_CLIENT_CERT", testbed().files() + "/client.crt");
        all.put(prefix + "_CLIENT_KEY", testbed().files() + "/client.key");
        return all;
    }

    default Path tokenFile() {
        return testbed().files().resolve("token");
    }

    default void saveToken(String token) {
        try {
            Files.writeString(tokenFile(), token);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The secret of the agent's token. */
    default String savedToken() {
        try {
            return Files.readString(tokenFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a new token with the agent's policy. */
    String issueAgentToken();

    void revoke(String token);

    @Override
    default Optional<Runnable> revocableSecret(Path files) {
        String token = issueAgentToken();
        Commands.run("printf %s >%s", token, files.resolve(tokenFile().getFileName()));
        return Optional.of(() -> revoke(token));
    }

    /** Replaces the rules of the agent's policy with those of the manual, with or without the one for the write check. */
    void allowWriteCheck(boolean allowed);

    /** Replaces the rules of the policy with which the lab's client writes. */
    void allowClient(boolean allowed);

    @Override
    default Undo rejectWriteCheck() {
        allowWriteCheck(false);
        return () -> allowWriteCheck(true);
    }

    @Override
    default Undo lockOutClients() {
        allowClient(false);
        return Undo.all(List.of(rejectWriteCheck(), () -> allowClient(true)));
    }

    @Override
    default List<String> settings() {
        List<String> settings = new ArrayList<>();
        if (Files.exists(tokenFile())) {
            settings.add("bearer-token-file: " + tokenFile());
        }
        if (testbed().isSecure()) {
            settings.add(testbed().certificates().agentSetting());
        }
        return settings;
    }

    @Override
    default void reloadCertificates(Host member) {
        Commands.run("kill -HUP %d", member.pid());
    }
}
