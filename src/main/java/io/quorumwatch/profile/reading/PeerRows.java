package io.quorumwatch.profile.reading;

import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.profile.definition.PeerTable;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.scrape.json.JsonResponse;
import io.quorumwatch.source.scrape.reader.Look;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The peers tables of a single scrape, for commands that have no history and may not have reached the leader. */
public final class PeerRows {

    private PeerRows() {}

    /** The rows of each table, in the profile's order and with canonical ids; empty for a table that the scrape lacks. */
    public static List<List<PeerTable.Row>> tables(Profile profile, Page page, Map<String, JsonResponse> responses) {
        PageIndex metrics = PageIndex.of(page, null);
        return profile.json().peers().stream()
                .map(table -> Stream.ofNullable(table.rows().read(metrics::samples, responses))
                        .flatMap(List::stream)
                        .filter(row -> !row.id().isEmpty())
                        .map(row -> new PeerTable.Row(
                                Peers.canonical(row.id()), row.voter(), row.healthy(), row.index(), row.address()))
                        .toList())
                .toList();
    }

    /** The addresses that the tables give for each id, unvalidated. */
    public static Map<String, List<String>> addresses(Profile profile, Look scrape) {
        Map<String, List<String>> addresses = new TreeMap<>();
        for (List<PeerTable.Row> table : tables(profile, scrape.page(), scrape.responses())) {
            for (PeerTable.Row row : table) {
                if (row.address() != null) {
                    addresses.computeIfAbsent(row.id(), id -> new ArrayList<>()).add(row.address());
                }
            }
        }
        return addresses;
    }

    /** The members of the first table that has addresses. Unlike a follower's health values, its addresses are worth trying. */
    public static List<MemberStatus.Peer> addressed(Profile profile, Look scrape) {
        return tables(profile, scrape.page(), scrape.responses()).stream()
                .filter(table -> table.stream().anyMatch(row -> row.address() != null))
                .limit(1)
                .flatMap(List::stream)
                .map(row -> new MemberStatus.Peer(row.id(), row.id(), row.voter() == 0))
                .distinct()
                .toList();
    }
}
