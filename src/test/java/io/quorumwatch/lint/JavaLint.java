package io.quorumwatch.lint;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Runs Error Prone on every source file, and NullAway on the main ones. Fails on any error, and on any warning outside
 * {@code src/lint/exclusions.txt}. It is a separate compilation because {@code -Werror} cannot be limited to some files.
 */
public final class JavaLint {

    private static final List<String> OPTIONS = List.of(
            "-proc:none",
            "-XDcompilePolicy=simple",
            "-XDaddTypeAnnotationsToSymbol=true",
            "--should-stop=ifError=FLOW",
            // Error Prone finds DiscardedFuture and NullAway only on the processor path.
            "-processorpath",
            System.getProperty("java.class.path"));

    private static final String ERROR_PRONE = String.join(
            " ",
            "-Xplugin:ErrorProne",
            // InlineMe would add Error Prone's annotations to the library's dependencies.
            "-Xep:InlineMeSuggester:OFF",
            // It rejects the standard tag @hidden, which keeps internal types out of the Javadoc.
            "-Xep:InvalidBlockTag:OFF",
            "-Xep:CheckReturnValue:ERROR",
            "-XepOpt:CheckReturnValue:Packages=io.quorumwatch",
            "-XepOpt:NullAway:AnnotatedPackages=io.quorumwatch");

    private final String output;
    private final Set<Path> excluded;
    private volatile boolean failed;

    private JavaLint(String output, Path project) throws IOException {
        this.output = output;
        this.excluded = Files.readAllLines(project.resolve("src/lint/exclusions.txt")).stream()
                .map(project::resolve)
                .collect(Collectors.toSet());
    }

    /** Takes a directory for the class files, the project's directory, and optionally the only files or directories in it to check. */
    public static void main(String[] arguments) throws IOException, ExecutionException, InterruptedException {
        Path project = Path.of(arguments[1]).toRealPath();
        List<Path> selected = new ArrayList<>();
        for (int i = 2; i < arguments.length; i++) {
            selected.add(project.resolve(arguments[i]).toRealPath());
        }
        Map<Boolean, List<Path>> inMain;
        try (Stream<Path> files = Files.walk(project.resolve("src"))) {
            inMain = files.filter(file -> file.toString().endsWith(".java"))
                    .filter(file -> selected.isEmpty() || selected.stream().anyMatch(file::startsWith))
                    .collect(Collectors.partitioningBy(file -> file.startsWith(project.resolve("src/main"))));
        }
        JavaLint lint = new JavaLint(arguments[0], project);
        // Each compilation uses one CPU.
        FutureTask<Void> main = new FutureTask<>(() -> {
            lint.check(inMain.get(true), "-Xep:NullAway:ERROR");
            return null;
        });
        new Thread(main, "lint-main").start();
        lint.check(inMain.get(false), "-Xep:NullAway:OFF");
        main.get();
        if (lint.failed) {
            System.exit(1);
        }
        System.out.println("Lint passed");
    }

    /** The warning checks take most of the time, so the excluded files are compiled without them. */
    private void check(List<Path> sources, String nullAway) throws IOException {
        Map<Boolean, List<Path>> isExcluded = sources.stream().collect(Collectors.partitioningBy(excluded::contains));
        // classfile and path report on dependencies' jars, not on our code.
        compile(isExcluded.get(false), nullAway, "-Werror", "-Xlint:all,-classfile,-path,-processing,-serial,-try");
        compile(isExcluded.get(true), nullAway + " -XepDisableAllWarnings", "-nowarn");
    }

    private void compile(List<Path> sources, String checks, String... warnings) throws IOException {
        if (sources.isEmpty()) {
            return;
        }
        List<String> options = new ArrayList<>(OPTIONS);
        options.addAll(List.of(warnings));
        options.addAll(List.of("-d", output, ERROR_PRONE + " " + checks));
        JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = javac.getStandardFileManager(null, null, UTF_8)) {
            if (!javac.getTask(null, files, null, options, null, files.getJavaFileObjectsFromPaths(sources))
                    .call()) {
                failed = true;
            }
        }
    }
}
