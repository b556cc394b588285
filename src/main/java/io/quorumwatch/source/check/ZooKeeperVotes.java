package io.quorumwatch.source.check;

import java.io.IOException;
import java.io.StringReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;

/** Reads one server's voting group and weight from the content of {@code /zookeeper/config}. Pure. */
final class ZooKeeperVotes {

    private static final String GROUP = "group.";

    private ZooKeeperVotes() {}

    /**
     * Returns the server's signals, or none if the configuration cannot be read. Weights count only if there are groups.
     *
     * @param idByte the lowest byte of the server's id, which is all that a session's id has of it
     */
    static Map<String, Double> signals(String config, int idByte) {
        Properties lines = new Properties();
        try {
            lines.load(new StringReader(config));
            return lines.stringPropertyNames().stream().anyMatch(key -> key.startsWith("server."))
                    ? read(lines, idByte)
                    : Map.of();
        } catch (IOException | IllegalArgumentException unreadable) {
            return Map.of();
        }
    }

    private static Map<String, Double> read(Properties lines, int idByte) {
        Map<String, Double> signals = new HashMap<>();
        double groups = 0;
        int matches = 0;
        for (String key : lines.stringPropertyNames()) {
            if (!key.startsWith(GROUP)) {
                continue;
            }
            List<Long> servers = Stream.of(lines.getProperty(key).split(":"))
                    .map(id -> Long.parseLong(id.strip()))
                    .toList();
            double total = servers.stream().mapToDouble(id -> weight(lines, id)).sum();
            // A group without weight has no vote.
            groups += total > 0 ? 1 : 0;
            for (long id : servers) {
                if ((id & 0xff) == idByte) {
                    matches++;
                    signals.put("vote-group", Double.parseDouble(key.substring(GROUP.length())));
                    signals.put("vote-weight", weight(lines, id));
                    signals.put("vote-group-weight", total);
                }
            }
        }
        signals.put("vote-groups", groups);
        return groups == 0 || matches == 1 ? signals : Map.of();
    }

    private static double weight(Properties lines, long server) {
        return Double.parseDouble(lines.getProperty("weight." + server, "1"));
    }
}
