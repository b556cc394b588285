package io.quorumwatch.cli.console;

import java.io.PrintWriter;
import java.util.Arrays;

/** Escapes what is passed to {@code println} and the string arguments of {@code printf}. {@code print} writes trusted text unchanged. */
final class EscapingWriter extends PrintWriter {

    EscapingWriter(PrintWriter target) {
        super(target);
    }

    @Override
    public void println(String line) {
        super.println(TerminalText.escape(line));
    }

    @Override
    public void println(Object line) {
        println(String.valueOf(line));
    }

    @Override
    public PrintWriter format(String format, Object... arguments) {
        return super.format(
                format,
                Arrays.stream(arguments)
                        .map(argument -> argument instanceof String text ? TerminalText.escape(text) : argument)
                        .toArray());
    }
}
