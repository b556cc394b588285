package io.quorumwatch.config;

import io.quorumwatch.internal.PemStores;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.KeyStoreException;
import org.jspecify.annotations.Nullable;

/**
 * Reads certificates and keys as Vert.x does when it serves or connects, so that what it would stumble over is a mistake in the
 * configuration, and what it takes is taken.
 *
 * @hidden
 */
public final class Pem {

    private final FilePaths files;

    Pem(FilePaths files) {
        this.files = files;
    }

    /**
     * The certificates of a file, as those to be trusted. Blocks.
     *
     * @throws IOException when it cannot be read, or has none
     */
    public static KeyStore authorities(Path file) throws IOException {
        Buffer content = content(file);
        try {
            return PemStores.trustStore(content);
        } catch (Exception broken) {
            throw new IOException("no PEM certificates found", broken);
        }
    }

    /** A file with certificates; null when the key is absent or has been complained about. */
    @Nullable
    Path certificates(@Nullable Setting setting) {
        Path file = files.credentials(setting);
        if (setting == null || file == null) {
            return null;
        }
        if (!files.readsSecrets()) {
            return file;
        }
        try {
            KeyStore unused = authorities(file);
            return file;
        } catch (IOException broken) {
            setting.refuse("no certificate in " + OneLine.of(file.toString()), "PEM certificates", null);
            return null;
        }
    }

    /** The file with the key of the first of the certificates; null when the key is absent or has been complained about. */
    @Nullable
    Path keyOf(@Nullable Path certificates, @Nullable Setting setting) {
        Path file = files.credentials(setting);
        if (setting == null || file == null || certificates == null) {
            return null;
        }
        if (!files.readsSecrets()) {
            return file;
        }
        try {
            KeyStore store = PemStores.keyStore(content(file), content(certificates));
            if (PemStores.keyMatches(store)) {
                return file;
            }
            // In the middle of a rotation the one is new already and the other is not.
            setting.refuse(
                    OneLine.of(file.toString()) + " does not match " + OneLine.of(certificates.toString()),
                    "the private key of the first certificate",
                    null);
        } catch (KeyStoreException noChain) {
            setting.refuse(
                    "the certificates in " + OneLine.of(certificates.toString()) + " do not form a chain",
                    "the leaf certificate first, followed by its issuers in order",
                    null);
        } catch (Exception broken) {
            setting.refuse(
                    "no key for " + OneLine.of(certificates.toString()) + " in " + OneLine.of(file.toString()),
                    "an unencrypted RSA or EC private key (PEM) that matches the first certificate",
                    null);
        }
        return null;
    }

    private static Buffer content(Path file) throws IOException {
        return Buffer.buffer(FilePaths.content(file));
    }
}
