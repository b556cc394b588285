package io.quorumwatch.profile;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.config.ConfigProblem;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.profile.UserProfile;
import io.quorumwatch.testing.Seeds;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every independent mistake in a profile is reported in one run, and nothing else is. */
@Tag("slow")
class ProfileErrorsTest {

    private static final String PROFILE = """
            extends: raft
            topology: leader
            poll-every: 2s
            pages: {format: none}
            requests:
              self: {path: /self}
              peers: {path: /peers, every: 5s}
            signals:
              leads: [{request: self, field: /state, equals: Leader}]
              queue: [{request: self, field: /queue}]
              disk: [{request: self, field: /disk}]
            identity: [{request: self, field: /name}]
            peers: [{request: peers, id: /id, voter: true}]
            limits:
              queue-limit: {default: 10}
            rules:
              queue-long:
                value: queue
                above: queue-limit
                for: {warning: 1m, page: 5m}
                severity: critical
                summary: "more than {queue-limit} wait"
              disk-full:
                value: disk
                above: 0.9
                explains: [queue-long]
            conditions:
              leader-churn: off
              disk-full: {warning: 3m}
            charts:
              queue: {title: Queue, signal: queue}
            remedies:
              disk-full: Free some space.
            """;

    /** Each replacement breaks the one line that it changes. */
    private static final Map<String, String> MISTAKES = new TreeMap<>(Map.ofEntries(
            Map.entry("topology: leader", "topology: star"),
            Map.entry("poll-every: 2s", "poll-evry: 2s"),
            Map.entry("path: /self", "path: self"),
            Map.entry("every: 5s", "every: soon"),
            Map.entry("equals: Leader", "equal: Leader"),
            Map.entry("field: /queue", "field: queue"),
            Map.entry("request: self, field: /disk", "request: slef, field: /disk"),
            Map.entry("request: peers", "reqest: peers"),
            Map.entry("field: /name", "feild: /name"),
            Map.entry("default: 10", "default: ten"),
            Map.entry("page: 5m", "page: 5 parsecs"),
            Map.entry("above: 0.9", "abov: 0.9"),
            Map.entry("leader-churn: off", "leader-chrun: off"),
            Map.entry("title: Queue", "titel: Queue")));

    private static List<ConfigProblem> problems(String... texts) {
        List<UserProfile.File> files = IntStream.range(0, texts.length)
                .mapToObj(i -> new UserProfile.File(Path.of("p" + i + ".yaml"), texts[i]))
                .toList();
        try {
            assertThat(Profiles.load().with(files).names()).contains("p0");
            return List.of();
        } catch (InvalidConfigException invalid) {
            return invalid.problems();
        }
    }

    private static int lineOf(String text) {
        return (int) PROFILE.substring(0, PROFILE.indexOf(text) + 1).lines().count();
    }

    @Test
    void theProfileIsValid() {
        assertThat(problems(PROFILE)).isEmpty();
    }

    static Set<String> mistakes() {
        return MISTAKES.keySet();
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void oneMistakeIsOneError(String right) {
        assertThat(problems(PROFILE.replace(right, MISTAKES.get(right))))
                .extracting(ConfigProblem::line)
                .containsExactly(lineOf(right));
    }

    static IntStream seeds() {
        return Seeds.first(20);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void anyCombinationOfMistakesIsReportedInLineOrder(int seed) {
        Random random = new Random(7919L * seed);
        List<String> chosen =
                mistakes().stream().filter(any -> random.nextBoolean()).toList();
        String text = PROFILE;
        for (String right : chosen) {
            text = text.replace(right, MISTAKES.get(right));
        }

        assertThat(problems(text))
                .extracting(ConfigProblem::line)
                .isEqualTo(
                        chosen.stream().map(ProfileErrorsTest::lineOf).sorted().toList());
    }

    @ParameterizedTest
    @CsvSource({"signals:, signal:", "requests:, request:", "limits:, limit:", "extends:, extend:", "rules:, rule:"})
    void aMisspeltSectionDoesNotMakeItsNamesUnknown(String right, String wrong) {
        assertThat(problems(PROFILE.replace(right, wrong)))
                .extracting(ConfigProblem::line)
                .containsExactly(lineOf(right));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "signals: {Bad: {metrics: m}}",
                "limits: {unknown: 3}",
                "signals: {a: {metrics: m}, a: {metrics: m}}",
                "peers: {label: a b, helthy: m}"
            })
    void whatReplacesAMistakeIsNotReported(String section) {
        assertThat(problems("extends: base\n" + section)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rules: {a: {value: leads, abov: 1}}\nrestart-advice: {ignore: [a]}\nremedies: {a: x}",
                "causes: {a: {summary: x}}\nremedies: {a: '{nothing}'}",
                "limits: {a: {default: x}}\nrestart-advice: {refuse: {signal: leads, above: a, message: x}}",
                "rules: {a: {value: leads, above: 1}, a: {}}\nconditions: {a: off}",
                "recovery: {steps: {hold: {txt: x}}}"
            })
    void whatRefersToAnInvalidEntryIsNotReported(String sections) {
        assertThat(problems("extends: etcd\n" + sections)).hasSize(1);
    }

    @Test
    void twoMistakesInOneEntryAreBothReported() {
        assertThat(problems("extends: base\nrequests: {self: {pth: /a, evry: 1s}}"))
                .extracting(ConfigProblem::nearest)
                .containsExactly("path", "every");
    }

    @Test
    void aBrokenFileHidesNoErrorOfAnotherAndCausesNone() {
        assertThat(problems("signals: [", "extends: p0", "extends: base\npoll-every: 0s"))
                .extracting(ConfigProblem::file)
                .containsExactly("p0.yaml", "p2.yaml");
    }
}
