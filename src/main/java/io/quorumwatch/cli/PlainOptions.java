package io.quorumwatch.cli;

import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads arguments of the plainest forms, {@code --name value} and {@code --name=value}, each name at most once. */
final class PlainOptions {

    private PlainOptions() {}

    /** The values by name, or null when there is anything else among the arguments. */
    static @Nullable Map<String, String> read(List<String> arguments, Set<String> names) {
        Map<String, String> values = new HashMap<>();
        for (Iterator<String> rest = arguments.iterator(); rest.hasNext(); ) {
            String argument = rest.next();
            int equals = argument.indexOf('=');
            String name = equals < 0 ? argument : argument.substring(0, equals);
            if (!names.contains(name) || (equals < 0 && !rest.hasNext())) {
                return null;
            }
            String value = equals < 0 ? rest.next() : argument.substring(equals + 1);
            if (value.isEmpty() || value.startsWith("-") || values.put(name, value) != null) {
                return null;
            }
        }
        return values;
    }
}
