package io.quorumwatch.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.cli.console.CommandFailure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.event.Level;
import picocli.CommandLine;

class LogOptionsTest {

    @ParameterizedTest
    @CsvSource({
        "--log.format=json, INFO",
        "--log.level=debug, DEBUG",
        "--log.level=info, INFO",
        "--log.level=warn, WARN",
        "--log.level=error, ERROR"
    })
    void takesTheLevelsOfPrometheus(String argument, Level level) {
        assertThat(parse(argument).level()).isEqualTo(level);
    }

    @Test
    void anUnknownLevelListsTheKnownOnes() {
        assertThatThrownBy(parse("--log.level=verbose")::level)
                .isInstanceOf(CommandFailure.class)
                .hasMessage("--log.level: found 'verbose', expected one of debug, info, warn, error");
    }

    private static LogOptions parse(String argument) {
        return CommandLine.populateCommand(new LogOptions(), argument);
    }
}
