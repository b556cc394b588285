package io.quorumwatch.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.quorumwatch.cli.agent.NativeCrypto;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.ChildProcess;
import io.quorumwatch.testing.process.FreePorts;
import io.quorumwatch.testing.process.HttpProbe;
import io.quorumwatch.testing.process.Programs;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs each package outside the checkout, without privileges, a home directory or the JDK's development modules. */
@Tag("packages")
class PackagesIT {

    private static final String VERSION = System.getProperty("quorumwatch.version");
    private static final String JRE_ONLY = "--limit-modules java.se,jdk.unsupported,jdk.management,jdk.net";

    /** A line of THIRD-PARTY.txt: the licences with the library's name, and its artifact. */
    private static final Pattern LIBRARY = Pattern.compile("(.*) \\([\\w.-]+:([\\w.-]+):");

    private static final Pattern RELATIVE_LINK = Pattern.compile("]\\(([\\w./+-]+)(?:#[\\w-]+)?\\)");

    private Path directory;

    @BeforeEach
    void createDirectory(@TempDir Path temporary) throws IOException {
        Files.setPosixFilePermissions(temporary, PosixFilePermissions.fromString("rwxr-xr-x"));
        directory = Files.createDirectory(temporary.resolve("with space"));
    }

    @Test
    void theArchiveHasOneTopFolderAndRuns() throws IOException {
        String name = "quorumwatch-" + VERSION;
        extract("tar", "-xzf", built(name + ".tar.gz"));

        assertThat(directory.toFile().list()).containsExactly(name);
        assertServes(directory.resolve(name + "/bin/quorumwatch"));
        assertNotices(directory.resolve(name + "/licenses"));
        assertThat(directory.resolve(name + "/README.md")).content().doesNotContain("scripts/");
        assertLinksResolve(directory.resolve(name));
    }

    private static void assertLinksResolve(Path root) throws IOException {
        List<Path> targets = new ArrayList<>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path page : files.filter(
                            file -> file.toString().endsWith(".md") && !file.startsWith(root.resolve("licenses")))
                    // Contributors have a clone, with the sources that these pages link to.
                    .filter(file -> !file.startsWith(root.resolve("src/docs/contributing")))
                    .toList()) {
                RELATIVE_LINK
                        .matcher(Files.readString(page))
                        .results()
                        .forEach(link -> targets.add(page.resolveSibling(link.group(1))));
            }
        }
        assertThat(targets).isNotEmpty().filteredOn(Files::notExists).isEmpty();
    }

    @Test
    void theDebianPackageHasTheUnitAndRuns() throws IOException {
        extract(Programs.require("dpkg-deb").toString(), "-x", built("quorumwatch_" + VERSION + "_all.deb"), ".");

        assertThat(directory.resolve("usr/lib/systemd/system/quorumwatch.service"))
                .hasSameTextualContentAs(Path.of("conf/quorumwatch.service"));
        assertServes(directory.resolve("usr/bin/quorumwatch"));
        assertNotices(directory.resolve("usr/share/doc/quorumwatch/licenses"));
    }

    @Test
    void theExecutableJarIdentifiesItsLibraries() throws IOException {
        try (FileSystem jar = FileSystems.newFileSystem(Programs.jar())) {
            assertThat(jar.getPath("META-INF/maven/io.netty/netty-common/pom.properties"))
                    .exists();
            assertThat(jar.getPath("com/amazon")).doesNotExist();
            assertThat(jar.getPath("io/prometheus/metrics/shaded")).doesNotExist();
            assertNotices(jar.getPath("META-INF/licenses"));
        }
    }

    private static void assertNotices(Path licenses) throws IOException {
        String list = Files.readString(licenses.resolve("THIRD-PARTY.txt"));
        assertThat(list)
                .contains(":logback-core:", ":hazelcast:", ":netty-common:")
                .doesNotContain("junit");
        assertThat(licenses.resolve("LICENSE")).content().contains("Apache License");
        assertThat(licenses.resolve("jackson-core/NOTICE")).isNotEmptyFile();
        List<MatchResult> libraries = LIBRARY.matcher(list).results().toList();
        assertThat(libraries)
                .filteredOn(library -> !library.group(1).contains("Apache"))
                .extracting(library -> library.group(2).replaceFirst("^logback-.*", "logback"))
                .contains("slf4j-api")
                .allSatisfy(name -> assertThat(licenses.resolve(name))
                        .as("add the licence of %s to src/dist/licenses", name)
                        .isNotEmptyDirectory());

        assumeFalse(Boolean.getBoolean("quorumwatch.offline"), "Maven skips the CycloneDX plugin when it is offline");
        assertThat(new JsonObject(Files.readString(licenses.resolve("sbom.cdx.json"))).getJsonArray("components"))
                .extracting(component -> ((JsonObject) component).getString("name"))
                .hasSameElementsAs(
                        libraries.stream().map(library -> library.group(2)).toList());
    }

    private static String built(String file) {
        return Programs.jar().resolveSibling(file).toString();
    }

    private void extract(String... command) {
        try (ChildProcess process = ChildProcess.start("extract", directory, Map.of(), List.of(command))) {
            assertThat(process.awaitEnd(Waiting.LIMIT))
                    .as("%s", process.output())
                    .isZero();
        }
    }

    private void assertServes(Path launcher) throws IOException {
        assertThat(launcher.toRealPath()
                        .resolveSibling("../lib/native")
                        .toFile()
                        .list())
                .containsExactlyInAnyOrder(
                        NativeCrypto.PROVIDER + "-linux-x86_64.jar", NativeCrypto.PROVIDER + "-linux-aarch_64.jar");
        List<String> command = new ArrayList<>();
        if (Files.getAttribute(directory, "unix:uid").equals(0)) {
            command.addAll(List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"));
        }
        command.addAll(List.of(launcher.toString(), "run", "--listen", "127.0.0.1:0", "--log.format", "json"));
        Path work = Files.createDirectory(directory.resolveSibling("work"));
        Files.setPosixFilePermissions(work, PosixFilePermissions.fromString("rwxrwxrwx"));
        Files.writeString(
                work.resolve("quorumwatch.yaml"),
                "clusters: [{name: kv, profile: etcd, members: ['127.0.0.1:%d']}]"
                        .formatted(FreePorts.takeStable(1).get(0)));
        Map<String, String> environment = new HashMap<>(
                Map.of("JAVA_HOME", System.getProperty("java.home"), "QUORUMWATCH_JAVA_OPTIONS", JRE_ONLY));
        // Nobody can create a directory under a file, so this also holds without the change of user.
        environment.put("HOME", "/dev/null/home");
        List.of("XDG_STATE_HOME", "XDG_CACHE_HOME", "QUORUMWATCH_CACHE").forEach(name -> environment.put(name, ""));
        try (ChildProcess agent = ChildProcess.start("packaged agent", work, environment, command)) {
            String started = agent.awaitLine("agent_started", Waiting.LIMIT, line -> line.contains("agent_started"));
            HttpProbe http = new HttpProbe(URI.create("http://" + new JsonObject(started).getString("listen")));

            assertThat(http.get("/").status()).isEqualTo(200);
            assertThat(http.get("/metrics").body()).contains("quorumwatch_info", "version=\"" + VERSION + "\"");
        }
    }
}
