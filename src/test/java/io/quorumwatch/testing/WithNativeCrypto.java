package io.quorumwatch.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorumwatch.cli.agent.NativeCrypto;
import java.io.IOException;
import java.nio.file.Path;
import java.security.Provider;
import java.security.Security;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Runs each test with the executable's crypto provider first. The test class must be isolated. */
public final class WithNativeCrypto implements BeforeEachCallback, AfterEachCallback {

    private @Nullable Provider provider;

    @Override
    public void beforeEach(ExtensionContext context) throws IOException {
        assumeTrue(System.getProperty("os.name").equals("Linux"));
        if (provider == null) {
            assertThat(NativeCrypto.tryInstall(
                            Path.of("target/quorumwatch.jar").toUri().toURL()))
                    .isNull();
            provider = Security.getProvider(NativeCrypto.PROVIDER);
        } else {
            Security.insertProviderAt(provider, 1);
        }
        assertThat(Security.getProviders()[0].getName()).isEqualTo(NativeCrypto.PROVIDER);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        Security.removeProvider(NativeCrypto.PROVIDER);
    }
}
