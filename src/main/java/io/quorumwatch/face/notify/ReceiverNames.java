package io.quorumwatch.face.notify;

import io.quorumwatch.config.AgentConfig.NotifySettings;
import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.config.ReceiverConfig.Kind;
import java.net.URI;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * What receivers are called in metrics, health and log: host and port, for the rest of an address may hold secrets. Where several are reached
 * there, their kind is added, and among several of one kind their place in the configuration: {@code hooks.example.org (webhook 2)}.
 */
final class ReceiverNames {

    private ReceiverNames() {}

    /** @param place in the configuration's list of its kind, from 1 */
    private record Entry(String server, String kind, int place) {

        String nameAmong(Collection<Entry> all) {
            long there = all.stream().filter(each -> each.server.equals(server)).count();
            if (there == 1) {
                return server;
            }
            long alike = all.stream()
                    .filter(each -> each.server.equals(server) && each.kind.equals(kind))
                    .count();
            return server + " (" + kind + (alike == 1 ? "" : " " + place) + ")";
        }
    }

    /** Returns the distinct receivers with their names, in configuration order. */
    static Map<Receiver, String> of(NotifySettings settings) {
        Map<Receiver, Entry> entries = new LinkedHashMap<>();
        Map<Kind, Integer> places = new EnumMap<>(Kind.class);
        Map<String, Integer> keys = new HashMap<>();
        Set<ReceiverConfig> seen = new HashSet<>();
        for (ReceiverConfig config : settings.receivers()) {
            int place = places.merge(config.kind(), 1, Integer::sum);
            String url = ReceiverClient.postUrl(config.kind(), config.url());
            if (seen.add(new ReceiverConfig(
                    config.kind(), url, null, config.access(), config.secret(), config.minSeverity()))) {
                // Journals contain this key. The hash is too short to reveal a secret URL.
                String key = server(url) + '#' + Integer.toHexString(url.hashCode() & 0xffff);
                int uses = keys.merge(key, 1, Integer::sum);
                entries.put(
                        new Receiver(uses == 1 ? key : key + "-" + uses, config),
                        new Entry(server(url), config.kind().key(), place));
            }
        }
        Map<Receiver, String> names = new LinkedHashMap<>();
        entries.forEach((receiver, entry) -> names.put(receiver, entry.nameAmong(entries.values())));
        return names;
    }

    /** Host and port of an address. */
    static String server(String url) {
        String authority = URI.create(url).getAuthority();
        return authority.substring(authority.lastIndexOf('@') + 1);
    }
}
