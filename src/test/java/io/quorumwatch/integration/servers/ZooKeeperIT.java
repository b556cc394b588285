package io.quorumwatch.integration.servers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.FreePorts;
import io.quorumwatch.testing.process.Programs;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An ensemble of one ZooKeeper server. The agent's digest user may only write an existing znode. */
class ZooKeeperIT {

    private static final int CREATE = 1;
    private static final int WRITE_PERMISSION = 2;
    private static final int NODE_EXISTS = -110;

    /** A reply starts with the request's id and a zxid. */
    private static final int ERROR_OFFSET = 12;

    @Test
    void isScrapedAndCheckedAsTheManualDescribes() throws Exception {
        Path jars = Programs.require("zookeeper-lab");
        ManualPage page = ManualPage.of("zookeeper");
        List<Integer> ports = FreePorts.takeStable(4);
        try (Node node = new Node("zookeeper")) {
            node.write("myid", "1\n");
            node.write("zoo.cfg", page.inline("admin.enableServer") + "\n" + configuration(node.directory(), ports));
            node.start(List.of(
                    Programs.java().toString(),
                    "-Xmx128m",
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    "-XX:-UsePerfData",
                    "-Dzookeeper.preAllocSize=1024",
                    "-cp",
                    jars + "/*",
                    "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                    "./zoo.cfg"));
            node.awaitLog("Peer state changed: leading - broadcast");

            node.write("password", "secret");
            byte[] digest = MessageDigest.getInstance("SHA-1").digest("quorumwatch:secret".getBytes(UTF_8));
            String user = "quorumwatch:" + Base64.getEncoder().encodeToString(digest);
            node.await(
                    "the znode exists",
                    () -> assertThat(createWriteOnly(ports.get(1), page.inline("/quorumwatch"), user))
                            .isIn(0, NODE_EXISTS));

            new Monitoring(page, node, ports.get(0))
                    .with("write-check: {basic-auth: {username: quorumwatch, password-file: password}}")
                    .assertPasses("read", "write");
        }
    }

    private static String configuration(Path directory, List<Integer> ports) {
        return """
                admin.serverAddress=127.0.0.1
                admin.serverPort=%d
                clientPortAddress=127.0.0.1
                clientPort=%d
                server.1=127.0.0.1:%d:%d
                standaloneEnabled=false
                dataDir=%s
                tickTime=2000
                initLimit=30
                syncLimit=30
                """.formatted(ports.get(0), ports.get(1), ports.get(2), ports.get(3), directory);
    }

    /** Creates an empty znode that only the digest user may write, and returns the error code. The server's jars have no usable CLI. */
    private static int createWriteOnly(int port, String znode, String user) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout((int) Waiting.LIMIT.toMillis());
            // The protocol version, last zxid, session timeout, session id and password.
            ByteBuffer connect = ByteBuffer.allocate(64)
                    .putInt(0)
                    .putLong(0)
                    .putInt(30_000)
                    .putLong(0)
                    .put(text(""));
            ByteBuffer unused = exchange(socket, connect);
            // The request's id and type, then the path, data, a list of one ACL, and flags.
            ByteBuffer create = ByteBuffer.allocate(256)
                    .putInt(1)
                    .putInt(CREATE)
                    .put(text(znode))
                    .put(text(""))
                    .putInt(1)
                    .putInt(WRITE_PERMISSION)
                    .put(text("digest"))
                    .put(text(user))
                    .putInt(0);
            return exchange(socket, create).getInt(ERROR_OFFSET);
        }
    }

    private static ByteBuffer exchange(Socket socket, ByteBuffer request) throws IOException {
        socket.getOutputStream().write(withLength(request.flip()));
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return ByteBuffer.wrap(in.readNBytes(in.readInt()));
    }

    private static byte[] text(String text) {
        return withLength(UTF_8.encode(text));
    }

    private static byte[] withLength(ByteBuffer content) {
        return ByteBuffer.allocate(Integer.BYTES + content.remaining())
                .putInt(content.remaining())
                .put(content)
                .array();
    }
}
