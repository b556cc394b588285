package io.quorumwatch.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DurationTextTest {

    @ParameterizedTest
    @CsvSource({
        "500ms,PT0.5S",
        "3s,PT3S",
        "15m,PT15M",
        "24h,PT24H",
        "7d,P7D",
        "1w,P7D",
        "1y,P365D",
        "1.5s,PT1.5S",
        "1m30s,PT1M30S",
        "2h5ms,PT2H0.005S",
        "0s,PT0S",
        "90s,PT1M30S"
    })
    void readsNumbersWithUnits(String text, Duration duration) {
        assertThat(DurationText.parse(text)).isEqualTo(duration);
        assertThat(DurationText.parseTyped(text)).isEqualTo(duration);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            90 mins               | PT90M
            2 hours               | PT2H
            1 h 30 min            | PT90M
            1 h 30 mins           | PT90M
            1h30min               | PT90M
            1 hour and 30 minutes | PT90M
            1 Day, 2 hrs          | PT26H
            ' 1.5 H '             | PT90M
            4\u00a0min 10\u00a0s  | PT250S
            1 s 30 ms             | PT1.03S
            """)
    void readsWhatPeopleType(String text, Duration duration) {
        assertThat(DurationText.parseTyped(text)).isEqualTo(duration);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " ",
                "2",
                "1 30 min",
                "1 h 30",
                "1,5 h",
                ",5 h",
                "1.2.3 h",
                "1 month",
                "30 min 1 h",
                "1 h 1 h",
                "-1 h",
                "1-2 h",
                "1 h and",
                "1 m s",
                "an hour"
            })
    void refusesWhatIsAmbiguousWhenTyped(String text) {
        assertThat(DurationText.parseTyped(text)).isNull();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "3",
                "s",
                "-3s",
                "+3s",
                "1.5ms",
                "3 s",
                "3S",
                "30s1m",
                "1s1s",
                "3sec",
                "999999999y",
                "9999999999s",
                "99999d",
                "٣s"
            })
    void refusesEverythingElse(String text) {
        assertThat(DurationText.parse(text)).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0s", "1ms", "900ms", "1s500ms", "1m30s", "1h", "7d", "1d1h1m1s1ms"})
    void writesWhatItReads(String text) {
        Duration duration = DurationText.parse(text);

        assertThat(duration).isNotNull();
        assertThat(DurationText.format(duration)).isEqualTo(text);
    }
}
