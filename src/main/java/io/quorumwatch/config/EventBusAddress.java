package io.quorumwatch.config;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A member's address on the event bus of the application that embeds the agent, such as {@code eventbus:orders.raft.n1}. Internal.
 *
 * @hidden
 */
public final class EventBusAddress {

    private static final String SCHEME = "eventbus";
    private static final Pattern ADDRESS = Pattern.compile("(?i)" + SCHEME + ":(\\w[\\w.:/-]{0,254})");

    /** The keys of a cluster or member that have no meaning without HTTP. */
    private static final Pattern HTTP_KEY = Pattern.compile(
            "tls(-config)?|(http-)?headers|proxy(-url)?|bearer-token(-file)?|basic-auth|authorization|write-check|probe-every|reconnect-every|enable-compression|discover");

    private EventBusAddress() {}

    /** Returns the address without its scheme; null if the member is not on the event bus. */
    public static @Nullable String of(MemberConfig member) {
        URI address = member.metrics();
        return address != null && is(address) ? address.getSchemeSpecificPart() : null;
    }

    /** Whether any member of the cluster is on the event bus. */
    public static boolean isUsedBy(ClusterConfig cluster) {
        return cluster.members().stream().anyMatch(member -> of(member) != null);
    }

    /** Returns the configuration, unless it needs an event bus that a process of its own does not have. */
    public static AgentConfig refuseStandalone(AgentConfig config, Path file) throws InvalidConfigException {
        for (int i = 0; i < config.clusters().size(); i++) {
            if (isUsedBy(config.clusters().get(i))) {
                ConfigProblem problem = new ConfigProblem(
                        file.toString(),
                        0,
                        "clusters[" + i + "].members",
                        "a standalone agent cannot reach another application's event bus",
                        "URLs, or an agent that is embedded in that application",
                        null);
                throw new InvalidConfigException(List.of(problem), 0);
            }
        }
        return config;
    }

    static boolean is(URI address) {
        return SCHEME.equals(address.getScheme());
    }

    /** {@code eventbus:2379} is a host and a port. */
    static boolean isMeant(Setting setting) {
        return setting.isScalar() && setting.characters().matches("(?is)" + SCHEME + ":(?!\\d{1,5}([/?].*)?$).*");
    }

    /** Returns null after reporting a problem. */
    static @Nullable URI read(Setting setting) {
        Matcher address = ADDRESS.matcher(setting.characters());
        if (!address.matches()) {
            setting.refuse("an address such as eventbus:orders.raft.n1, made of letters, digits and . : / _ -");
            return null;
        }
        return URI.create(SCHEME + ":" + address.group(1));
    }

    /** The last part of the address. */
    static String memberName(URI address) {
        return address.getSchemeSpecificPart().replaceFirst(".*[.:/](?=.)", "");
    }

    static void refuseHttpSettings(Section section) {
        for (String key : section.keys()) {
            Setting setting =
                    HTTP_KEY.matcher(key.replace('_', '-')).matches() ? section.find(key.replace('_', '-')) : null;
            if (setting != null) {
                setting.refuseKey(
                        "applies only to members with a URL", "no such key for members on the event bus", null);
            }
        }
    }
}
