package io.quorumwatch.cli;

import io.quorumwatch.bus.BusMessage;
import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.console.Complaints;
import io.quorumwatch.cli.console.Console;
import io.quorumwatch.cli.console.ExitCode;
import io.quorumwatch.cli.console.OutputFormat;
import io.quorumwatch.cli.replay.BadRecordingException;
import io.quorumwatch.cli.replay.RecordingFiles;
import io.quorumwatch.cli.replay.Replay;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.profile.ConfigVocabulary;
import io.quorumwatch.profile.Profiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code replay}: judges recordings in virtual time. */
@Command(
        description = "Evaluate recordings in virtual time and print every verdict and incident change.",
        exitCodeList = {ExitCode.OK_HELP, ExitCode.FAILED_HELP, ExitCode.USAGE_HELP})
final class ReplayCommand implements Callable<Integer> {

    private final Console console;

    @Parameters(arity = "1..*", paramLabel = "DIR", description = "Recording directories, replayed in order")
    private List<Path> directories = List.of();

    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            description = "Configuration file; default: the recording's quorumwatch.yaml")
    private @Nullable Path file;

    @Option(names = "--no-logs", description = "Ignore the recorded logs")
    private boolean noLogs;

    @Option(names = "--only-documented", description = "Use only the metric families that the watched system documents")
    private boolean onlyDocumented;

    @Option(names = "--hide", paramLabel = "REGEX", description = "Ignore metric families whose name contains a match")
    private @Nullable String hide;

    @Option(names = "--readings", description = "Also print the result of each scrape (JSON format only)")
    private boolean readings;

    @Option(names = "--health", description = "Also print each change of a cluster's health")
    private boolean health;

    @Option(names = "--restart-advice", description = "Also print each change of the restart advice for a member")
    private boolean advice;

    @Option(names = "--messages", description = "Also print each message that a Slack receiver would get")
    private boolean messages;

    @Mixin
    private OutputFormat format = new OutputFormat();

    ReplayCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InvalidConfigException {
        Replay.Sight sight = new Replay.Sight(onlyDocumented, pattern(), !noLogs);
        Profiles profiles = Profiles.forRecordings();
        ConfigVocabulary vocabulary = Commands.vocabulary(profiles);
        ReplayPrinter printer = new ReplayPrinter(console, format.isJson());
        for (Path directory : directories) {
            Path recording = directory.toAbsolutePath().normalize();
            if (!Files.isDirectory(recording)) {
                throw CommandFailure.failed(
                        directory + ": no such directory; expected a recording directory with " + RecordingFiles.PAGES);
            }
            RecordedParts parts = RecordedParts.in(recording, file, vocabulary);
            Replay replay = new Replay(parts.clusters(), profiles, sight);
            replay.declare(parts.maintenance());
            if (readings) {
                replay.showReadings(printer::message);
            }
            if (health) {
                replay.showHealth(printer::health);
            }
            if (advice) {
                replay.showAdvice(printer::advice);
            }
            if (messages) {
                replay.showMessages(printer::sent);
                replay.showFolds(printer::fold);
            }
            replay.showRemarks(remark -> say(directory + ": " + remark));
            play(replay, directory, parts, printer::message);
        }
        return ExitCode.OK;
    }

    private void play(Replay replay, Path shown, RecordedParts parts, Consumer<BusMessage> printer) {
        try {
            replay.play(parts.directories(), printer);
        } catch (BadRecordingException bad) {
            throw CommandFailure.failed(String.valueOf(bad.getMessage()));
        } catch (NoSuchFileException missing) {
            throw CommandFailure.failed(shown + ": missing " + RecordingFiles.PAGES);
        } catch (IOException failure) {
            throw CommandFailure.failed(shown + ": cannot be read: " + failure.getMessage());
        }
    }

    private void say(String remark) {
        int unused = new Complaints(console).say(remark, ExitCode.OK);
    }

    private @Nullable Pattern pattern() {
        try {
            return hide == null ? null : Pattern.compile(hide);
        } catch (PatternSyntaxException bad) {
            throw CommandFailure.usage(
                    "--hide: found '" + hide + "', expected a regular expression: " + bad.getDescription());
        }
    }
}
