package io.quorumwatch.cli.console;

/** The exit codes of all commands but {@code status}, which has its own. */
public final class ExitCode {

    /** It was done, or the answer is yes. */
    public static final int OK = 0;

    /** The answer is no, or it could not be done. */
    public static final int FAILED = 1;

    /** The command line or the configuration is wrong: trying again without a change is of no use. */
    public static final int USAGE = 2;

    /** A fault of this program. */
    public static final int FAULT = 70;

    public static final String OK_HELP = "0:Success";
    public static final String FAILED_HELP = "1:Failure";
    public static final String USAGE_HELP = "2:Invalid command line or configuration";
    public static final String FAULT_HELP = "70:Internal error";

    // What the Java virtual machine says of a process that a signal has ended, however gracefully.
    public static final String INTERRUPTED_HELP = "130:Stopped by SIGINT (Ctrl-C)";
    public static final String TERMINATED_HELP = "143:Stopped by SIGTERM";

    private ExitCode() {}
}
