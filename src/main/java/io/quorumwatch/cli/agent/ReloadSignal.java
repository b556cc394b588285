package io.quorumwatch.cli.agent;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.LoggerFactory;
import sun.misc.Signal;
import sun.misc.SignalHandler;

/**
 * {@code SIGHUP}, which asks for the configuration to be read again. One that comes before the agent runs is kept until it does: whoever
 * sends it may have changed the file after it was read, and a signal that nobody waits for would end the process.
 */
public final class ReloadSignal {

    private final CompletableFuture<Runnable> reload = new CompletableFuture<>();
    private final AtomicBoolean wanted = new AtomicBoolean();

    /** Whether the process was started with the signal ignored, as nohup does. Java leaves it at that, so it is never heard. */
    private final boolean ignored;

    private ReloadSignal(Signal signal) {
        ignored = Signal.handle(signal, heard -> request()).equals(SignalHandler.SIG_IGN);
    }

    /** From now on the signal does not end the process. */
    public static ReloadSignal await() {
        return await("HUP");
    }

    /** @param name another signal than the usual one, without {@code SIG} */
    static ReloadSignal await(String name) {
        return new ReloadSignal(new Signal(name));
    }

    /** Requests a reload as the signal does. Reloads never overlap. */
    public void request() {
        wanted.set(true);
        var unused = reload.thenAccept(this::answer);
    }

    /**
     * Each signal comes on a thread of its own. They wait for one another, so that what was read earlier never wins; of those that came
     * meanwhile the first one answers all, since it reads after the last of them.
     */
    private synchronized void answer(Runnable action) {
        if (wanted.getAndSet(false)) {
            action.run();
        }
    }

    /**
     * From now on the signal does this, on a thread of its own; when one has come before, it is done at once.
     *
     * @param action reads the configuration again, and returns when it is in force or refused
     */
    public void ready(Runnable action) {
        if (ignored) {
            LoggerFactory.getLogger(ReloadSignal.class)
                    .atWarn()
                    .addKeyValue("reason", "the process was started with SIGHUP ignored, as nohup does")
                    .addKeyValue(
                            "remedy",
                            "Start the agent with setsid or a service manager, or restart it to apply configuration changes")
                    .log("reload_unavailable");
        }
        var unused = reload.complete(action);
    }
}
