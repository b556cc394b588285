package io.quorumwatch.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.fasterxml.jackson.core.util.VersionUtil;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class VertxSupportTest {

    private static final Pattern IMPORT = Pattern.compile("import (io\\.vertx\\..*\\.(impl|internal)\\..*);");

    @Test
    void theVersionOfTheBuildIsTheSupportedOne() {
        assertThat(VertxSupport.check(getClass().getClassLoader())).isNull();
    }

    @Test
    void everyImportedInternalTypeIsChecked() throws IOException {
        Set<String> imported = new TreeSet<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java/io/quorumwatch/internal"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                IMPORT.matcher(Files.readString(file)).results().forEach(match -> imported.add(match.group(1)));
            }
        }
        assertThat(VertxSupport.INTERNAL_TYPES).containsExactlyElementsOf(imported);
    }

    @Test
    void anAbsentTypeFailsWithBothVersions() {
        assertThatIllegalStateException()
                .isThrownBy(() -> VertxSupport.check(vertx("5.0.12", "HttpClientConnection.class")))
                .withMessage("found Vert.x 5.0.12, but Quorumwatch supports 5.1 and 5.2; the class path lacks"
                        + " io.vertx.core.http.impl.HttpClientConnection");
    }

    @Test
    void onlyAnotherMinorVersionGetsAWarning() {
        assertThat(VertxSupport.check(vertx("5.2.99", "none"))).isNull();
        assertThat(VertxSupport.check(vertx("5.20.0", "none")))
                .isEqualTo("found Vert.x 5.20.0, but Quorumwatch supports 5.1 and 5.2");
    }

    @Test
    void theOlderVersionWarnsOnlyForAnUntestedFeature() {
        assertThat(VertxSupport.check(vertx("5.1.6", "none"))).isNull();
        assertThat(VertxSupport.checkFeature(vertx("5.1.6", "none"), "notify.email"))
                .isEqualTo("found Vert.x 5.1.6, but notify.email is tested only on 5.2");
        assertThat(VertxSupport.checkFeature(vertx("5.2.3", "none"), "notify.email"))
                .isNull();
    }

    @Test
    void anOldJacksonGetsAWarningThatNamesTheMinimum() {
        assertThat(VertxSupport.checkJackson("jackson-core", VersionUtil.parseVersion("2.17.3", "", "")))
                .isEqualTo("found jackson-core 2.17.3, but Quorumwatch needs 2.18 or newer");
        assertThat(VertxSupport.checkJackson("jackson-core", VersionUtil.parseVersion("2.18.0", "", "")))
                .isNull();
    }

    private static ClassLoader vertx(String version, String absentFile) {
        return new ClassLoader(VertxSupportTest.class.getClassLoader()) {
            @Override
            public URL getResource(String name) {
                return name.endsWith(absentFile) ? null : super.getResource(name);
            }

            @Override
            public InputStream getResourceAsStream(String name) {
                return new ByteArrayInputStream(version.getBytes(StandardCharsets.UTF_8));
            }
        };
    }
}
