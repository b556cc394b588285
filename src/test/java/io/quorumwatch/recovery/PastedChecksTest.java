package io.quorumwatch.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Gives a plan's checks to a shell, with files that the test writes. The drills show that they pass on a server's own files. */
class PastedChecksTest {

    private static final long FIRST_ZXID = 0x1_0000_0001L;
    private static final long SEEN_ZXID = 0x1_0000_000aL;
    private static final String COPY_DATA = "copy-data";

    @TempDir
    Path directory;

    private static RecoveryAdvice plan(String profile) {
        return new LossyCluster(profile, 3)
                .leads("m0", SEEN_ZXID)
                .follows("m2", SEEN_ZXID)
                .pass()
                .stop("m0", "m1")
                .waits("m2", -1)
                .lost("m0", "m1");
    }

    private boolean passes(RecoveryAdvice plan, String key) throws IOException, InterruptedException {
        String command = plan.steps().stream()
                .filter(step -> step.key().matches(key))
                .findFirst()
                .orElseThrow()
                .command();
        List<String> words = new ArrayList<>(List.of("sh", "-c", command));
        if (System.getProperty("user.name").equals("root")) {
            // Without its capabilities, root is bound by a file's mode too.
            words.addAll(0, List.of("setpriv", "--bounding-set=-all", "--inh-caps=-all"));
        }
        ProcessBuilder shell = new ProcessBuilder(words)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("output").toFile());
        shell.environment()
                .putAll(Map.of(
                        "DATA_DIR",
                        "the data",
                        "LOG_DIR",
                        "the log",
                        "WAL_DIR",
                        "the log",
                        "BACKUP_DIR",
                        "backup",
                        "CONFIG_FILE",
                        "config",
                        "ADDRESS_M2",
                        "m2:8201"));
        shell.environment().compute("PATH", (name, path) -> directory.resolve("bin") + ":" + path);
        return shell.start().waitFor() == 0;
    }

    private void write(String file, byte[] content) throws IOException {
        Files.createDirectories(directory.resolve(file).getParent());
        Files.write(directory.resolve(file), content);
    }

    private void write(String file, String content) throws IOException {
        write(file, content.getBytes(StandardCharsets.UTF_8));
    }

    private void program(String name, String script) throws IOException {
        write("bin/" + name, "#!/bin/sh\n" + script + "\n");
        setMode("bin/" + name, "rwx------");
    }

    private void setMode(String file, String mode) throws IOException {
        Files.setPosixFilePermissions(directory.resolve(file), PosixFilePermissions.fromString(mode));
    }

    /** Each transaction creates a path of ten bytes, so its type and that length read like the zxid that the agent saw. */
    private void writeLog(long last) throws IOException {
        ByteBuffer log = ByteBuffer.allocate(1024);
        for (long zxid = FIRST_ZXID; zxid <= last; zxid++) {
            log.putLong(zxid).putLong(1_800_000_000_000L).putInt(1).putInt(10).put((byte) '/');
        }
        write("the log/version-2/log." + Long.toHexString(FIRST_ZXID), log.array());
    }

    @Test
    void zooKeepersLogMustReachTheZxidThatTheAgentSaw() throws IOException, InterruptedException {
        RecoveryAdvice plan = plan("zookeeper");
        write("the data/version-2/snapshot.0", "x");
        assertThat(passes(plan, "check-log")).isFalse();

        writeLog(SEEN_ZXID - 1);
        assertThat(passes(plan, "check-log")).isFalse();

        writeLog(SEEN_ZXID);
        assertThat(passes(plan, "check-log")).isTrue();

        writeLog(FIRST_ZXID);
        write("the data/version-2/snapshot." + Long.toHexString(SEEN_ZXID) + ".gz", "x");
        assertThat(passes(plan, "check-log")).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            server.3=c:1:2                                       | true
            server.3 = c:1:2:participant;2181~server.4=d:1:2:observer | true
            server.3=c:1:2:observer~server.4=d:1:2               | false
            server.3=c:1:2~peerType=observer                     | false
            server.3=c:1:2~server.4=d:1:2~server.5=e:1:2         | false
            server.3=c:1:2~group.1=1:2:3                         | false
            server.33=c:1:2                                      | false
            """)
    void aZooKeeperSurvivorMustBeOneOfTheVoters(String lines, boolean votes) throws IOException, InterruptedException {
        write("the data/myid", "3\n");
        write("config", "server.1=a:1:2\nserver.2=b:1:2\n#server.9=z:1:2\n" + lines.replace('~', '\n'));

        assertThat(passes(plan("zookeeper"), "check-voters")).isEqualTo(votes);
    }

    @Test
    void etcdNeedsItsDatabaseAndItsWal() throws IOException, InterruptedException {
        RecoveryAdvice plan = plan("etcd");
        write("the data/member/snap/db", "x");
        write("the log/lost+found", "");
        assertThat(passes(plan, "check-files")).isFalse();

        write("the log/0-0.wal", "x");
        assertThat(passes(plan, "check-files")).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"consul, wal/1-1.wal", "nomad, raft.db", "vault, raft.db"})
    void peersJsonNeedsARaftLog(String profile, String log) throws IOException, InterruptedException {
        RecoveryAdvice plan = plan(profile);
        write("the data/raft/peers.info", "x");
        assertThat(passes(plan, "check-raft")).isFalse();

        write("the data/raft/" + log, "x");
        assertThat(passes(plan, "check-raft")).isTrue();
    }

    @Test
    void aConsulReplacementForgetsWhenItLastRan() throws IOException, InterruptedException {
        write("the data/server_metadata.json", "{}");

        assertThat(passes(plan("consul"), "set-aside")).isTrue();

        assertThat(directory.resolve("the data/server_metadata.json")).doesNotExist();
    }

    @Test
    void aReplicasTablespacesAreCopiedBesideItsData() throws IOException, InterruptedException {
        program("pg_basebackup", "printf '%s\\n' \"$@\" > arguments");
        Files.createDirectories(directory.resolve("the data/pg_tblspc"));
        Files.createSymbolicLink(directory.resolve("the data/pg_tblspc/16384"), Path.of("/srv/fast disk"));

        assertThat(passes(plan("patroni"), "copy-replicas")).isTrue();

        assertThat(Files.readAllLines(directory.resolve("arguments")))
                .contains("--tablespace-mapping=/srv/fast disk="
                        + directory.toRealPath().resolve("backup/tablespace-16384"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"zookeeper", "consul", "nomad", "vault"})
    void theCopyHasTheFilesBehindALink(String profile) throws IOException, InterruptedException {
        write("the data/myid", "3");
        write("volume/currentEpoch", "before");
        Files.createSymbolicLink(directory.resolve("the data/version-2"), directory.resolve("volume"));

        assertThat(passes(plan(profile), "copy-data")).isTrue();
        write("volume/currentEpoch", "after");

        assertThat(directory.resolve("backup/data/version-2/currentEpoch")).hasContent("before");
    }

    @ParameterizedTest
    @ValueSource(strings = {"etcd", "zookeeper", "consul", "nomad", "vault"})
    void aSecondCopyKeepsTheFirstAndSaysHowToGoOn(String profile) throws IOException, InterruptedException {
        RecoveryAdvice plan = plan(profile);
        write("backup/data/log", "original");
        write("the data/log", "changed");

        assertThat(passes(plan, COPY_DATA)).isFalse();
        assertThat(directory.resolve("backup/data/log")).hasContent("original");
        assertThat(directory.resolve("output")).content().contains("rename and keep them");

        Files.move(directory.resolve("backup/data"), directory.resolve("backup/first"));
        assertThat(passes(plan, COPY_DATA)).isTrue();
        assertThat(directory.resolve("backup/data/log")).hasContent("changed");
    }

    @Test
    void aFailedCopyOfAReplicaSaysHowToGoOn() throws IOException, InterruptedException {
        program("pg_basebackup", "exit 1");

        assertThat(passes(plan("patroni"), "copy-replicas")).isFalse();

        assertThat(directory.resolve("output")).content().contains("keep it", "set BACKUP_DIR to a new directory");
    }

    @ParameterizedTest
    @CsvSource({
        "consul, copy-data, the data, data",
        "vault, copy-data, the data/raft, data/raft",
        "etcd, copy-data, the data, data",
        "etcd, copy-wal, the log, wal",
        "zookeeper, copy-log, the log/version-2, log",
        "patroni, copy-received, the data/pg_wal, data/pg_wal"
    })
    void aCopyLeavesOutLostAndFoundButNoOtherUnreadableFile(String profile, String key, String volume, String copy)
            throws IOException, InterruptedException {
        RecoveryAdvice plan = plan(profile);
        write(volume + "/entries", "kept");
        Files.createDirectory(directory.resolve(volume + "/lost+found"));
        setMode(volume + "/lost+found", "---------");
        setMode(volume + "/entries", "---------");
        assertThat(passes(plan, key)).isFalse();
        assertThat(directory.resolve("output")).content().contains("entries", "Or skip it");

        setMode(volume + "/entries", "rw-------");
        assertThat(passes(plan, key)).isTrue();
        assertThat(directory.resolve("backup/" + copy + "/entries")).hasContent("kept");
    }

    @Test
    void aCopyThatIsKilledAfterLostAndFoundHasFailed() throws IOException, InterruptedException {
        program("cp", "echo \"cp: cannot access './lost+found': Permission denied\" >&2; kill $$");

        assertThat(passes(plan("consul"), COPY_DATA)).isFalse();
        assertThat(directory.resolve("backup/data")).doesNotExist();
    }

    /** The chosen replica m1 is at position 1000 of timeline 2. The rows describe the other one. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2    | 1000 | 2 | could not find a valid record after 0/3E8 | true
            2    | 900  | 2 | could not find file                       | true
            2    | 1001 | 2 | could not find a valid record after 0/3E8 | false
            1    | 1000 | 2 | could not find a valid record after 0/3E8 | false
            null | 1000 | 2 | could not find a valid record after 0/3E8 | false
            2    | null | 2 | could not find a valid record after 0/3E8 | false
            2    | 900  | 3 | could not find a valid record after 0/3E8 | false
            2    | 900  | 2 | rmgr: Transaction                         | false
            2    | 900  | 2 | could not open file                       | false
            """)
    void aReplicaIsNotAheadOnlyIfItsApiAndItsFilesSaySo(
            String timeline, String position, int lastTimeline, String dump, boolean passes)
            throws IOException, InterruptedException {
        RecoveryAdvice plan = new LossyCluster("patroni", 3)
                .stop("m0")
                .waits("m1", 1000)
                .waits("m2", 1000)
                .lost("m0");
        String status = "{\"xlog\": {\"received_location\": %s}, \"timeline\": %s}";
        write("m1", status.formatted(1000, 2));
        write("m2", status.formatted(position, timeline));
        write("the data/postmaster.opts", "bin/postgres \"-D\" \"the data\"");
        write("the data/pg_wal/%08X%016X".formatted(lastTimeline, 1), "");
        program("curl", "case \"$*\" in *m1*) cat m1;; *) cat m2;; esac");
        program("pg_waldump", "echo " + dump);

        assertThat(passes(plan, "check-not-ahead")).isEqualTo(passes);
        RecoveryAdvice withCopies = new LossyCluster("patroni", 3)
                .stop("m0")
                .waits("m1", 1000)
                .waits("m2", 1000)
                .pass()
                .advise(new RecoveryRequest(List.of("m0"), List.of("m2"), "m1", false, false));
        assertThat(passes(withCopies, "check-hidden-wal"))
                .isEqualTo(lastTimeline == 2 && dump.contains("could not find"));
    }
}
