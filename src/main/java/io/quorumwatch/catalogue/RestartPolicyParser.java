package io.quorumwatch.catalogue;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.RestartPolicy.Fault;
import io.quorumwatch.catalogue.RestartPolicy.Reads;
import io.quorumwatch.catalogue.RestartPolicy.Refusal;
import io.quorumwatch.catalogue.RestartPolicy.Repair;
import io.quorumwatch.catalogue.RestartPolicy.Threshold;
import io.quorumwatch.catalogue.RestartPolicy.Warning;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * Parses the {@code restart-advice} of a profile's files, and checks what it refers to.
 *
 * @hidden
 */
public record RestartPolicyParser(Layers layers, Catalogue catalogue) {

    private static final List<Signal> SETTINGS =
            List.of(Signal.CAN_LEAD, Signal.CONFIRMATIONS_NEEDED, Signal.CAN_CONFIRM, Signal.FOLLOWERS);

    /** Parses the policy of a profile with these roles. */
    public RestartPolicy parse(Set<String> roles) {
        Layers advice = section();
        return new RestartPolicy(
                Set.copyOf(advice.allItems("ignore", this::condition)),
                advice.allItems("refuse", this::refusal),
                advice.allItems("repair", this::repair),
                advice.allItems("warn", item -> warning(item, roles)),
                settings(advice),
                Set.copyOf(advice.allItems("needs-dcs", this::signal)),
                advice.last("reads-without-leader", node -> signalWithMessage(node, Reads::new))
                        .orElse(null),
                advice.last("shard", this::signal).orElse(""));
    }

    /** {@link Declarations} has the last four keys. */
    Layers section() {
        return layers.section(
                "restart-advice",
                "ignore",
                "refuse",
                "repair",
                "warn",
                "settings",
                "needs-dcs",
                "reads-without-leader",
                "shard",
                "full-database",
                "loopback-address",
                "dropout-wait",
                "pause-writes-for-start");
    }

    private Map<Signal, String> settings(Layers advice) {
        Layers named =
                advice.section("settings", SETTINGS.stream().map(Signal::word).toArray(String[]::new));
        Map<Signal, String> settings = new EnumMap<>(Signal.class);
        for (Signal signal : SETTINGS) {
            named.last(signal.word(), setting -> {
                        if (!catalogue.hasSignal(signal.word())) {
                            throw setting.invalid(signal.word(), "signals of this profile");
                        }
                        return setting.text();
                    })
                    .ifPresent(setting -> settings.put(signal, setting));
        }
        return Map.copyOf(settings);
    }

    <T> T signalWithMessage(ProfileNode node, BiFunction<String, String, T> constructor) {
        node.allowOnly("signal", "message");
        return constructor.apply(signal(node.get("signal")), node.get("message").text());
    }

    private Warning warning(ProfileNode item, Set<String> roles) {
        item.allowOnly("roles", "signal", "above", "message", "outage", "unless-known");
        List<String> own = item.has("roles") ? item.get("roles").nonEmpty().texts() : List.of();
        Warning warning = new Warning(
                Set.copyOf(own),
                item.has("signal") || item.has("above") ? signal(item.get("signal")) : null,
                threshold(item.get("above")),
                item.get("message").text(),
                item.get("outage").flag(),
                item.has("unless-known") ? signal(item.get("unless-known")) : null);
        for (String role : own) {
            if (!roles.contains(role)) {
                throw item.get("roles").unknown("role", role, roles);
            }
        }
        return warning;
    }

    private Refusal refusal(ProfileNode item) {
        item.allowOnly("signal", "above", "of", "only-with-leader", "protects-data", "unless", "message");
        return new Refusal(
                signal(item.get("signal")),
                item.has("of") && item.get("of").oneOf(Map.of("member", false, "any", true)),
                item.get("only-with-leader").flag(),
                item.get("message").text(),
                threshold(item.get("above")),
                item.get("protects-data").flag(),
                item.get("unless").items().stream().map(this::waiver).collect(Collectors.toUnmodifiableSet()));
    }

    private Repair repair(ProfileNode item) {
        item.allowOnly("signal", "conditions", "cause", "fault", "despite", "refuse");
        Set<String> repaired = conditions(item.get("conditions"));
        boolean needsSignal = repaired.isEmpty() && !item.has("cause") && !item.has("fault");
        return new Repair(
                item.has("signal") || needsSignal ? signal(item.get("signal")) : null,
                repaired,
                conditions(item.get("despite")),
                item.has("cause") ? cause(item.get("cause")) : null,
                item.has("fault")
                        ? item.get("fault")
                                .oneOf(Map.of(
                                        "failing",
                                        Fault.FAILING,
                                        "certificate-expired",
                                        Fault.CERTIFICATE_EXPIRED,
                                        "unresponsive",
                                        Fault.UNRESPONSIVE,
                                        "stale-elector",
                                        Fault.STALE_ELECTOR))
                        : null,
                item.get("refuse").items().stream().map(this::refusal).toList());
    }

    private Threshold threshold(ProfileNode node) {
        if (node.isAbsent()) {
            return Threshold.ZERO;
        }
        String text = node.text();
        if (Limit.ofKey(text) != null || catalogue.declaredLimits().contains(text)) {
            return new Threshold(text, 0);
        }
        if (Character.isLetter(text.charAt(0))) {
            throw node.invalid("a number, or a limit of this profile");
        }
        return new Threshold(null, node.number());
    }

    /** A misspelled signal would silently disable a safety check. */
    private String signal(ProfileNode node) {
        if (!catalogue.hasSignal(node.text())) {
            throw node.invalid("a signal of this profile");
        }
        return node.text();
    }

    private String waiver(ProfileNode node) {
        String prefix = "signal.";
        if (!node.text().startsWith(prefix)) {
            return cause(node);
        }
        if (!catalogue.hasSignal(node.text().substring(prefix.length()))) {
            throw node.invalid("a signal of this profile");
        }
        return node.text();
    }

    private String cause(ProfileNode node) {
        if (layers.all("causes").noneMatch(causes -> causes.has(node.text()))) {
            throw node.invalid("a cause that this profile declares");
        }
        return node.text();
    }

    private Set<String> conditions(ProfileNode list) {
        return list.items().stream().map(this::condition).collect(Collectors.toUnmodifiableSet());
    }

    private String condition(ProfileNode node) {
        if (catalogue.condition(node.text()) == null) {
            throw node.invalid("conditions of this profile, which has no '" + node.text() + "'");
        }
        return node.text();
    }
}
