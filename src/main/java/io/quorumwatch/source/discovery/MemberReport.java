package io.quorumwatch.source.discovery;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one scrape says about who belongs to the cluster.
 *
 * @param hasLeader whether the member is in contact with a leader; otherwise its list may be out of date
 * @param list the cluster's member list; empty if the member shows none
 */
public record MemberReport(boolean up, @Nullable String id, boolean leads, boolean hasLeader, List<Listed> list) {

    /** A failed scrape. */
    public static final MemberReport DOWN = new MemberReport(false, null, false, false, List.of());

    /** An entry of a member list, with its unvalidated client URLs. The name is empty until the member first starts. */
    public record Listed(String id, String name, boolean learner, List<String> urls) {}
}
