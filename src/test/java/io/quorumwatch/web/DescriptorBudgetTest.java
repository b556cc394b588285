package io.quorumwatch.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DescriptorBudgetTest {

    @ParameterizedTest
    @CsvSource({"65536, 10000", "2700, 3", "8700, 3000"})
    void anAmpleLimitTakesNothingFromClients(int descriptors, int members) {
        assertThat(new DescriptorBudget(descriptors).connections(members, 0))
                .isGreaterThanOrEqualTo(WebLimits.DEFAULT.connections());
    }

    @ParameterizedTest
    @CsvSource({"1024, 3, 189", "1024, 103, 89", "4096, 1500, 228"})
    void clientsGetWhatTheMembersAndProbesLeave(int descriptors, int members, long connections) {
        assertThat(new DescriptorBudget(descriptors).connections(members, 0)).isEqualTo(connections);
    }

    @Test
    void subscribersCannotTakeTheLastConnections() {
        assertThat(new DescriptorBudget(256).connections(3, 40)).isEqualTo(40 + DescriptorBudget.MIN_CONNECTIONS);
    }

    @Test
    void aRuntimeWithoutJdkManagementHasNoLimit() throws Exception {
        ClassLoader runtime = new ClassLoader(null) {
            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                if (name.startsWith("com.sun.management.")) {
                    throw new ClassNotFoundException(name);
                }
                return super.loadClass(name, resolve);
            }
        };
        URL classes =
                DescriptorBudget.class.getProtectionDomain().getCodeSource().getLocation();
        try (URLClassLoader loader = new URLClassLoader(new URL[] {classes}, runtime)) {
            Method ofProcess =
                    loader.loadClass(DescriptorBudget.class.getName()).getDeclaredMethod("ofProcess");
            ofProcess.setAccessible(true);

            assertThat(ofProcess.invoke(null)).hasToString(new DescriptorBudget(Integer.MAX_VALUE).toString());
        }
    }
}
