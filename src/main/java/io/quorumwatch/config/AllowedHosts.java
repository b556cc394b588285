package io.quorumwatch.config;

import io.netty.handler.ipfilter.IpFilterRuleType;
import io.netty.handler.ipfilter.IpSubnetFilterRule;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The hosts of a member list that the agent may contact, or those that may connect to its fleet. It resolves no names, because the answer could
 * change before the connection.
 *
 * @param patterns IP addresses, CIDR ranges, host names and {@code *.DOMAIN}
 * @hidden
 */
public record AllowedHosts(List<String> patterns) {

    public static final AllowedHosts NONE = new AllowedHosts(List.of());

    private static final Pattern NAME =
            Pattern.compile("(\\*\\.)?([\\w-]{1,63}\\.){0,20}(?!\\d+\\.?$)[\\w-]{1,63}\\.?");

    /** Resolvers disagree on whether a leading zero means octal. */
    private static final Pattern LEADING_ZERO = Pattern.compile("(^|\\.)0\\d[^:]*$");

    public AllowedHosts {
        patterns = List.copyOf(patterns);
    }

    static boolean isValid(String pattern) {
        return NAME.matcher(pattern).matches() || range(pattern) != null;
    }

    /** Whether a pattern covers the host of a URL. */
    public boolean covers(String host) {
        InetAddress address = address(host);
        if (address != null) {
            return covers(address);
        }
        String name = canonical(host);
        return patterns.stream()
                .filter(NAME.asMatchPredicate())
                .map(AllowedHosts::canonical)
                .anyMatch(each -> each.startsWith("*") ? name.endsWith(each.substring(1)) : name.equals(each));
    }

    /** Whether an address or range covers the address. */
    public boolean covers(InetAddress address) {
        return patterns.stream()
                .map(AllowedHosts::range)
                .anyMatch(range -> range != null && range.matches(new InetSocketAddress(address, 0)));
    }

    /** The patterns that are no address or range. */
    public List<String> names() {
        return patterns.stream().filter(pattern -> range(pattern) == null).toList();
    }

    private static String canonical(String name) {
        return name.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
    }

    private static @Nullable InetAddress address(String text) {
        return LEADING_ZERO.matcher(text).find() ? null : NetUtil.createInetAddressFromIpAddressString(text);
    }

    private static @Nullable IpSubnetFilterRule range(String pattern) {
        String[] parts = pattern.split("/", 2);
        InetAddress address = address(parts[0]);
        int bits = address == null ? 0 : address.getAddress().length * Byte.SIZE;
        int prefix = parts.length == 1 ? bits : parts[1].matches("\\d{1,3}") ? Integer.parseInt(parts[1]) : bits + 1;
        return address == null || prefix > bits
                ? null
                : new IpSubnetFilterRule(address, prefix, IpFilterRuleType.ACCEPT);
    }
}
