package io.quorumwatch.state.host;

import io.netty.util.NetUtil;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.access.UrlHost;
import java.net.InetAddress;
import java.net.URI;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the configuration says about where one member runs. Both names are {@linkplain #normalize normalized}.
 *
 * @param declared its declared host; null if it has none
 * @param address the host in its URL; null if that says nothing about a machine, as for a pod
 */
public record Placement(
        String cluster,
        String member,
        @Nullable String declared,
        @Nullable String address) {

    private static final String LOOPBACK = "127.0.0.1";
    private static final Set<String> LOOPBACK_SPELLINGS = Set.of("localhost", "ip6-localhost", "::1", "::", "0.0.0.0");

    public static Placement of(String cluster, MemberConfig member) {
        String declared = member.declaredHost();
        URI url = member.pod() == null ? member.metrics() : null;
        String address = url == null ? null : UrlHost.host(url);
        return new Placement(
                cluster,
                member.name(),
                declared == null ? null : normalize(declared),
                address == null ? null : normalize(address));
    }

    /** The same member as another machine sees it, to which a loopback address says nothing. */
    public Placement seenFromElsewhere() {
        return address != null && isLoopback(address) ? new Placement(cluster, member, declared, null) : this;
    }

    /** Returns the one form that all spellings of a name or address share. Resolves no name. */
    public static String normalize(String host) {
        String name = host.toLowerCase(Locale.ROOT).replaceAll("^\\[|]$|\\.$", "");
        InetAddress literal = NetUtil.createInetAddressFromIpAddressString(name);
        String canonical = literal == null ? name : NetUtil.toAddressString(literal);
        return LOOPBACK_SPELLINGS.contains(canonical) ? LOOPBACK : canonical;
    }

    /** Whether a normalized name stands for whichever machine uses it. */
    public static boolean isLoopback(String name) {
        return name.endsWith(".localhost") || (name.startsWith("127.") && NetUtil.isValidIpV4Address(name));
    }
}
