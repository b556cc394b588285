package io.quorumwatch.config;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads a size, in decimal units such as {@code 5MB} or binary ones such as {@code 5MiB}. */
final class SizeSetting {

    private static final String EXPECTED =
            "a size of at least one byte with its unit, such as 500B, 20kB, 1.5MB or 2GiB";

    /** Three decimals are refused, because 1.000 also means a thousand. */
    private static final Pattern SIZE =
            Pattern.compile("(?<number>\\d{1,12}(?:\\.\\d{1,2})?) ?(?:b|(?<prefix>[kmgt])(?<binary>i)?b?)");

    private SizeSetting() {}

    /** Returns null after reporting a problem. */
    static @Nullable Long bytes(Setting setting) {
        String text = setting.text(EXPECTED);
        if (text == null) {
            return null;
        }
        Matcher size = SIZE.matcher(text.strip().toLowerCase(Locale.ROOT));
        if (size.matches()) {
            int power = size.group("prefix") == null ? 0 : "kmgt".indexOf(size.group("prefix")) + 1;
            double unit = Math.pow(size.group("binary") == null ? 1000 : 1024, power);
            double bytes = Double.parseDouble(size.group("number")) * unit;
            if (bytes >= 1) {
                return Math.round(bytes);
            }
        }
        setting.refuse(EXPECTED);
        return null;
    }
}
