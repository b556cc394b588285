package io.quorumwatch.cli.agent;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/** Reports a completed start to systemd. Java has no Unix datagram sockets, so {@code systemd-notify} sends the message. */
public final class SystemdReadiness {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private SystemdReadiness() {}

    /** Blocks until systemd has the message. Does nothing unless a unit waits for it. */
    public static void report() throws InterruptedException {
        if (System.getenv("NOTIFY_SOCKET") == null) {
            return;
        }
        try {
            Process sender =
                    new ProcessBuilder("systemd-notify", "--ready").inheritIO().start();
            if (!sender.waitFor(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                sender.destroy();
                warn("systemd-notify timed out");
            } else if (sender.exitValue() != 0) {
                warn("systemd-notify ended with status " + sender.exitValue());
            }
        } catch (IOException e) {
            warn(String.valueOf(e.getMessage()));
        }
    }

    private static void warn(String error) {
        LoggerFactory.getLogger(SystemdReadiness.class)
                .atWarn()
                .addKeyValue("error", error)
                .log("systemd_notify_failed");
    }
}
