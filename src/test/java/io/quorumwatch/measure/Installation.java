package io.quorumwatch.measure;

import io.quorumwatch.testing.process.ChildProcess;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.Programs;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A version of the program as its user starts it: through its launcher, with a cache for class archives. */
record Installation(String name, Path launcher, Path jar) {

    static final Installation CURRENT =
            new Installation("This version", Programs.scripts().resolve("quorumwatch"), Programs.jar());

    /** The unpacked release whose launcher {@code BENCHMARK_BASELINE} names. */
    static Optional<Installation> baseline() {
        return Optional.ofNullable(System.getenv("BENCHMARK_BASELINE"))
                .map(path -> Path.of(path).toAbsolutePath())
                .map(path -> new Installation("Baseline", path, path.resolveSibling("../lib/quorumwatch.jar")));
    }

    ChildProcess start(Path directory, String javaOptions, List<String> arguments) {
        return start(directory, javaOptions, List.of(), arguments);
    }

    /** Runs a command and returns its CPU time in seconds. Exit code 1 is an answer too, such as that a cluster is not healthy. */
    double cpuSecondsOf(Path directory, List<String> arguments) {
        List<String> timed = List.of("bash", "-c", "TIMEFORMAT='%U %S'; time \"$@\" >/dev/null", "bash");
        try (ChildProcess command = start(directory, "", timed, arguments)) {
            int code = command.awaitEnd(MeasuredAgent.TIMEOUT);
            List<String> output = command.output();
            if (code > 1) {
                throw new AssertionError(arguments + " exited with " + code + ": " + output);
            }
            awaitArchives();
            return Stream.of(output.get(output.size() - 1).split(" "))
                    .mapToDouble(Double::parseDouble)
                    .sum();
        }
    }

    /** Waits until the launcher has archived the classes of the commands that have ended. */
    void awaitArchives() {
        var unused = Eventually.found("the class archives", MeasuredAgent.TIMEOUT, () -> {
            String[] lists = cache().toFile().list((directory, file) -> file.endsWith(".classes"));
            return lists == null || lists.length == 0 ? this : null;
        });
    }

    private ChildProcess start(Path directory, String javaOptions, List<String> prefix, List<String> arguments) {
        Map<String, String> environment = Map.of(
                "JAVA_HOME", System.getProperty("java.home"),
                "LC_ALL", "C.UTF-8",
                "QUORUMWATCH_JAR", jar.toString(),
                "QUORUMWATCH_CACHE", cache().toString(),
                "QUORUMWATCH_JAVA_OPTIONS", javaOptions);
        List<String> command = Stream.of(prefix, List.of(launcher.toString()), arguments)
                .flatMap(List::stream)
                .toList();
        return ChildProcess.start("quorumwatch " + arguments.get(0), directory, environment, command);
    }

    private static Path cache() {
        return Path.of("target", "benchmark-cache").toAbsolutePath();
    }
}
