package io.quorumwatch.cli.agent;

import io.quorumwatch.internal.VertxInternals;
import io.quorumwatch.testing.FakeNameServer;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Runs in its own namespaces: starts name servers, and prints each name with the addresses that glibc and the agent find. */
final class ResolverComparison {

    private static final List<String> KNOWN = List.of(
            "m0.corp.test",
            "m0.other.test",
            "m1.other.test",
            "m2.kv.corp.test",
            "m2.kv",
            "hook.ns.svc.cluster.local",
            "pager.example.test");

    private ResolverComparison() {}

    public static void main(String[] names) throws Exception {
        Vertx vertx = CommandVertx.create();
        try {
            startNameServers(vertx);
            for (String name : names) {
                Future<String> cached = VertxInternals.resolve(vertx, name)
                        .map(InetAddress::getHostAddress)
                        .otherwise("none");
                Future<String> uncached = VertxInternals.resolveUncached(vertx, name)
                        .map(all -> all.get(0).getAddress().getHostAddress())
                        .otherwise("none");
                System.out.println(
                        String.join(" ", "result", name, glibc(name), Waiting.await(cached), Waiting.await(uncached)));
            }
        } finally {
            Waiting.await(vertx.close());
        }
    }

    private static void startNameServers(Vertx vertx) throws Exception {
        FakeNameServer working = FakeNameServer.start(vertx, "127.0.0.1", 53);
        KNOWN.forEach(name ->
                working.knows(name, FakeNameServer.A, FakeNameServer.address("127.0.1." + (KNOWN.indexOf(name) + 1))));
        working.ignores("silent.test");
        FakeNameServer.start(vertx, "127.0.0.2", 53).isSilent(true);
        FakeNameServer.start(vertx, "127.0.0.3", 53).failsWith(FakeNameServer.SERVER_FAILURE);
    }

    private static String glibc(String name) throws IOException {
        Process getent = new ProcessBuilder("getent", "ahosts", name).start();
        String output = new String(getent.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return output.isEmpty() ? "none" : output.substring(0, output.indexOf(' '));
    }
}
