package io.quorumwatch.config;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;

/** Decides which text of a file an error may repeat. One slip in the syntax can move a secret into a key, an alias or another value. */
final class Disclosure {

    static final String HIDDEN = "(not shown because it may be a secret)";

    private static final String SECRET_NAMES =
            "password|token|credentials|secrets?|routing[-_]key|authorization|basic[-_]auth|bearer";
    private static final Pattern SECRET_KEY = Pattern.compile(
            "(?i)(" + SECRET_NAMES + "|(key|url)(?=[-_]file))([-_]file)?(\\[\\d+])?$|(headers|variables)\\b");

    /** A further key with its value, after a comma, colon or quote went missing. */
    private static final Pattern SWALLOWED_KEY =
            Pattern.compile("(?i)(" + SECRET_NAMES + ")[:=\\s]|\\s[a-z][\\w-]*+:|[a-z]:\\s");

    private static final Pattern GENERATED =
            Pattern.compile("(?<![A-Za-z0-9])(?=[A-Za-z]*+\\d)(?=\\d*+[A-Za-z])[A-Za-z0-9]{20}");
    private static final Pattern FILE_NAME =
            Pattern.compile("\\.{1,2}|(~|\\.{1,2}|/?[a-z][a-z_-]*)/\\S*|[\\w./-]+\\.[a-z]{2,8}");
    private static final Pattern URL_LIKE = Pattern.compile("(?i)^http|//|:/");

    /** Only in this form can {@link Urls} tell the server from the secret parts. */
    private static final Pattern REDACTABLE_URL =
            Pattern.compile("[a-zA-Z]+://(\\[[\\w:.%]*]|[\\w.-]*)(:\\d*)?([/?#][^\\s\"<>]*)?");

    private static final Pattern NAME = Pattern.compile("<<|[\\p{L}\\w./-]*");

    /** Where SnakeYAML starts to quote the file, except for the names of its tokens. */
    private static final Pattern QUOTATION = Pattern.compile(
            "(?s)(?<=undefined alias|tag handle|escape character|duplicate anchor|character found|UTF-8).*|,? but found(?! '<).*|(?<=found character) .*(?= that cannot)");

    private Disclosure() {}

    /** Returns the key as far as it is certainly one. */
    static String key(ScalarNode key, Node value) {
        Matcher name = NAME.matcher(key.getValue());
        String start = name.lookingAt() ? name.group() : "";
        // In {password: a,b}, YAML reads b as a key without a value.
        boolean lacksColon =
                value instanceof ScalarNode scalar && scalar.getValue().isEmpty() && !endsWithColon(key);
        if (lacksColon) {
            return start.matches(SECRET_NAMES) ? start + "…" : "…";
        }
        if (GENERATED.matcher(start).find()) {
            return "…";
        }
        return start.equals(key.getValue()) ? start : start + "…";
    }

    private static boolean endsWithColon(ScalarNode key) {
        int[] text = key.getEndMark().getBuffer();
        int next = key.getEndMark().getPointer();
        return next < text.length && text[next] == ':';
    }

    /** Whether the value at this dotted path may be or include a secret. A file that is a single value may be a secret's file. */
    static boolean hides(String path, ScalarNode value) {
        String text = Urls.redactAll(value.getValue());
        if (text.isBlank()) {
            return false;
        }
        return path.isEmpty()
                || value.getStartMark().getLine() != value.getEndMark().getLine()
                || (URL_LIKE.matcher(text).find()
                        && !REDACTABLE_URL.matcher(text).matches())
                || SWALLOWED_KEY.matcher(text).find()
                || (!FILE_NAME.matcher(text).matches()
                        && (SECRET_KEY.matcher(path).find()
                                || GENERATED.matcher(text).find()));
    }

    /** Returns SnakeYAML's description of an error without the text that it quotes. */
    static String syntaxError(String problem) {
        return QUOTATION.matcher(problem).replaceFirst("");
    }
}
