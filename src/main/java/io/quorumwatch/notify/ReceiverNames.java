package io.quorumwatch.notify;

import io.quorumwatch.config.AgentConfig.NotifySettings;
import io.quorumwatch.config.ReceiverConfig;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/**
 * Names receivers in metrics, health and logs by host and port, because the rest of a URL may be secret. Receivers that share a server
 * also get their kind and, if necessary, their recipient or their position in the configuration: {@code hooks.example.org (webhook 2)}.
 */
final class ReceiverNames {

    private ReceiverNames() {}

    private record Entry(String server, String kind, String detail) {

        String nameAmong(Collection<Entry> all) {
            List<Entry> neighbours =
                    all.stream().filter(each -> each.server.equals(server)).toList();
            if (neighbours.size() == 1) {
                return server;
            }
            long alike =
                    neighbours.stream().filter(each -> each.kind.equals(kind)).count();
            return server + " (" + kind + (alike == 1 ? "" : " " + detail) + ")";
        }
    }

    /** Returns the distinct receivers with their names, in configuration order. */
    static Map<Receiver, String> of(NotifySettings settings) {
        Map<ReceiverConfig, ReceiverConfig> distinct = new LinkedHashMap<>();
        for (ReceiverConfig each : settings.receivers()) {
            distinct.putIfAbsent(
                    new ReceiverConfig(
                            each.kind(),
                            url(each) + ReceiverFactory.integration(each).address(),
                            null,
                            each.access(),
                            each.secret(),
                            each.minSeverity(),
                            each.match(),
                            false),
                    each);
        }
        Collection<ReceiverConfig> configs = distinct.values();
        Map<Receiver, Entry> entries = new LinkedHashMap<>();
        Map<String, Integer> keys = new HashMap<>();
        for (ReceiverConfig config : configs) {
            String key = urlKey(config);
            int uses = keys.merge(key, 1, Integer::sum);
            int position = settings.receivers().stream()
                            .filter(each -> each.kind() == config.kind())
                            .toList()
                            .indexOf(config)
                    + 1;
            String shown = ReceiverFactory.integration(config).displayName();
            entries.put(
                    ReceiverFactory.create(id(config, configs), uses == 1 ? key : key + "-" + uses, config),
                    new Entry(
                            Receiver.server(config.url()),
                            config.kind().key(),
                            shown.isEmpty() ? String.valueOf(position) : shown));
        }
        Map<Receiver, String> names = new LinkedHashMap<>();
        entries.forEach((receiver, entry) -> names.put(receiver, entry.nameAmong(entries.values())));
        return names;
    }

    /** The hash is too short to reveal a secret URL. */
    private static String urlKey(ReceiverConfig config) {
        return Receiver.server(url(config))
                + '#'
                + Integer.toHexString(url(config).hashCode() & 0xffff);
    }

    private static String url(ReceiverConfig config) {
        return ReceiverFactory.integration(config).postUrl(config.url());
    }

    /** Routing and credentials count only among receivers with one destination, so that editing them keeps the fleet's receipts. */
    private static String id(ReceiverConfig config, Collection<ReceiverConfig> all) {
        String identity = destination(config);
        if (all.stream()
                        .map(ReceiverNames::destination)
                        .filter(identity::equals)
                        .count()
                > 1) {
            identity += List.of(
                    config.match(),
                    config.minSeverity(),
                    Receiver.secret(config),
                    config.access().hashCode());
        }
        return urlKey(config) + "@" + Signature.fingerprint(identity);
    }

    private static String destination(ReceiverConfig config) {
        return config.kind() + " " + url(config) + " "
                + (ReceiverFactory.integration(config).routesBySecret() ? Receiver.secret(config) : "")
                + ReceiverFactory.integration(config).address();
    }

    /**
     * Assigns the alerts from before a restart or reload to the current receivers. A receiver keeps its own wherever it has moved. One with
     * a new secret for the same URL gets those that it selects. Those of removed receivers are left out.
     */
    static Map<Receiver, List<StoredAlert>> assign(Collection<StoredAlert> alerts, Collection<Receiver> receivers) {
        Map<List<String>, List<StoredAlert>> unassigned = alerts.stream()
                .collect(Collectors.groupingBy(
                        each -> List.of(each.receiver(), each.source()), LinkedHashMap::new, Collectors.toList()));
        BiPredicate<Receiver, StoredAlert> sameId =
                (receiver, alert) -> receiver.id().equals(alert.receiver());
        BiPredicate<Receiver, StoredAlert> sameSource =
                (receiver, alert) -> receiver.source().equals(alert.source());
        BiPredicate<Receiver, StoredAlert> sameKey =
                (receiver, alert) -> receiver.key().equals(alert.receiver());
        BiPredicate<Receiver, StoredAlert> sameUrl =
                (receiver, alert) -> alert.source().startsWith(receiver.kind().key())
                        && alert.receiver().replaceFirst("(@\\w+|-\\d+)$", "").equals(urlKey(receiver.config()));
        BiPredicate<Receiver, StoredAlert> selects = (receiver, alert) -> receiver.selects(alert.alert());
        BiPredicate<Receiver, StoredAlert> keeps = sameId.or(sameSource).or(selects);
        Map<Receiver, List<StoredAlert>> assigned = new HashMap<>();
        for (BiPredicate<Receiver, StoredAlert> same :
                List.of(sameId, sameSource.and(sameKey), sameSource.and(selects), sameSource, sameUrl.and(selects))) {
            for (Receiver receiver : receivers) {
                unassigned
                        .values()
                        .removeIf(group -> group.stream().anyMatch(each -> same.test(receiver, each))
                                && assigned.putIfAbsent(
                                                receiver,
                                                group.stream()
                                                        .filter(each -> keeps.test(receiver, each))
                                                        .toList())
                                        == null);
            }
        }
        return assigned;
    }
}
