package io.quorumwatch.cli.inspect;

/** Signals in sentences. */
public final class SignalText {

    private SignalText() {}

    public static String missing(MissingSignal missing) {
        String wanted = missing.families().isEmpty() ? "" : ", requires " + String.join(" or ", missing.families());
        String blinds = missing.blinds().isEmpty() ? "" : "; cannot evaluate " + String.join(", ", missing.blinds());
        return "missing " + missing.signal() + wanted + blinds;
    }
}
