package io.quorumwatch.source.logs.line;

import java.util.regex.Pattern;

/** Takes the colour out of a line: {@code tracing} writes it even into pipes and journals (facts/mosaik.md 4.1). */
final class Ansi {

    /** A control sequence, which may be cut off, or a lone escape. */
    private static final Pattern SEQUENCE = Pattern.compile("\\e(?:\\[[^@-~]*+[@-~]?)?");

    private Ansi() {}

    static String stripped(String line) {
        return line.indexOf('\u001b') < 0 ? line : SEQUENCE.matcher(line).replaceAll("");
    }
}
