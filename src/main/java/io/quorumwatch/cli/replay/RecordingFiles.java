package io.quorumwatch.cli.replay;

/** What the files of a recording are called, for those who write and those who read them. */
public final class RecordingFiles {

    /** One line for each look. */
    public static final String PAGES = "pages.jsonl.gz";

    /** What was watched; taken when nobody names another configuration. */
    public static final String CONFIG = "quorumwatch.yaml";

    private RecordingFiles() {}

    /** The log of this member, as it was written. */
    static String logOf(String member) {
        return member + ".log";
    }

    /** When each line of that log was read, in epoch milliseconds, one per line. Optional. */
    static String readTimesOf(String member) {
        return logOf(member) + ".times";
    }
}
