package io.quorumwatch.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.Agent;
import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.model.JApiClass;
import japicmp.output.OutputFilter;
import japicmp.output.stdout.StdoutOutputGenerator;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow")
class JavaApiTest {

    private static File currentJar;

    /** Each jar has the classes that its release's manual offers. Up to 0.2.0, it also has every type in their signatures. */
    @ParameterizedTest
    @MethodSource("jars")
    void keepsEveryReleasedClassAndMember(String release) throws Exception {
        Options options = Options.newDefault();
        List<JApiClass> classes = new JarArchiveComparator(JarArchiveComparatorOptions.of(options))
                        .compare(
                                new JApiCmpArchive(Released.file(release).toFile(), "released"),
                                new JApiCmpArchive(currentJar, "current"))
                        .stream()
                        .filter(type -> type.getOldClass().isPresent())
                        .toList();

        assertThat(classes).extracting(JApiClass::getFullyQualifiedName).contains(Agent.class.getName());
        // Removes private members, whose changes japicmp would otherwise count against their class.
        new OutputFilter(options).filter(new ArrayList<>(classes));
        List<JApiClass> broken = classes.stream()
                .filter(type -> !type.isBinaryCompatible() || !type.isSourceCompatible())
                .toList();
        assertThat(broken.stream().map(JApiClass::getFullyQualifiedName))
                .as(() -> new StdoutOutputGenerator(options, new ArrayList<>(broken)).generate())
                .isEmpty();
    }

    static Stream<String> jars() {
        return Stream.concat(
                Stream.of("api.jar", "api-80e2604b.jar"),
                Released.COMMITS.stream().map(commit -> "api-" + commit + ".jar"));
    }

    @BeforeAll
    static void packCurrentClasses(@TempDir Path directory) throws Exception {
        Path classes = Path.of(
                Agent.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        currentJar = directory.resolve("current.jar").toFile();
        ToolProvider tool = ToolProvider.findFirst("jar").orElseThrow();
        assertThat(tool.run(System.out, System.err, "c0f", currentJar.getPath(), "-C", classes.toString(), "."))
                .isZero();
    }
}
