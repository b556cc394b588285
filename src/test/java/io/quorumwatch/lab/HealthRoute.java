package io.quorumwatch.lab;

import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Http;
import java.time.Duration;

/** What a load balancer requests from each member. */
public record HealthRoute(int port, String path) {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** Returns the status, or 0 if there was no reply in time. */
    int check(Host member) {
        return Http.send(member, port, TIMEOUT, "GET " + path, "").status();
    }
}
