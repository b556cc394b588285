package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Conventions that only the text of the sources shows. */
class SourcesTest {

    private static final Pattern PLACE = Pattern.compile("facts/[a-z-]+\\.md");

    private static final Pattern REAL_DEADLINE =
            Pattern.compile("import .*\\.(Vertx|VirtualVertx|Waiting|Eventually|Timeout)\\b|class \\w+VertxTest");

    /** Simulations run at idle priority, so they can stand still for minutes. */
    @Test
    void noSimulationHasARealDeadline() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String source = Files.readString(file);
                assertThat(source.contains("@Tag(\"simulation\")")
                                && REAL_DEADLINE.matcher(source).find())
                        .as("%s waits in real time, so it needs the tag slow instead of simulation", file)
                        .isFalse();
            }
        }
    }

    /** The manual says where to find the facts behind every tag that a comment cites. */
    @Test
    void everyPlaceThatACommentNamesIsExplained() throws IOException {
        String explained = Files.readString(Path.of("src/docs/contributing/architecture.md"));
        Set<String> named = new TreeSet<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Matcher place = PLACE.matcher(Files.readString(file));
                while (place.find()) {
                    named.add(place.group());
                }
            }
        }
        assertThat(named).allSatisfy(place -> assertThat(explained).contains("`" + place + "`"));
    }
}
