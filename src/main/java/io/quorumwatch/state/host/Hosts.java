package io.quorumwatch.state.host;

import io.quorumwatch.config.ClusterConfig;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says which host each member is on. Members that share a declared host or an address are on one host, and a member without a declared
 * host is also on the host that it is named after. Names are compared as text. Immutable.
 */
public final class Hosts {

    /** k3s and RKE2 name a member after its node, with this suffix. */
    private static final Pattern NODE_SUFFIX = Pattern.compile("(?<=.)-[0-9a-f]{8}$");

    private static final Comparator<Placement> ORDER =
            Comparator.comparing(Placement::cluster).thenComparing(Placement::member);

    private final List<Placement> placements;
    private final Set<String> declared;
    private final Set<String> addresses;
    private final List<Host> all;
    private final Map<List<String>, Host> byMember = new HashMap<>();

    private Hosts(Collection<Placement> members) {
        placements = members.stream().sorted(ORDER).toList();
        declared = placements.stream()
                .flatMap(each -> Stream.ofNullable(each.declared()))
                .collect(Collectors.toSet());
        Set<String> gateways = gateways(placements);
        addresses = placements.stream()
                .flatMap(each -> Stream.ofNullable(each.address()))
                .filter(address -> !gateways.contains(address))
                .collect(Collectors.toSet());
        all = group();
        all.forEach(host -> host.members().forEach(each -> byMember.put(List.of(each.cluster(), each.member()), host)));
    }

    public static Hosts of(Collection<Placement> members) {
        return new Hosts(members);
    }

    public static Hosts in(Collection<ClusterConfig> clusters) {
        return of(clusters.stream()
                .flatMap(cluster -> cluster.members().stream().map(member -> Placement.of(cluster.name(), member)))
                .toList());
    }

    /** Sorted by name. */
    public List<Host> all() {
        return all;
    }

    /** Returns the member's host; null if nothing says where it runs. */
    public @Nullable Host of(String cluster, String member) {
        return byMember.get(List.of(cluster, member));
    }

    /** Every member, with or without a host, sorted by cluster and name. */
    public List<Placement> placements() {
        return placements;
    }

    /** Finds what runs on the machine that has all these names and addresses. */
    public HostMatch find(Collection<String> given) {
        Set<String> asked = given.stream().map(Placement::normalize).collect(Collectors.toSet());
        Set<String> names = new TreeSet<>();
        Set<Placement> members = new TreeSet<>(ORDER);
        Set<Host> found = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Placement each : placements) {
            if (Stream.concat(labels(each).stream(), namesakes(each)).anyMatch(asked::contains)) {
                members.add(each);
                Optional.ofNullable(of(each.cluster(), each.member())).ifPresent(found::add);
            }
        }
        for (Host host : found) {
            names.addAll(host.names());
            members.addAll(host.members());
        }
        // Only a caller that uses a declared name shows that it spells hosts as the configuration does.
        boolean usesDeclaredName = !Collections.disjoint(asked, declared);
        List<Placement> candidates = placements.stream()
                .filter(each -> !members.contains(each))
                .filter(each -> !usesDeclaredName
                        || each.declared() == null
                        || mayBeAmong(each.declared(), asked)
                        || mayBeAmong(each.declared(), names))
                .toList();
        return new HostMatch(List.copyOf(names), List.copyOf(members), candidates);
    }

    /** {@code db-1} and {@code db-1.example.org} may be one host. */
    private static boolean mayBeAmong(String host, Set<String> names) {
        return names.stream().anyMatch(name -> name.startsWith(host + ".") || host.startsWith(name + "."));
    }

    /** The addresses at which one cluster has members of several declared hosts, as behind a proxy or a tunnel. */
    private static Set<String> gateways(List<Placement> placements) {
        Map<List<String>, String> firstHost = new HashMap<>();
        Set<String> gateways = new HashSet<>();
        for (Placement each : placements) {
            if (each.declared() != null && each.address() != null) {
                String first = firstHost.putIfAbsent(List.of(each.cluster(), each.address()), each.declared());
                if (first != null && !first.equals(each.declared())) {
                    gateways.add(each.address());
                }
            }
        }
        return gateways;
    }

    /** The names that the member's host is known to have. */
    private List<String> labels(Placement member) {
        return Stream.of(
                        Stream.ofNullable(member.declared()),
                        namesakes(member).filter(name -> declared.contains(name) || addresses.contains(name)),
                        Stream.ofNullable(member.address()).filter(addresses::contains))
                .flatMap(names -> names)
                .toList();
    }

    /** The hosts that a member without a declared one may be named after. */
    private static Stream<String> namesakes(Placement member) {
        String name = member.member().toLowerCase(Locale.ROOT);
        return member.declared() == null
                ? Stream.of(name, NODE_SUFFIX.matcher(name).replaceFirst(""))
                : Stream.empty();
    }

    private List<Host> group() {
        Map<String, Set<String>> namesOfHost = new HashMap<>();
        for (Placement each : placements) {
            Set<String> joined = new TreeSet<>();
            labels(each).forEach(label -> joined.addAll(namesOfHost.getOrDefault(label, Set.of(label))));
            joined.forEach(label -> namesOfHost.put(label, joined));
        }
        Map<Set<String>, List<Placement>> members = new HashMap<>();
        for (Placement each : placements) {
            labels(each).stream()
                    .findFirst()
                    .map(namesOfHost::get)
                    .ifPresent(names -> members.computeIfAbsent(names, absent -> new ArrayList<>())
                            .add(each));
        }
        return members.entrySet().stream()
                .map(each -> host(List.copyOf(each.getKey()), each.getValue()))
                .sorted(Comparator.comparing(Host::name))
                .toList();
    }

    private Host host(List<String> names, List<Placement> members) {
        Optional<String> name = names.stream().filter(declared::contains).findFirst();
        return new Host(name.orElse(names.get(0)), name.isPresent(), names, List.copyOf(members));
    }
}
