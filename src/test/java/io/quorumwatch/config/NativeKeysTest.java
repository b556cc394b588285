package io.quorumwatch.config;

import io.quorumwatch.testing.WithNativeCrypto;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;

/** Every kind of key also loads with native cryptography. */
@Isolated("changes the security providers")
@ExtendWith(WithNativeCrypto.class)
class NativeKeysTest extends WebConfigLoaderTest {}
