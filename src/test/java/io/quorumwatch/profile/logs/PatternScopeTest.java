package io.quorumwatch.profile.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.definition.LineRule;
import io.quorumwatch.profile.definition.LogRules;
import io.quorumwatch.testing.TestClusters;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Logs the words of every pattern, and checks whose lines count. */
class PatternScopeTest {

    private static final Profiles PROFILES = Profiles.load();

    /** Whatever logs these, they are about the process itself. */
    private static final Set<String> OF_ANY_LOGGER = Set.of(
            "node-up",
            "envelope-sealed",
            "wrong-universe",
            "image-refused",
            "refused-by-peer",
            "bootstrap-failed",
            "discovery-ended",
            "panic");

    private static final Set<String> OF_LIBRARIES = Set.of(
            "shutting-down",
            "duplicate-client",
            "quote-expired",
            "clock-off",
            "registration",
            "dht-failed",
            "peer-discovered",
            "peers-purged",
            "peer-unlisted",
            "entry-stale",
            "gossip-lost");

    private static Set<String> events(String role, Function<LineRule, String> logger) {
        LogRules rules = PROFILES.profile("zipnet").logs();
        LogReader reader = new LogReader(
                rules,
                TestClusters.of(
                        "acme", "zipnet", Map.of(), Duration.ofSeconds(1), List.of(TestClusters.member("m", role))),
                instance -> false);
        return rules.lines().stream()
                .map(rule -> "2026-04-18T21:33:01Z  WARN " + logger.apply(rule) + ": " + rule.words()
                        + (rule.by() == LineRule.By.FIELD ? "=1" : ""))
                .flatMap(line -> Stream.ofNullable(reader.read("m", line, Instant.parse("2026-04-18T21:33:02Z"))))
                .map(LogEvent::name)
                .collect(Collectors.toSet());
    }

    private static String ownLogger(LineRule rule) {
        String prefix = Objects.requireNonNullElse(rule.target(), "zipnet_node");
        return prefix + (prefix.endsWith("::") ? "any" : "::any");
    }

    @Test
    void aPublishersApplicationSpeaksOnlyOfItself() {
        assertThat(events("client", rule -> "searcher::simulate")).isEqualTo(OF_ANY_LOGGER);
    }

    @Test
    void theLibrariesInAPublisherSayNothingAboutTheCommittee() {
        assertThat(events("client", PatternScopeTest::ownLogger))
                .filteredOn(event -> !OF_ANY_LOGGER.contains(event))
                .containsExactlyInAnyOrderElementsOf(OF_LIBRARIES);
    }

    @Test
    void aServerCanLogEveryEvent() {
        assertThat(events("committee", PatternScopeTest::ownLogger))
                .containsAll(PROFILES.profile("zipnet").logs().lines().stream()
                        .map(LineRule::name)
                        .toList());
    }

    /** Their logs quote keys and errors of clients, which must not pass for an event. */
    @ParameterizedTest
    @ValueSource(strings = {"netsy", "zksync", "interop"})
    void noOtherPatternMatchesInAValue(String profile) {
        assertThat(PROFILES.profile(profile).logs().lines()).noneMatch(rule -> rule.by() == LineRule.By.CONTAINS);
    }
}
