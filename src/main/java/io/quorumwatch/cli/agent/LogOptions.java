package io.quorumwatch.cli.agent;

import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.log.LogFormat;
import io.quorumwatch.log.Logging;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;
import picocli.CommandLine.Option;

/** How commands that run for long write their log. */
public final class LogOptions {

    @Option(
            names = {"--log.format", "--format"},
            paramLabel = "json|text|auto",
            description = "Log format on standard output; default: auto (text on a terminal, otherwise JSON lines)")
    private @Nullable String format;

    @Option(
            names = "--log.level",
            paramLabel = "debug|info|warn|error",
            description = "Log only events of this level or above; default: info")
    private String level = "info";

    private @Nullable Logging logging;

    /** Logs from now on, in the name of this agent. */
    public void start(String nodeId) {
        logging = Logging.start(format(), nodeId, level());
    }

    /** Writes what is still waiting. */
    public void stop() {
        if (logging != null) {
            logging.close();
        }
    }

    /** Starts the log if a format was given, or if {@code byDefault}. Returns whether it did. */
    public boolean startIfWanted(String nodeId, boolean byDefault) {
        if (format == null && !byDefault) {
            Logging.withoutEvents();
            return false;
        }
        start(nodeId);
        return true;
    }

    Level level() {
        return switch (level) {
            case "debug" -> Level.DEBUG;
            case "info" -> Level.INFO;
            case "warn" -> Level.WARN;
            case "error" -> Level.ERROR;
            default ->
                throw CommandFailure.usage(
                        "--log.level: found '" + level + "', expected one of debug, info, warn, error");
        };
    }

    private LogFormat format() {
        String word = format == null ? LogFormat.AUTO.word() : format;
        return Arrays.stream(LogFormat.values())
                .filter(each -> each.word().equals(word))
                .findFirst()
                .orElseThrow(() -> CommandFailure.usage("--log.format: found '" + word + "', expected one of "
                        + Arrays.stream(LogFormat.values()).map(LogFormat::word).collect(Collectors.joining(", "))));
    }
}
