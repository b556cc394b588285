package io.quorumwatch.measure;

import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.ChildProcess;
import io.quorumwatch.testing.process.WorkDirectory;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;

/** A new authority with a server's and a client's certificate for 127.0.0.1. The keys are RSA 2048, as kubeadm's are. */
final class Certificates implements AutoCloseable {

    private static final String SCRIPT = """
            issue() { name=$1; shift; openssl req -x509 -newkey rsa:2048 -nodes -subj "/O=$name" -keyout "$name.key" -out "$name.crt" "$@"; }
            issue ca
            for leaf in server client; do
              issue "$leaf" -CA ca.crt -CAkey ca.key -addext basicConstraints=CA:FALSE -addext subjectAltName=IP:127.0.0.1
            done
            """;

    private final WorkDirectory files = WorkDirectory.create("certificates");

    Certificates() {
        try (ChildProcess openssl =
                ChildProcess.start("openssl", files.path(), Map.of(), List.of("sh", "-ec", SCRIPT))) {
            var unused = openssl.awaitSuccess(Waiting.LIMIT);
        }
    }

    /** Whether the second server accepts a session of the first, which spares a client most of the handshake. */
    boolean resumes(String first, String second) {
        String script = """
                connect() { printf 'GET /version HTTP/1.0\\r\\n\\r\\n' | openssl s_client -ign_eof -cert client.crt -key client.key -connect "$@" 2>&1 || true; }
                connect "$1" -sess_out session >/dev/null
                test -s session
                connect "$2" -sess_in session >second
                """;
        try (ChildProcess openssl = ChildProcess.start(
                "openssl", files.path(), Map.of(), List.of("sh", "-ec", script, "sh", first, second))) {
            var unused = openssl.awaitSuccess(Waiting.LIMIT);
            return Files.readString(files.path().resolve("second"), StandardCharsets.ISO_8859_1)
                    .contains("\nReused, ");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String file(String name) {
        return files.path().resolve(name).toAbsolutePath().toString();
    }

    /** The client's files, under the keys of the agent ("-") or of Prometheus ("_"). */
    JsonObject client(String separator) {
        return JsonObject.of(
                "ca" + separator + "file",
                file("ca.crt"),
                "cert" + separator + "file",
                file("client.crt"),
                "key" + separator + "file",
                file("client.key"));
    }

    @Override
    public void close() {
        files.close();
    }
}
