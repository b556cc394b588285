package io.quorumwatch.internal;

import java.util.Locale;

/** Writes a limit as the manual does, for the message that refuses what exceeds it. */
public final class LimitText {

    private static final int KIB = 1 << 10;
    private static final int MIB = 1 << 20;

    private LimitText() {}

    /** For example {@code 16 MiB}. */
    public static String bytes(long limit) {
        if (limit % MIB == 0) {
            return count(limit / MIB) + " MiB";
        }
        return limit % KIB == 0 ? count(limit / KIB) + " KiB" : count(limit) + " bytes";
    }

    /** For example {@code 50,000}. */
    public static String count(long limit) {
        return String.format(Locale.ROOT, "%,d", limit);
    }
}
