package io.quorumwatch.lab.testbed;

import io.quorumwatch.testing.CanIgnoreReturnValue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** The machine of one member: a network namespace, a tmpfs as its disk, and at most one server with its child processes. */
public final class Host implements AutoCloseable {

    private static final String DISK_SIZE = "512m";

    private final String name;
    private final String subnet;
    private final String namespace;
    private final Path disk;
    private final Path log;
    private final Map<Integer, SSLContext> tlsPorts = new ConcurrentHashMap<>();

    /** What even an empty disk has: the mount points, and their lost+found. */
    private final Set<Path> permanent = ConcurrentHashMap.newKeySet();

    private volatile @Nullable ServiceUser user;
    private volatile @Nullable Process process;

    /** Each host has a subnet of its own, so that all traffic between members is routed, and can be filtered, by the lab. */
    Host(int cluster, int index, Path logs) {
        name = "m" + index;
        subnet = "10.%d.%d".formatted(cluster, index);
        namespace = "c" + cluster + name;
        disk = Testbed.ROOT.resolve(namespace);
        log = logs.resolve(name + ".log");
        Commands.run("""
                ip netns add %1$s
                ip link add name %1$s type veth peer name eth0 netns %1$s
                ip address add %2$s.1/24 dev %1$s
                ip link set dev %1$s up
                printf 'link set dev lo up\\naddress add %2$s.2/24 dev eth0\\nlink set dev eth0 up\\nroute add default via %2$s.1\\n' |
                  nsenter --net=/run/netns/%1$s ip -batch -
                mkdir -p %3$s
                mount -t tmpfs -o size=%4$s,mode=700 disk %3$s
                """, namespace, subnet, disk, DISK_SIZE);
    }

    public String name() {
        return name;
    }

    public String address() {
        return subnet + ".2";
    }

    /** It is in the host's certificate, and resolves only through {@link Names}. */
    public String dnsName() {
        return name + ".lab.test";
    }

    /** Makes {@link Http} use TLS on this port. */
    public void useTls(int port, PeerCertificates certificates) {
        tlsPorts.put(port, certificates.clientContext());
    }

    Socket newSocket(int port) throws IOException {
        SSLContext tls = tlsPorts.get(port);
        return tls == null ? new Socket() : tls.getSocketFactory().createSocket();
    }

    /** The lab's end of the link to this host. */
    String device() {
        return namespace;
    }

    public Path log() {
        return log;
    }

    public Path disk() {
        return disk;
    }

