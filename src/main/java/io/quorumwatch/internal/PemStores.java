package io.quorumwatch.internal;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.impl.KeyStoreHelper;
import java.security.KeyStore;
import java.util.List;
import java.util.stream.Stream;

/** Parses PEM exactly as Vert.x does. The public PEM options need a Vert.x instance, which configuration loading does not have. */
public final class PemStores {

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
}
