package io.quorumwatch.state;

import io.quorumwatch.bus.Signal;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The links that the latest scrapes show to be missing among the members that are in their group.
 *
 * @param members the ends of those links
 * @param several whether one link cannot explain them
 * @param isolated a member that certainly has no link to any of several others; null if there is none
 */
public record MissingLinks(
        Set<String> members, boolean several, @Nullable String isolated) {

    public static final MissingLinks NONE = new MissingLinks(Set.of(), false, null);

    public static MissingLinks among(List<ObservedMember> group) {
        List<ObservedMember> joined = group.stream()
                .filter(member -> member.current(Signal.IN_GROUP) == 1)
                .toList();
        int peers = joined.size() - 1;
        Set<Set<String>> links = new HashSet<>();
        Set<String> ends = new HashSet<>();
        boolean several = false;
        for (ObservedMember member : joined) {
            boolean namesAll = true;
            for (ObservedMember peer : joined) {
                Boolean up = member.equals(peer) ? Boolean.TRUE : member.linkTo(peer);
                namesAll &= up != null;
                if (Objects.equals(up, false)) {
                    links.add(Set.of(member.name(), peer.name()));
                }
            }
            double unnamed = namesAll ? 0 : peers - member.current(Signal.BONDS);
            several |= unnamed > 1;
            if (unnamed > 0) {
                ends.add(member.name());
            }
        }
        links.forEach(ends::addAll);
        String isolated = joined.stream()
                .map(ObservedMember::name)
                .filter(name -> peers > 1
                        && links.stream().filter(link -> link.contains(name)).count() == peers)
                .findFirst()
                .orElse(null);
        return new MissingLinks(Set.copyOf(ends), several || links.size() > 1 || ends.size() > 2, isolated);
    }
}
