package io.quorumwatch.cli.agent;

import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.log.LogFormat;
import io.quorumwatch.log.Logging;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** How commands that run for long write their log. */
public final class LogOptions {

    @Option(
            names = {"--log.format", "--format"},
            paramLabel = "json|text|auto",
            description = "Log format on standard output; default: auto (text on a terminal, otherwise JSON lines)")
    private @Nullable String format;

    @Option(names = "--log.debug", description = "Enable debug logging")
    private boolean debug;

    private @Nullable Logging logging;

    /** Logs from now on, in the name of this agent. */
    public void start(String nodeId) {
        logging = Logging.start(format(), nodeId, debug);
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

    private LogFormat format() {
        String word = format == null ? LogFormat.AUTO.word() : format;
        return Arrays.stream(LogFormat.values())
                .filter(each -> each.word().equals(word))
                .findFirst()
                .orElseThrow(() -> CommandFailure.usage("--log.format: found '" + word + "', expected one of "
                        + Arrays.stream(LogFormat.values()).map(LogFormat::word).collect(Collectors.joining(", "))));
    }
}
