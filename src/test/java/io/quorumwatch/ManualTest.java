package io.quorumwatch;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.CliHarness;
import io.quorumwatch.cli.CliHarness.Ended;
import io.quorumwatch.testing.ManualBlocks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

/** Checks the links and configuration examples of the README and the manual. */
class ManualTest {

    private static final Path README = Path.of("README.md");
    private static final Path MANUAL = Path.of("src/docs");
    private static final Path INDEX = MANUAL.resolve("README.md");
    private static final int MAX_GUIDE_WORDS = 1_800;
    private static final String CODE_BLOCK = "(?ms)^```.*?^```$";
    private static final String CLUSTER =
            "clusters: [{name: kv, profile: etcd, members: [{metrics: 'http://127.0.0.1:1'}]}]\n";

    @TempDir
    private Path directory;

    static List<Path> pages() throws IOException {
        try (Stream<Path> files = Files.walk(MANUAL)) {
            return Stream.concat(
                            Stream.of(README),
                            files.filter(file -> file.toString().endsWith(".md"))
                                    .sorted())
                    .toList();
        }
    }

    @Test
    void theIndexLinksToEveryPage() throws IOException {
        assertThat(Files.readString(README)).contains("(" + INDEX + ")");
        assertThat(Files.readString(INDEX))
                .contains(pages().stream()
                        .filter(page -> page.getNameCount() == INDEX.getNameCount() + 1)
                        .map(page -> "(" + MANUAL.relativize(page) + ")")
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("pages")
    void linksResolve(Path page) throws IOException {
        for (String link :
                find("]\\((?!https?:)([^)]+)\\)", Files.readString(page).replaceAll(CODE_BLOCK, ""))) {
            assertResolves(
                    link.startsWith("#")
                            ? page + link
                            : page.resolveSibling(link).toString());
        }
    }

    /** Comments and messages name a page by its path from the root of the repository. */
    @ParameterizedTest
    @ValueSource(strings = {"conf", "scripts", "src/dist", "src/main", "src/test/java"})
    void referencesInOtherFilesResolve(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                for (String link : find("(src/docs/[\\w/-]+\\.md(?:#[\\w-]+)?)", Files.readString(file, ISO_8859_1))) {
                    assertResolves(link);
                }
            }
        }
    }

    /** The Kubernetes lab installs that file. */
    @Test
    void theHelmRecipeShowsTheShippedValues() throws IOException {
        String example = Files.readString(Path.of("conf/helm/quorumwatch/examples/etcd-statefulset.yaml"));
        ManualBlocks.assertCurrentCode(
                "guide/kubernetes.md", "values", "yaml", example.substring(example.indexOf("\n\n") + 2));
    }

    /** A page that outgrows this has gathered exceptions, which belong in the reference. */
    @Test
    void theGuideStaysShort() throws IOException {
        assertThat(pages())
                .filteredOn(page -> page.equals(README) || page.startsWith(MANUAL.resolve("guide")))
                .hasSizeGreaterThan(1)
                .allSatisfy(page -> assertThat(
                                find("(\\S+)", Files.readString(page)).size())
                        .as("words of %s", page)
                        .isLessThanOrEqualTo(MAX_GUIDE_WORDS));
    }

    private static void assertResolves(String link) throws IOException {
        String[] parts = link.split("#", 2);
        Path target = Path.of(parts[0]);
        assertThat(target).exists();
        if (parts.length == 2) {
            assertThat(anchors(target)).as(link).contains(parts[1]);
        }
    }

    /** A profile example is loaded by the next configuration example that has {@code profile-files}. Only a page for look-up may show a fragment that warns. */
    @ParameterizedTest
    @MethodSource("pages")
    void configurationExamplesLoad(Path page) throws IOException {
        String profile = "";
        for (String example : find("(?s)```yaml\n(.*?)```", Files.readString(page))) {
            assertThat(new Yaml().loadAll(example)).doesNotContainNull();
            List<String> keys = find("(?m)^([a-z-]+):", example);
            if (keys.contains("extends")) {
                profile = example;
            } else if (Stream.of("clusters", "agent", "http", "notify", "maintenance", "fleet")
                    .anyMatch(keys::contains)) {
                Ended checked = check(keys.contains("clusters") ? example : example + CLUSTER, profile);
                assertThat(checked.code()).as(checked.err()).isZero();
                if (!page.startsWith(MANUAL.resolve("reference")) && !page.startsWith(MANUAL.resolve("systems"))) {
                    assertThat(checked.out()).as(example).doesNotContain("warning: ");
                }
            }
        }
    }

    private Ended check(String example, String profile) throws IOException {
        String config = example.replaceAll("(-files?: \\[?)[\\w./-]*/", "$1");
        for (String setting : find("([a-z-]+-files?: \\[?[\\w.-]+)", config)) {
            String[] keyAndFile = setting.split(": \\[?", 2);
            String content = switch (keyAndFile[0]) {
                case "ca-file", "cert-file" -> Files.readString(Path.of("src/test/resources/tls/member.pem"));
                case "key-file" -> Files.readString(Path.of("src/test/resources/tls/member.key"));
                case "url-file" -> "https://example.org/" + keyAndFile[1];
                case "routing-key-file" -> "0".repeat(32);
                case "web-config-file" ->
                    "basic_auth_users: {ann: %1$s, bob: %1$s}".formatted("$2y$10$" + ".".repeat(53));
                case "profile-files" -> profile;
                default -> "# placeholder";
            };
            Files.writeString(directory.resolve(keyAndFile[1]), content);
        }
        return CliHarness.ofProgram()
                .run(
                        "check",
                        "--config",
                        Files.writeString(directory.resolve("quorumwatch.yaml"), config)
                                .toString());
    }

    private static List<String> anchors(Path page) throws IOException {
        return find("(?m)^#+ (.*)", Files.readString(page).replaceAll(CODE_BLOCK, "")).stream()
                .map(heading -> heading.toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\w -]", "")
                        .replace(' ', '-'))
                .toList();
    }

    private static List<String> find(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
