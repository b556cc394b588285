package io.quorumwatch.fleet.transport;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.config.FleetConfig;
import io.quorumwatch.internal.time.AgentClock;
import io.vertx.core.Vertx;
import java.net.URL;
import java.net.URLClassLoader;
import org.junit.jupiter.api.Test;

class FleetTransportsTest {

    @Test
    void namesTheMissingDependency() throws Exception {
        URL[] withoutHazelcast = {location(FleetTransports.class), location(Vertx.class)};
        try (URLClassLoader loader = new URLClassLoader(withoutHazelcast, ClassLoader.getPlatformClassLoader())) {
            var create = loader.loadClass(FleetTransports.class.getName())
                    .getMethod(
                            "create",
                            loader.loadClass(FleetConfig.class.getName()),
                            loader.loadClass(AgentClock.class.getName()));

            assertThatThrownBy(() -> create.invoke(null, null, null))
                    .cause()
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("add the dependencies io.vertx:vertx-hazelcast");
        }
    }

    private static URL location(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }
}
