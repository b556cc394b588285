package io.quorumwatch.catalogue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.profile.UserProfile;
import io.quorumwatch.profile.Profiles;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChartTest {

    private static List<Chart> charts(String section) throws InvalidConfigException {
        UserProfile.File file =
                new UserProfile.File(Path.of("mine.yaml"), "extends: etcd\ncharts: {" + section + "}\n");
        return Chart.of(Profiles.load().with(List.of(file)).profile("mine").catalogue());
    }

    @Test
    void aProfileInheritsAddsAndRemovesCharts() throws InvalidConfigException {
        assertThat(charts("commits: off, files: {title: Open files, signal: open-fds}"))
                .extracting(Chart::key)
                .containsExactly("lag", "fsync", "database", "files");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a: {title: A, signal: missing}              | unknown signal
            a: {title: A}                               | exactly one of
            a: {title: A, signal: bonds, rate: bonds}   | exactly one of
            a: {signal: bonds}                          | charts.a.title
            a: {title: A, computed: rate}               | round-age
            a: {title: A, signal: bonds, unit: percent} | bytes, number, seconds
            fsnyc: off                                  | unknown chart
            lag: on                                     | a mapping, or off
            """)
    void namesTheMistake(String section, String message) {
        assertThatThrownBy(() -> charts(section))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContainingAll("mine.yaml", message);
    }
}
