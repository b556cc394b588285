package io.quorumwatch.internal;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.impl.KeyStoreHelper;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;

/** Parses PEM exactly as Vert.x does. The public PEM options need a Vert.x instance, which configuration loading does not have. */
public final class PemStores {

    private static final byte[] PROBE = "a probe".getBytes(StandardCharsets.US_ASCII);

    private PemStores() {}

    /** Returns a trust store with the certificates. */
    public static KeyStore trustStore(Buffer certificates) throws Exception {
        return KeyStoreHelper.loadCA(Stream.of(certificates));
    }

    /** Returns a key store with one entry, protected by {@link #password()}. */
    public static KeyStore keyStore(Buffer key, Buffer certificates) throws Exception {
        return KeyStoreHelper.loadKeyCert(List.of(key), List.of(certificates));
    }

    /** Returns the fixed password of these in-memory key stores. */
    public static char[] password() {
        return KeyStoreHelper.DUMMY_PASSWORD.toCharArray();
    }

    /** Returns the first certificate of a {@link #keyStore}. */
    public static X509Certificate leaf(KeyStore store) throws GeneralSecurityException {
        return (X509Certificate) store.getCertificate(store.aliases().nextElement());
    }

    /** Whether the key of a {@link #keyStore} belongs to its first certificate. */
    public static boolean keyMatches(KeyStore store) throws GeneralSecurityException {
        PrivateKey key = (PrivateKey) store.getKey(store.aliases().nextElement(), password());
        Signature signature = Signature.getInstance(
                key.getAlgorithm().equals("EC") ? "SHA256withECDSA" : "SHA256with" + key.getAlgorithm());
        signature.initSign(key);
        signature.update(PROBE);
        byte[] signed = signature.sign();
        signature.initVerify(leaf(store).getPublicKey());
        signature.update(PROBE);
        return verifies(signature, signed);
    }

    private static boolean verifies(Signature signature, byte[] signed) {
        try {
            return signature.verify(signed);
        } catch (GeneralSecurityException ofAnotherSize) {
            return false;
        }
    }
}
