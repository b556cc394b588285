package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The version is set in {@code pom.xml}. Run with {@code UPDATE_DOCS=1} to copy it to the files that must spell it out. */
class VersionTest {

    private static final Pattern VERSION =
            Pattern.compile("(?m)(^version: |^appVersion: \"|quorumwatch[-_:]|<version>)(\\d+\\.\\d+\\.\\d+)");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "conf/helm/quorumwatch/Chart.yaml",
                "conf/kubeadm/patches/etcd+json.yaml",
                "conf/kubernetes/etcd-sidecar.yaml",
                "src/docs/guide/java.md",
                "src/docs/guide/install.md",
                "src/docs/guide/kubernetes.md"
            })
    void hasTheVersionOfThePom(Path file) throws IOException {
        String version = Pattern.compile("<artifactId>quorumwatch</artifactId>\\s*<version>(.*?)<")
                .matcher(Files.readString(Path.of("pom.xml")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        if (System.getenv("UPDATE_DOCS") != null) {
            Files.writeString(file, VERSION.matcher(Files.readString(file)).replaceAll("$1" + version));
        }

        assertThat(VERSION.matcher(Files.readString(file)).results().map(match -> match.group(2)))
                .as("regenerate with: UPDATE_DOCS=1 ./mvnw test -Dtest=VersionTest")
                .containsOnly(version);
    }
}
