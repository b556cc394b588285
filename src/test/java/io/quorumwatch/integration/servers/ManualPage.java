package io.quorumwatch.integration.servers;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.testing.Pods;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** The examples on the manual page of a system or a task. */
record ManualPage(String name, String text) {

    static ManualPage of(String system) throws IOException {
        return new ManualPage(system, Files.readString(Path.of("src/docs/systems", system + ".md")));
    }

    static ManualPage guide(String name) throws IOException {
        return new ManualPage(name, Files.readString(Path.of("src/docs/guide", name + ".md")));
    }

    /** The first code block that contains the text. */
    String block(String part) {
        return find("(?ms)^```\\w+\n(.*?)^```$", part);
    }

    /** The first inline code that contains the text. */
    String inline(String part) {
        return find("(?<!`)`([^`\n]+)`", part);
    }

    /** The cluster of the example configuration. */
    ObjectNode cluster() {
        return Pods.yaml(block("clusters:")).withObject("/clusters/0");
    }

    private String find(String regex, String part) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .filter(code -> code.contains(part))
                .findFirst()
                .orElseThrow(() -> new AssertionError(name + ".md has no example with " + part));
    }
}
