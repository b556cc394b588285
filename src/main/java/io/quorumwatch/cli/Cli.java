package io.quorumwatch.cli;

import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.console.Complaints;
import io.quorumwatch.cli.console.Console;
import io.quorumwatch.cli.console.ExitCode;
import io.quorumwatch.internal.Unicode;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Runs one command line. */
public record Cli(Console console, Map<String, Supplier<Callable<Integer>>> commands) {

    /** With all commands of the program. */
    public static Cli create(Console console) {
        return new Cli(console, Commands.all(console));
    }

    /** Runs the command and returns its exit code, see {@link ExitCode}; never throws, never ends the process. */
    public int execute(String... arguments) {
        try {
            refuseDamaged(arguments);
            int code = run(withStandardOptions(arguments));
            // Nobody has heard an answer that could not be written.
            return console.out().checkError() ? new Complaints(console).unheard(code) : code;
        } catch (Exception | LinkageError | StackOverflowError failure) {
            return new Complaints(console).report(failure);
        } finally {
            console.out().flush();
            console.err().flush();
        }
    }

    /** The argument is not quoted, because it may be a secret. */
    private static void refuseDamaged(String[] arguments) {
        for (int i = 0; i < arguments.length; i++) {
            if (Unicode.isDamaged(arguments[i])) {
                throw CommandFailure.usage("argument " + (i + 1) + " is not valid text in " + Unicode.describeLocale()
                        + "; set LC_ALL to an installed locale with its encoding, such as C.UTF-8");
            }
        }
    }

    /** Rewrites {@code help [COMMAND]} and {@code version} to the standard options. */
    private static String[] withStandardOptions(String[] arguments) {
        if (arguments.length == 0 || !Set.of("help", "version").contains(arguments[0])) {
            return arguments;
        }
        return Stream.concat(Stream.of(arguments).skip(1), Stream.of("--" + arguments[0]))
                .toArray(String[]::new);
    }

    private int run(String... arguments) throws Exception {
        Supplier<Callable<Integer>> named = arguments.length == 0 ? null : commands.get(arguments[0]);

        return named == null
                ? CommandTree.of(console, commands).execute(withoutArgumentsOfNothing(arguments))
                : CommandTree.of(console, Map.of(arguments[0], named))
                        .setUnmatchedOptionsArePositionalParams(hasNameWithDash(arguments))
                        // "-host" would be read as -h, whose exit code approves the restart.
                        .setPosixClusteredShortOptionsAllowed(!arguments[0].equals("safe-to-restart"))
                        .execute(arguments);
    }

    /** The name of a cluster or member may begin with a dash, and the commands that messages print must work with it. */
    private static boolean hasNameWithDash(String[] arguments) {
        return Set.of("explain", "status", "recover", "safe-to-restart").contains(arguments[0])
                && Stream.of(arguments).anyMatch(argument -> argument.matches("-[^-].+"));
    }

    /** What stands behind a word that is no command belongs to nothing: that the word is none is all there is to say. */
    private static String[] withoutArgumentsOfNothing(String[] arguments) {
        boolean word = arguments.length > 0 && !arguments[0].startsWith("-");
        return word ? new String[] {arguments[0]} : arguments;
    }
}
