package io.quorumwatch.profile.reading;

import io.quorumwatch.profile.definition.PeerTable.Row;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Gives each row of a cluster's member list an identity. A row that was left out would make the quorum look smaller than it is. */
final class MemberListRows {

    private final PeerNames names;

    /** The attribute {@code id} of each member, under which Consul and Nomad list one whose name they have forgotten. */
    private final Map<String, String> ids = new HashMap<>();

    private int configured;

    /** The length of the latest list without unreadable rows; 0 before the first. */
    private int listed;

    MemberListRows(PeerNames names) {
        this.names = names;
    }

    void keepOnly(Collection<String> members) {
        ids.keySet().retainAll(members);
        configured = members.size();
    }

    void rememberId(String member, @Nullable String id) {
        if (id != null) {
            ids.put(member, id);
        }
    }

    /** Returns the rows by identity. An unreadable row may be any member's, so such a list gives none, unless it shows further members. */
    Map<String, Row> identify(List<Row> rows) {
        boolean readable = rows.stream().noneMatch(row -> row.id().isEmpty());
        if (rows.isEmpty() || (!readable && rows.size() <= (listed == 0 ? configured : listed))) {
            return Map.of();
        }
        Map<String, Row> identified = new TreeMap<>();
        int unnamed = 0;
        // A dead member can stay listed beside a replacement of the same name, which the healthy one keeps.
        for (Row row : rows.stream()
                .sorted(Comparator.comparing(each -> each.healthy() == 0))
                .toList()) {
            Row namesake = row.id().isEmpty() ? null : identified.putIfAbsent(Peers.canonical(row.id()), row);
            if (row.id().isEmpty() || (namesake != null && !Objects.equals(namesake.address(), row.address()))) {
                unnamed++;
                identified.put(Objects.requireNonNullElse(row.address(), "unnamed-" + unnamed), row);
            }
        }
        ids.forEach((member, id) -> {
            String identity = names.identityOf(member);
            if (identity != null && identified.containsKey(id) && !identified.containsKey(identity)) {
                identified.put(identity, identified.remove(id));
            }
        });
        listed = readable ? identified.size() : listed;
        return identified;
    }
}
