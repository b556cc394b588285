package io.quorumwatch.generate;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.Agents;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.profile.Profiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A person who is paged can act on every runbook and alert as it is written. */
class RunbookWordingTest {

    private static final Set<String> ACRONYMS = Set.of(
            "API", "CORRUPT", "CPU", "DHT", "DNS", "GET", "HTTP", "IP", "JSON", "LAN", "MB", "MR_TD", "NOSPACE", "NTP",
            "RPC", "DCS", "HTTPS", "REST", "SIGTERM", "SIGKILL", "TLS", "URL", "WAL", "ACL", "SIGHUP", "TCP", "UDP",
            "MTU", "CA");

    @TempDir
    private Path directory;

    static Collection<String> profiles() {
        return Profiles.load().names();
    }

    @ParameterizedTest
    @MethodSource("profiles")
    void theRunbookAndAlertsOfAClusterHaveNoPlaceholder(String profile) throws Exception {
        Scope scope = scope(profile);

        assertFinished(RunbookPage.markdown(scope));
        assertThat(RunbookPage.markdown(scope)).doesNotContain("CLUSTER");
        assertFinished(alertTexts(scope));
    }

    @Test
    void theBuiltInRunbookAndAlertsHaveNoPlaceholder() {
        assertFinished(RunbookPage.markdown(Scope.builtIn()));
        assertFinished(alertTexts(Scope.builtIn()));
    }

    @ParameterizedTest
    @MethodSource("profiles")
    void everyConditionHasAStepBeyondRunningExplain(String profile) throws Exception {
        Scope scope = scope(profile);
        String page = RunbookPage.markdown(scope);

        assertThat(scope.byCondition().keySet()).allSatisfy(key -> {
            String section = section(page, key);
            assertThat(section).contains("**First step**");
            assertThat(section.replaceAll("(?m)^.*(for the cause and next step|for details).*", ""))
                    .as(key)
                    .contains(" step**");
        });
    }

    @Test
    void aStepWithAlternativesIsNotOfferedWithoutItsPreconditions() throws Exception {
        Scope scope = scope("etcd");

        assertThat(alertTexts(scope)).doesNotContain("alarm disarm", "member remove");
        assertThat(section(RunbookPage.markdown(scope), "database-full"))
                .contains("alarm disarm", "Destructive, so only if");
    }

    @ParameterizedTest
    @ValueSource(strings = {"etcd", "netsy", "zksync", "interop", "vault", "nomad", "consul"})
    void otherSystemsAreNotDescribedInZipnetsTerms(String profile) throws Exception {
        Scope scope = scope(profile);
        String text = prose(RunbookPage.markdown(scope) + alertTexts(scope)).toLowerCase(Locale.ROOT);

        assertThat(find("(?<![\\w-])(bonds?|bonded|committees?)(?![\\w-]).{0,40}", text))
                .isEmpty();
    }

    private static void assertFinished(String text) {
        assertThat(find("(?<![$%{])\\{(?!above|below)[a-z][\\w.:-]*}|CLUSTER_NAME|server-1|host-1", text))
                .isEmpty();
        // The variables and constants of a system, "client ID" and arguments in a path are not placeholders.
        assertThat(find("(?<![\\w/:])(?<!client )(?!ZIPNET_)[A-Z][A-Z_]+\\b", prose(text)))
                .isSubsetOf(ACRONYMS);
    }

    private static String prose(String text) {
        return text.replaceAll("`[^`]*`", "");
    }

    private static String section(String page, String key) {
        int start = page.indexOf("\n### " + key + "\n");
        return page.substring(start, page.indexOf("\n##", start + 1));
    }

    private static String alertTexts(Scope scope) {
        return String.join(
                "\n",
                Alert.all(scope).stream()
                        .flatMap(alert -> alert.annotations(null).values().stream())
                        .toList());
    }

    private static List<String> find(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .distinct()
                .toList();
    }

    private Scope scope(String profile) throws IOException, InvalidConfigException {
        String config = "clusters: [{name: kv, profile: %s, members: ['127.0.0.1:1', '127.0.0.1:2', '127.0.0.1:3']}]";
        return Scope.of(
                Agents.loadConfig(Files.writeString(directory.resolve("config.yaml"), config.formatted(profile))));
    }
}