    /** Writes a file on the disk, and returns its path. */
    @CanIgnoreReturnValue
    public Path write(String file, String text) {
        try {
            return Files.writeString(disk.resolve(file), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Applies to the servers that start from now on. */
    public void runAs(ServiceUser owner) {
        user = owner;
    }

    /** Makes a directory on the disk a mount point with root's lost+found, as an ext4 volume is. */
    public void makeVolume(Path directory) {
        Path lostAndFound = directory.resolve("lost+found");
        Commands.run("mountpoint -q %1$s || mount --bind %1$s %1$s; mkdir -p -m 700 %2$s", directory, lostAndFound);
        Stream.iterate(lostAndFound, path -> !path.equals(disk), Path::getParent)
                .forEach(permanent::add);
    }

    public void start(List<String> command) {
        if (isRunning()) {
            throw new IllegalStateException(name + " is already running");
        }
        List<String> inside = new ArrayList<>(List.of("nsenter", "--net=/run/netns/" + namespace));
        ServiceUser owner = user;
        inside.addAll(owner == null ? command : owner.prepare(command, disk));
        process = launch(inside);
    }

    public boolean isRunning() {
        Process current = process;
        return current != null && current.isAlive();
    }

    /** Whether the server has exited with an error of its own. */
    public boolean hasFailed() {
        Process current = process;
        return current != null && !current.isAlive() && current.exitValue() == 1;
    }

    /** Sends SIGKILL to every process of the host, and returns when the server is gone. */
    public void kill() {
        Process current = process;
        if (current != null) {
            current.destroyForcibly();
            signalAll("KILL");
            awaitExit(current);
        }
    }

    /** Sends SIGTERM, and returns when the process is gone. */
    public void stop() {
        Process current = running();
        current.destroy();
        awaitExit(current);
    }

    /** Stops the server as a service manager does: SIGTERM, and SIGKILL if that is not enough. */
    public void terminate() {
        Process current = process;
        if (current != null) {
            current.destroy();
            if (!Time.await(Duration.ofSeconds(30), () -> !current.isAlive())) {
                kill();
            }
        }
    }

    public long pid() {
        return running().pid();
    }

    /** The CPU time of the host's processes so far, including that of their children that have ended. */
    public Duration cpuTime() {
        // The fields after the command's name are counted from its closing bracket. A tick is 10 ms.
        String ticks = Commands.output("""
                for pid in $(ip netns pids %s); do sed 's/.*) //' /proc/$pid/stat 2>/dev/null || true; done |
                  awk '{ sum += $12 + $13 + $14 + $15 } END { print sum + 0 }'
                """, namespace);
        return Duration.ofMillis(10 * Long.parseLong(ticks.strip()));
    }

    /** Resets the host's connections to one of its own ports. */
    public Undo closePortToItself(int port) {
        String nft = "nsenter --net=/run/netns/" + namespace + " nft";
        Commands.run(
                "echo 'table ip own { chain rules { type filter hook output priority 0; %s; }; }' | %s -f -",
                "ip daddr " + address() + " tcp dport " + port + " reject with tcp reset", nft);
        return () -> Commands.run("%s delete table ip own", nft);
    }

    public Usage usage() {
        return Commands.output("ip netns pids %s", namespace)
                .lines()
                .map(Usage::ofProcess)
                .reduce(Usage.NONE, Usage::plus);
    }

    /** Stops every process of the host. */
    public Undo freeze() {
        long server = pid();
        Commands.run("kill -STOP %d", server);
        signalAll("STOP");
        return () -> {
            Commands.run("kill -CONT %d || true", server);
            signalAll("CONT");
        };
    }

    /** A process may exit between the listing and the signal. */
    private void signalAll(String signal) {
        Commands.run("for pid in $(ip netns pids %s); do kill -%s $pid 2>/dev/null || true; done", namespace, signal);
    }

    /** Delays every fsync and fdatasync of the host's processes, and of those that they start. */
    public Undo delaySync(Duration delay) {
        Process tracer = launch(List.of(
                "strace",
                "--follow-forks",
                "--quiet=all",
                "--output=/dev/null",
                "--trace=fsync,fdatasync",
                "--inject=fsync,fdatasync:delay_enter=" + delay.toMillis() + "ms",
                "--attach="
                        + String.join(
                                ",",
                                Commands.output("ip netns pids %s", namespace)
                                        .lines()
                                        .toList())));
        if (Time.await(Duration.ofMillis(500), () -> !tracer.isAlive())) {
            throw new IllegalStateException("strace could not attach; see " + log);
        }
        return () -> {
            tracer.destroy();
            awaitExit(tracer);
        };
    }

    public Undo fillDisk() {
        return fill(disk);
    }

    /** Fills the file system that is mounted there. */
    public Undo fill(Path volume) {
        // One allocation of all free space would fail whenever the server writes meanwhile.
        Commands.run("dd if=/dev/zero of=%s/filler bs=1M 2>&1 | grep -q 'No space left'", volume);
        return () -> Commands.run("rm %s/filler", volume);
    }

    public void wipeDisk() {
        String kept = permanent.stream().map(path -> " ! -path " + path).collect(Collectors.joining());
        Commands.run("find %s -mindepth 1%s -delete", disk, kept);
    }

    @Override
    public void close() {
        kill();
        Commands.run("umount --lazy %s; ip link delete dev %2$s; ip netns delete %2$s", disk, namespace);
    }

    private Process running() {
        Process current = process;
        if (current == null || !current.isAlive()) {
            throw new IllegalStateException(name + " is not running; see " + log);
        }
        return current;
    }

    private Process launch(List<String> command) {
        try {
            // The scheduler shares CPU time between sessions, so a busy JVM cannot starve a member that has its own.
            return new ProcessBuilder(
                            Stream.concat(Stream.of("setsid"), command.stream()).toList())
                    .redirectErrorStream(true)
                    .redirectOutput(Redirect.appendTo(log.toFile()))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void awaitExit(Process process) {
        process.onExit().orTimeout(30, TimeUnit.SECONDS).join();
    }
}
