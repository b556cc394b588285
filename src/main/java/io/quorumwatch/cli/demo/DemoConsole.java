package io.quorumwatch.cli.demo;

import io.quorumwatch.cli.demo.simulation.ActiveFault;
import io.quorumwatch.cli.demo.simulation.CommitteeOptions;
import io.quorumwatch.cli.demo.simulation.Fault;
import io.quorumwatch.log.LogFormat;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The demo's console: the addresses, the cluster's answers, the simulated faults and the notifications, each when it changes. On a
 * terminal it also reads keys.
 *
 * <p>It uses two daemon threads of its own, so that a blocked terminal does not hold up an event loop.
 */
public final class DemoConsole {

    /**
     * What the agent reports. The console's thread polls both once a second.
     *
     * @param answers the lines of the answers if they have changed, and otherwise none
     * @param messages the notifications since the previous call
     */
    public record Watch(Supplier<List<String>> answers, Supplier<List<String>> messages) {}

    private final SimulatedMembers members;
    private final Watch watch;
    private final List<String> header;
    private final Runnable quit;
    private final InputStream in;
    private final PrintStream out;
    private final boolean onTerminal;
    private final Terminal terminal = new Terminal();
    private final ScheduledExecutorService printer =
            Executors.newSingleThreadScheduledExecutor(work -> daemon(work, "demo-console"));
    private List<ActiveFault> printedFaults = List.of();
    private volatile @Nullable String chosen;

    /**
     * Creates a console that has not started.
     *
     * @param header the first lines: what runs here, and at which addresses
     * @param quit what the key {@code q} does
     * @param logged whether the log is written to standard output
     */
    public static DemoConsole of(
            SimulatedMembers members, Watch watch, List<String> header, Runnable quit, boolean logged) {
        boolean onTerminal = LogFormat.onTerminal();
        PrintStream out = new PrintStream(output(onTerminal, logged), false, StandardCharsets.UTF_8);
        return new DemoConsole(members, watch, header, quit, System.in, out, onTerminal);
    }

    /** A program that reads the log must get nothing else. */
    static PrintStream output(boolean onTerminal, boolean logged) {
        return logged && !onTerminal ? System.err : System.out;
    }

    DemoConsole(
            SimulatedMembers members,
            Watch watch,
            List<String> header,
            Runnable quit,
            InputStream in,
            PrintStream out,
            boolean onTerminal) {
        this.members = members;
        this.watch = watch;
        this.header = List.copyOf(header);
        this.quit = quit;
        this.in = in;
        this.out = out;
        this.onTerminal = onTerminal;
    }

    /** Prints the header and goes on until {@link #stop}. */
    public void start() {
        header.forEach(out::println);
        if (onTerminal) {
            boolean single = terminal.takeSingleKeys();
            Runtime.getRuntime().addShutdownHook(new Thread(terminal::restore, "demo-console-restore"));
            out.println("\n" + ConsoleView.help(members.members()) + (single ? "" : "\nPress Enter after the key."));
            daemon(this::readKeys, "demo-console-keys").start();
        }
        out.flush();
        printer.scheduleWithFixedDelay(this::print, 0, 1, TimeUnit.SECONDS);
    }

    /** Stops printing and makes the terminal what it was. Keys pressed later do nothing. */
    public void stop() {
        printer.shutdownNow();
        if (onTerminal) {
            terminal.restore();
        }
    }

    private static Thread daemon(Runnable work, String name) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        return thread;
    }

    /** Prints what has changed. */
    void print() {
        DemoState state = members.state();
        if (!state.faults().equals(printedFaults)) {
            printedFaults = state.faults();
            out.println(ConsoleView.faults(state));
        }
        List<String> answers = watch.answers().get();
        if (!answers.isEmpty()) {
            out.println(ConsoleView.entry(state.at(), CommitteeOptions.INSTANCE, List.of()));
            answers.forEach(out::println);
        }
        for (String message : watch.messages().get()) {
            out.println(ConsoleView.entry(
                    state.at(), "Notification", message.lines().toList()));
        }
        out.flush();
    }

    private void say(String text) {
        if (printer.isShutdown()) {
            return;
        }
        printer.execute(() -> {
            out.println("\n" + text);
            out.flush();
        });
    }

    private void readKeys() {
        try {
            for (int key = in.read(); key >= 0 && !printer.isShutdown(); key = in.read()) {
                press(key);
            }
        } catch (IOException gone) {
            say("cannot read the keyboard: " + gone.getMessage());
        }
    }

    /** Does what the key stands for; unknown keys do nothing. */
    void press(int key) {
        int fault = ConsoleView.FAULT_KEYS.indexOf(Character.toLowerCase(key));
        if (fault >= 0) {
            inject(Fault.values()[fault]);
        } else if (key == 'h') {
            chosen = null;
            members.heal().onFailure(cause -> say("cannot heal: " + cause.getMessage()));
        } else if (key == 'q') {
            quit.run();
        } else if (key == '?') {
            say(ConsoleView.help(members.members()));
        } else if (key >= '1' && key < '1' + members.members().size()) {
            String member = members.members().get(key - '1');
            chosen = member;
            say("the next fault targets " + member);
        }
    }

    private void inject(Fault fault) {
        String member = chosen;
        chosen = null;
        boolean given = member != null && fault.needs() != Fault.Needs.NOTHING;
        members.inject(fault, given ? new String[] {member} : new String[0])
                .onFailure(cause -> say("cannot simulate this fault: " + cause.getMessage()));
    }
}
