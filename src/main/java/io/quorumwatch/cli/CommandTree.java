package io.quorumwatch.cli;

import io.quorumwatch.cli.console.Complaints;
import io.quorumwatch.cli.console.Console;
import io.quorumwatch.cli.console.ExitCode;
import io.quorumwatch.config.Urls;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Commands as picocli wants them: below one top command, with our way of complaining. */
final class CommandTree {

    /** Commands of other tools, and what does the same here. */
    private static final Map<String, String> EQUIVALENTS = Map.of(
            "validate", "to validate a configuration, run quorumwatch check FILE",
            "reload", "to reload the configuration, send SIGHUP to the agent, or run systemctl reload quorumwatch");

    /** The commands whose exit code 0 tells a script that it may stop a server. */
    private static final Set<String> APPROVING = Set.of("safe-to-restart", "roll");

    private CommandTree() {}

    /** One command alone suffices to run it, and spares reading the annotations of the others. Help and completion need all. */
    static CommandLine of(Console console, Map<String, Supplier<Callable<Integer>>> commands) {
        CommandLine top = new CommandLine(new TopCommand());
        commands.forEach((name, command) -> top.addSubcommand(name, command.get()));
        top.setOut(console.styledOut());
        top.setErr(console.err());
        // An argument that begins with @ is that argument, not a file with more of them.
        top.setExpandAtFiles(false);
        top.setParameterExceptionHandler((mistake, arguments) -> misunderstood(console, mistake));
        top.setExecutionExceptionHandler((failure, command, result) -> new Complaints(console).report(failure));
        top.setExecutionStrategy(CommandTree::execute);
        return top;
    }

    /** In {@code psql}, {@code -h} names the host. Here it would print the help and exit with 0. */
    private static int execute(ParseResult parsed) {
        ParseResult command = parsed.subcommand();
        if (command != null
                && APPROVING.contains(command.commandSpec().name())
                && parsed.originalArgs().size() > 2
                && Stream.of(parsed, command)
                        .anyMatch(each -> each.isUsageHelpRequested() || each.isVersionHelpRequested())) {
            throw new ParameterException(
                    command.commandSpec().commandLine(),
                    "-h, --help, -V and --version cannot be combined with other arguments");
        }
        return new CommandLine.RunLast().execute(parsed);
    }

    private static int misunderstood(Console console, ParameterException mistake) {
        StringBuilder message = new StringBuilder(String.valueOf(mistake.getMessage()));
        if (mistake instanceof UnmatchedArgumentException unmatched) {
            List<String> proposals = unmatched.getSuggestions();
            String equivalent = equivalent(unmatched);
            if (equivalent != null) {
                message.append("; ").append(equivalent);
            } else if (!proposals.isEmpty()) {
                message.append("; did you mean ")
                        .append(String.join(" or ", proposals))
                        .append('?');
            }
        }
        String command = mistake.getCommandLine().getCommandSpec().qualifiedName();
        message.append("; see ").append(command).append(" --help");
        return new Complaints(console).say(Urls.redactAll(message.toString()), ExitCode.USAGE);
    }

    private static @Nullable String equivalent(UnmatchedArgumentException mistake) {
        boolean isCommand = mistake.getCommandLine().getParent() == null
                && !mistake.getUnmatched().isEmpty();
        return isCommand ? EQUIVALENTS.get(mistake.getUnmatched().get(0)) : null;
    }
}
