package io.quorumwatch.lab.testbed;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A certificate authority that issues one certificate per host, and client certificates for the agent and the lab. */
public final class PeerCertificates {

    private static final String NEW_KEY = "-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes";

    private static final String AGENT = "agent";
    private static final String CHECK = "check";
    private static final String CLIENT = "client";
    private static final char[] PASSWORD = "lab".toCharArray();

    private final Path directory;
    private final String names;
    private final SSLContext clientContext;

    public PeerCertificates(Testbed testbed, String... dnsNames) {
        names = Stream.of(dnsNames).map(name -> ",DNS:" + name).collect(Collectors.joining());
        directory = testbed.files();
        Commands.run(
                "cd %s; openssl req -x509 %s -subj /CN=lab -days 365 -keyout ca.key -out ca.crt", directory, NEW_KEY);
        for (Host host : testbed.hosts()) {
            request(host.name());
            renew(host);
        }
        for (String client : List.of(AGENT, CHECK, CLIENT)) {
            request(client);
            issue(client, Testbed.CLIENT_ADDRESS, 365);
        }
        clientContext = loadClient();
    }

    /** The {@code tls} key of the cluster in the agent's configuration. */
    public String agentSetting() {
        return setting(AGENT);
    }

    /** A {@code tls} key for {@code write-check} alone. */
    public String checkSetting() {
        return setting(CHECK);
    }

    private String setting(String name) {
        return "tls: {ca-file: %1$s/ca.crt, cert-file: %1$s/%2$s.crt, key-file: %1$s/%2$s.key}"
                .formatted(directory, name);
    }

    /** Trusts only this authority, and presents a certificate with the common name {@code client}. */
    public SSLContext clientContext() {
        return clientContext;
    }

    /** Replaces the agent's certificate with one that claims to be from the authority, but has another signature. */
    public Undo distrustAgent() {
        return distrust(AGENT);
    }

    public Undo distrustCheck() {
        return distrust(CHECK);
    }

    private Undo distrust(String name) {
        Commands.run(
                "cd %s; openssl req -x509 -key %2$s.key -subj /CN=lab -days 365 -out %2$s.new; mv %2$s.new %2$s.crt",
                directory, name);
        return () -> issue(name, Testbed.CLIENT_ADDRESS, 365);
    }

    private SSLContext loadClient() {
        Commands.run(
                "cd %s; openssl pkcs12 -export -in client.crt -inkey client.key -passout pass:lab -out client.p12",
                directory);
        try (InputStream authority = Files.newInputStream(authority())) {
            KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
            keys.init(KeyStore.getInstance(directory.resolve("client.p12").toFile(), PASSWORD), PASSWORD);
            KeyStore trusted = KeyStore.getInstance("PKCS12");
            trusted.load(null, null);
            trusted.setCertificateEntry(
                    "lab", CertificateFactory.getInstance("X.509").generateCertificate(authority));
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(trusted);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
            // A resumed session would hide an expired certificate.
            context.getClientSessionContext().setSessionTimeout(1);
            return context;
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private void request(String name) {
        Commands.run("cd %s; openssl req %s -subj /CN=%3$s -keyout %3$s.key -out %3$s.csr", directory, NEW_KEY, name);
    }

    public Path authority() {
        return directory.resolve("ca.crt");
    }

    public Path certificate(Host host) {
        return directory.resolve(host.name() + ".crt");
    }

    public Path key(Host host) {
        return directory.resolve(host.name() + ".key");
    }

    /** Replaces the certificate with one that expires within a second. */
    public Undo expire(Host host) {
        issue(host.name(), host.address(), 0);
        return () -> renew(host);
    }

    /** Replaces the certificate with one for an address that is reserved for documentation. */
    public Undo misname(Host host) {
        issue(host.name(), "192.0.2.1", 365);
        return () -> renew(host);
    }

    /** Replaces the certificates with those of a new intermediate authority, whose own the files lack. */
    public Undo omitIntermediate(List<Host> hosts) {
        request("intermediate");
        String sign =
                "cd %1$s; openssl x509 -req -in %2$s.csr -CA %3$s.crt -CAkey %3$s.key -CAcreateserial -days 365 -extfile %2$s.ext -out %2$s.crt";
        Commands.run("echo basicConstraints=CA:TRUE >%s/intermediate.ext", directory);
        Commands.run(sign, directory, "intermediate", "ca");
        hosts.forEach(host -> Commands.run(sign, directory, host.name(), "intermediate"));
        return () -> hosts.forEach(host -> Commands.run("cat %s/intermediate.crt >>%s", directory, certificate(host)));
    }

    /** Adds that authority to the agent's {@code ca-file}. The lab's client does not read the file again. */
    public void trustIntermediate() {
        Commands.run("cat %s/intermediate.crt >>%s", directory, authority());
    }

    private void renew(Host host) {
        issue(host.name(), host.address() + ",DNS:" + host.dnsName(), 365);
    }

    private void issue(String name, String address, int days) {
        Commands.run("""
                cd %1$s
                printf 'subjectAltName=IP:%3$s\\nextendedKeyUsage=serverAuth,clientAuth\\n' >%2$s.ext
                openssl x509 -req -in %2$s.csr -CA ca.crt -CAkey ca.key -CAcreateserial -days %4$d -extfile %2$s.ext -out %2$s.new
                mv %2$s.new %2$s.crt
                """, directory, name, address + names, days);
    }
}
