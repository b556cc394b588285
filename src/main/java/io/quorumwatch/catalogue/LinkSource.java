package io.quorumwatch.catalogue;

import java.util.stream.Stream;

/** Internal: how the agent knows the links of a system. */
public enum LinkSource {
    /** The members report their connections to their peers. */
    REPORTED,
    /** Two members count as linked while they follow the same leader. A lost link then says nothing about the network. */
    DERIVED;

    public static LinkSource of(Catalogue catalogue) {
        return catalogue.parsed(LinkSource.class, LinkSource::read);
    }

    private static LinkSource read(Catalogue catalogue) {
        boolean namesPeers = catalogue.runbook().stream().anyMatch(file -> file.has("links"));
        boolean derivesCount = catalogue.runbook().stream()
                .flatMap(file -> Stream.of(file.get("signals"), file.get("group-signals")))
                .flatMap(signals -> signals.get("bonds").items().stream())
                .anyMatch(source ->
                        source.isMap() && "derived".equals(source.get("how").optionalText()));
        return catalogue.topology() == Topology.MESH && (namesPeers || !derivesCount) ? REPORTED : DERIVED;
    }
}
