package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.source.scrape.reader.PageFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Knowledge of a watched system belongs in its profile. Comments may cite a system as an example; code and strings may not. */
class GenericPackagesTest {

    private static final Path SOURCES = Path.of("src/main/java/io/quorumwatch");
    private static final Path RESOURCES = Path.of("src/main/resources/io/quorumwatch");
    private static final Profiles PROFILES = Profiles.load();
    private static final String SYSTEMS = String.join("|", PROFILES.names());

    /** The profiles, their registry, the demo, which simulates one system, and the check for ZooKeeper's wire protocol with its registry. */
    private static final Pattern SPECIFIC = Pattern.compile("(profile/(" + SYSTEMS
            + "|BuiltInProfiles|concern/)|cli/demo/|cli/Demo|source/check/(ZooKeeper|Protocol)).*");

    /** Role names that are also terms of the generic API. */
    private static final Set<String> GENERIC_ROLES = Set.of("member", "learner", "chain");

    private static final Pattern LITERAL_OR_COMMENT = Pattern.compile(
            "(?s)(\"{3}.*?\"{3}|\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:[^'\\\\]|\\\\.)++')|/\\*.*?\\*/|//[^\\n]*");

    private final Set<String> forbidden = forbidden();

    private static Set<String> forbidden() {
        Set<String> terms = new TreeSet<>(PROFILES.names());
        terms.remove("raft"); // It is also the name of a concern.
        terms.addAll(List.of("vault", "rust_log", "eth_get"));
        for (String name : PROFILES.names()) {
            Profile profile = PROFILES.profile(name);
            profile.terms().roles().stream()
                    .filter(role -> !GENERIC_ROLES.contains(role))
                    .forEach(role -> terms.add('"' + role + '"'));
            // The families of other formats are named by our own parsers, and process_* is common to all exporters.
            if (profile.format() == PageFormat.EXPOSITION) {
                PROFILES.families(profile).stream()
                        .filter(family -> !family.startsWith("process_") && !family.startsWith(name))
                        .forEach(terms::add);
            }
        }
        return terms;
    }

    private List<String> mentions(String file, String text) {
        String code = file.endsWith(".java")
                ? LITERAL_OR_COMMENT.matcher(text).replaceAll("$1")
                : text.replaceAll("(?m)^\\s*#.*", "");
        return forbidden.stream()
                .filter(code.toLowerCase(Locale.ROOT)::contains)
                .toList();
    }

    @Test
    void genericCodeMentionsNoSystemRoleMetricOrCommand() throws IOException {
        Map<String, List<String>> found = new TreeMap<>();
        for (Path root : List.of(SOURCES, RESOURCES)) {
            try (Stream<Path> files = Files.walk(root)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    String name = root.relativize(file).toString();
                    if (name.matches(".*\\.java|(catalogue|profile)/.*\\.yaml")
                            && !SPECIFIC.matcher(name).matches()) {
                        found.put(name, mentions(name, Files.readString(file)));
                    }
                }
            }
        }
        assertThat(found).containsKeys("Agent.java", "profile/base/base.yaml");
        found.values().removeIf(List::isEmpty);
        assertThat(found).isEmpty();
    }

    @Test
    void findsMentionsInCodeAndStringsButNotInComments() {
        assertThat(mentions("A.java", "isNetsy(\"http://a etcdctl\", \"aggregator\"); // zipnet"))
                .containsExactly("\"aggregator\"", "etcd", "netsy");
    }
}
