package io.quorumwatch.lint;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Fails the build on any javac or Error Prone warning outside {@code src/lint/exclusions.txt}. It is a separate
 * compilation because {@code -Werror} cannot be limited to some files.
 */
public final class JavaLint {

    private static final List<String> OPTIONS = List.of(
            "-Werror",
            // classfile and path report on dependencies' jars, not on our code.
            "-Xlint:all,-classfile,-path,-processing,-serial,-try",
            "-proc:none",
            "-XDcompilePolicy=simple",
            "-XDaddTypeAnnotationsToSymbol=true",
            "--should-stop=ifError=FLOW",
            // InlineMe would add Error Prone's annotations to the library's dependencies.
            "-Xplugin:ErrorProne -Xep:InlineMeSuggester:OFF");

    private JavaLint() {}

    /** Takes a directory for the class files, then the source directories. */
    public static void main(String[] arguments) throws IOException {
        List<String> options = new ArrayList<>(OPTIONS);
        // Error Prone finds DiscardedFuture only on the processor path.
        options.addAll(List.of("-d", arguments[0], "-processorpath", System.getProperty("java.class.path")));
        List<Path> sources = sources(List.of(arguments).subList(1, arguments.length));
        JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = javac.getStandardFileManager(null, null, UTF_8)) {
            if (!javac.getTask(null, files, null, options, null, files.getJavaFileObjectsFromPaths(sources))
                    .call()) {
                System.exit(1);
            }
        }
        System.out.println("No warnings in " + sources.size() + " files");
    }

    private static List<Path> sources(List<String> directories) throws IOException {
        Set<Path> excluded = Files.readAllLines(Path.of("src/lint/exclusions.txt")).stream()
                .map(Path::of)
                .collect(Collectors.toSet());
        List<Path> sources = new ArrayList<>();
        for (String directory : directories) {
            try (Stream<Path> files = Files.walk(Path.of(directory))) {
                files.filter(file -> file.toString().endsWith(".java") && !excluded.contains(file))
                        // One compilation cannot hold both the main and the test description of a package.
                        .filter(file -> !(file.startsWith("src/test") && file.endsWith("package-info.java")))
                        .forEach(sources::add);
            }
        }
        return sources;
    }
}
