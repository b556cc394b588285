package io.quorumwatch.lab.hashicorp;

import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Http;
import io.quorumwatch.lab.testbed.Time;
import java.util.function.Consumer;

/**
 * A client that writes a new value through one server, and reads it back from there with the default consistency.
 *
 * @param path the start of each key's path
 * @param body of a write, with {@code VALUE} for the value
 * @param query of a read
 */
record ReadBack(int port, String path, String body, String query, String tokenHeader) {

    /** Enough that requests which overlap use different keys. */
    private static final int KEYS = 64;

    void run(Host member, Consumer<Boolean> written, Consumer<Boolean> usable) {
        long now = Time.now();
        String key = path + member.name() + "-" + (now / 500 % KEYS);
        String value = "value-" + now;
        boolean confirmed = Http.send(member, port, "PUT " + key, body.replace("VALUE", value), tokenHeader)
                .ok();
        written.accept(confirmed);
        usable.accept(confirmed
                && Http.send(member, port, "GET " + key + query, "", tokenHeader)
                        .body()
                        .contains(value));
    }
}
