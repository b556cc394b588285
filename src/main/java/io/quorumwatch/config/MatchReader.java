package io.quorumwatch.config;

import io.quorumwatch.config.alerting.ReceiverMatch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a receiver's {@code match}. Each part takes one value or a list. */
final class MatchReader {

    private static final List<String> AUDIENCES = List.of("on-call", "tee-operator", "security");

    private MatchReader() {}

    static ReceiverMatch read(@Nullable Setting setting) {
        if (setting == null) {
            return ReceiverMatch.ALL;
        }
        Section keys = setting.section("{labels: {team: storage}}");
        Set<String> clusters = values(keys.find("cluster"), item -> item.text("a cluster name"));
        Set<String> audiences = values(keys.find("audience"), item -> item.oneOf(AUDIENCES));
        Section section = keys.section("labels");
        Map<String, Set<String>> labels = new HashMap<>();
        for (String name : section.keys()) {
            labels.put(name, values(section.find(name), item -> item.text("a label value")));
        }
        keys.close();
        return new ReceiverMatch(clusters, labels, audiences);
    }

    /** An empty list is an error, because it could mean everything or nothing. */
    private static Set<String> values(@Nullable Setting setting, Function<Setting, @Nullable String> reader) {
        if (setting == null) {
            return Set.of();
        }
        List<Setting> items = setting.items();
        if (items.isEmpty() && !setting.isMapping()) {
            setting.refuse("no value", "at least one value; leave the key out to match all", null);
        }
        return items.stream()
                .flatMap(item -> Stream.ofNullable(reader.apply(item)))
                .collect(Collectors.toSet());
    }
}
