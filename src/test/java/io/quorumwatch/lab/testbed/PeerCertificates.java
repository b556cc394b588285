package io.quorumwatch.lab.testbed;

import java.nio.file.Path;

/** A certificate authority that issues one peer certificate per host. */
public final class PeerCertificates {

    private static final String NEW_KEY = "-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes";

    private final Path directory;

    public PeerCertificates(Testbed testbed) {
        directory = testbed.files();
        Commands.run(
                "cd %s; openssl req -x509 %s -subj /CN=lab -days 365 -keyout ca.key -out ca.crt", directory, NEW_KEY);
        for (Host host : testbed.hosts()) {
            Commands.run(
                    "cd %s; openssl req %s -subj /CN=%3$s -keyout %3$s.key -out %3$s.csr",
                    directory, NEW_KEY, host.name());
            renew(host);
        }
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
        issue(host, host.address(), 0);
        return () -> renew(host);
    }

    /** Replaces the certificate with one for an address that is reserved for documentation. */
    public Undo misname(Host host) {
        issue(host, "192.0.2.1", 365);
        return () -> renew(host);
    }

    private void renew(Host host) {
        issue(host, host.address(), 365);
    }

    private void issue(Host host, String address, int days) {
        Commands.run("""
                cd %1$s
                printf 'subjectAltName=IP:%3$s\\nextendedKeyUsage=serverAuth,clientAuth\\n' >%2$s.ext
                openssl x509 -req -in %2$s.csr -CA ca.crt -CAkey ca.key -CAcreateserial -days %4$d -extfile %2$s.ext -out %2$s.new
                mv %2$s.new %2$s.crt
                """, directory, host.name(), address, days);
    }
}
