package io.quorumwatch.config;

import io.quorumwatch.config.FleetConfig.Endpoint;
import io.quorumwatch.config.FleetConfig.Tls;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the {@code fleet} section. */
final class FleetReader {

    private static final int DEFAULT_PORT = 5701;
    private static final int EVENT_BUS_OFFSET = 100;
    private static final String PEERS = "a DNS name or a list of the agents' addresses";
    private static final String ALLOWED = "an IP address, a CIDR range or a host name";

    /** The section. {@link FleetConfig} is API and cannot grow, so it lacks {@code allow}. */
    record Fleet(FleetConfig config, AllowedHosts allow) {}

    private FleetReader() {}

    /**
     * Returns null if the section is absent, empty or invalid.
     *
     * @param explicitId whether the agent id is configured, instead of being the host name
     */
    static @Nullable Fleet read(@Nullable Setting fleet, FilePaths files, String agentId, boolean explicitId) {
        if (fleet == null || fleet.isNothing()) {
            return null;
        }
        Section keys = fleet.section("{listen: HOST:PORT, peers: [HOST:PORT]}");
        ListenAddress configured = FleetAddresses.read(keys.require("listen", "HOST:PORT"), DEFAULT_PORT);
        ListenAddress listen = Objects.requireNonNullElse(configured, new ListenAddress("127.0.0.1", DEFAULT_PORT));
        Endpoint membership = endpoint(keys, listen, listen);
        Endpoint eventBus = eventBus(keys.section("event-bus"), membership);
        List<ListenAddress> peers = peers(keys.require("peers", PEERS), listen.port());
        AllowedHosts allow = allow(keys.find("allow"));
        Setting replicasKey = keys.find("replicas");
        Long replicas = replicasKey == null ? null : replicasKey.wholeNumber(1, 100);
        Setting sizeKey = keys.find("size");
        Long size = sizeKey == null ? null : sizeKey.wholeNumber(1, 1000);
        Setting nameKey = keys.find("name");
        String name = nameKey != null ? Names.one(nameKey) : explicitId ? agentId : defaultName(agentId, listen);
        Setting tlsKey = keys.find("tls");
        Tls tls = tlsKey == null ? null : tls(tlsKey.section(), files);
        boolean waived = keys.flag("insecure-plaintext", false);
        boolean lacksTls = tls == null && !waived && !FleetConfig.isLoopback(membership, eventBus, peers);
        if (lacksTls && tlsKey == null) {
            keys.missing(
                    "tls",
                    "{ca-file, cert-file, key-file} for a fleet that is not on loopback, or insecure-plaintext: true");
        } else if (waived && tlsKey != null) {
            tlsKey.refuse("both tls and insecure-plaintext are set", "only one of them", null);
        }
        keys.close();
        if (lacksTls || name == null) {
            return null;
        }
        int count = replicas == null ? FleetConfig.DEFAULT_REPLICAS : replicas.intValue();
        return new Fleet(
                new FleetConfig(
                        name, membership, eventBus, peers, count, tls, waived, size == null ? 0 : size.intValue()),
                allow);
    }

    private static AllowedHosts allow(@Nullable Setting setting) {
        if (setting == null || setting.isNothing()) {
            return AllowedHosts.NONE;
        }
        List<String> patterns = new ArrayList<>();
        for (Setting item : setting.isList() ? setting.items() : List.of(setting)) {
            String text = item.text(ALLOWED);
            if (text != null && AllowedHosts.isValid(text) && !text.startsWith("*")) {
                patterns.add(text);
            } else if (text != null) {
                item.refuse(ALLOWED);
            }
        }
        return new AllowedHosts(patterns);
    }

    /** Agents that share a host differ only in their port. */
    private static String defaultName(String host, ListenAddress listen) {
        return listen.port() == DEFAULT_PORT && !FleetAddresses.isLoopback(listen) ? host : host + ':' + listen.port();
    }

    private static Endpoint endpoint(Section keys, ListenAddress listen, ListenAddress defaultAdvertise) {
        ListenAddress advertise = FleetAddresses.readDestination(keys.find("advertise"), listen.port());
        return new Endpoint(listen, advertise == null ? defaultAdvertise : advertise);
    }

    private static Endpoint eventBus(Section keys, Endpoint membership) {
        int defaultPort = membership.listen().port() + EVENT_BUS_OFFSET;
        Setting setting = keys.find("listen");
        ListenAddress listen = Objects.requireNonNullElse(
                FleetAddresses.read(setting, defaultPort),
                new ListenAddress(membership.listen().host(), defaultPort));
        if (setting == null && defaultPort > 65_535) {
            keys.missing("listen", "HOST:PORT, because the default port " + defaultPort + " is out of range");
        } else if (setting != null && listen.equals(membership.listen())) {
            setting.refuse("an address other than fleet.listen");
        }
        boolean sameHost = listen.host().equals(membership.listen().host());
        Endpoint endpoint = endpoint(
                keys,
                listen,
                sameHost ? new ListenAddress(membership.advertise().host(), listen.port()) : listen);
        keys.close();
        return endpoint;
    }

    private static List<ListenAddress> peers(@Nullable Setting setting, int defaultPort) {
        if (setting == null) {
            return List.of();
        }
        List<Setting> items = setting.isList() ? setting.items() : List.of(setting);
        if (items.isEmpty()) {
            setting.refuse("empty list", PEERS, null);
        }
        return items.stream()
                .flatMap(item -> Stream.ofNullable(FleetAddresses.readDestination(item, defaultPort)))
                .distinct()
                .toList();
    }

    private static @Nullable Tls tls(Section keys, FilePaths files) {
        Pem pem = new Pem(files);
        Path ca = pem.certificates(keys.require("ca-file", "the path of the fleet's CA certificate"));
        Path certificate = pem.certificates(keys.require("cert-file", "the path of this agent's certificate"));
        Path key = pem.keyOf(certificate, keys.require("key-file", "the path of this agent's private key"));
        keys.close();
        return ca == null || certificate == null || key == null ? null : new Tls(ca, certificate, key);
    }
}
