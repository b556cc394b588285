package io.quorumwatch.testing.process;

import io.quorumwatch.testing.Waiting;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;

/** One class data archive for all tested agents, so that each does not unpack and parse the same classes again. */
final class ClassArchive {

    /** A directory that does not exist before the run, because an archive is valid for only one build of the jar. */
    private static final String DIRECTORY = System.getProperty("quorumwatch.class-archive", "");

    private ClassArchive() {}

    /** The JVM options that use the archive. The first caller among all processes creates it, and the others go without until then. */
    static String options() {
        // The launcher splits its options at spaces.
        if (DIRECTORY.isEmpty() || DIRECTORY.contains(" ")) {
            return "";
        }
        Path archive = Path.of(DIRECTORY, "agent.jsa");
        if (new File(DIRECTORY).mkdir()) {
            create(Programs.jar(), archive);
        }
        return Files.exists(archive) ? "-Xlog:cds*=off -XX:SharedArchiveFile=" + archive : "";
    }

    private static void create(Path jar, Path archive) {
        try (WorkDirectory files = WorkDirectory.create("class-archive")) {
            Path classes = archive.resolveSibling("classes.txt");
            Path unfinished = archive.resolveSibling("unfinished.jsa");
            listClasses(classes);
            List<String> command = List.of(
                    Programs.java().toString(),
                    "-Xshare:dump",
                    "-XX:+UseSerialGC",
                    "-XX:SharedClassListFile=" + classes,
                    "-XX:SharedArchiveFile=" + unfinished,
                    "-cp",
                    jar.toString());
            try (ChildProcess dump = ChildProcess.start("class archive", files.path(), Map.of(), command)) {
                // A JVM that cannot write an archive runs the tests without one.
                if (dump.awaitEnd(Waiting.LIMIT.multipliedBy(5)) == 0) {
                    Files.move(unfinished, archive, StandardCopyOption.ATOMIC_MOVE);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void listClasses(Path list) {
        try (AgentProcess demo = AgentProcess.start(
                WorkDirectory.create("demo"),
                "-XX:DumpLoadedClassList=" + list,
                List.of("demo", "--listen", "127.0.0.1:0"))) {
            for (String route : List.of("/health", "/metrics", "/api/v1/incidents")) {
                Eventually.passes(route + " responds", Waiting.LIMIT, () -> {
                    var unused = demo.http().get(route);
                });
            }
            int unused = demo.stop();
        }
    }
}
