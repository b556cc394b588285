package io.quorumwatch.source.scrape.reader;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.StoredPosition;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.source.exposition.ExpositionLimits;
import io.quorumwatch.source.exposition.PageParser;
import io.quorumwatch.source.rpc.RpcSession;
import io.quorumwatch.source.scrape.probe.ProbePlan;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Says what the looks at one cluster mean; a profile implements it. One instance per cluster, called in the order of the looks and
 * from one thread at a time: it remembers earlier looks, because some signals are derived from how pages change.
 */
public interface LookReader {

    /** The metric families that it wants to see of a page, by the name before {@code _bucket}, {@code _sum} and {@code _count}. */
    Set<String> wantedFamilies();

    /** What the pages are written in. */
    default PageFormat format() {
        return PageFormat.EXPOSITION;
    }

    /**
     * An agent before this one looked until then. Called before anything else, if at all.
     *
     * @param standing what was true in the cluster, see {@link io.quorumwatch.bus.Verdict}
     */
    default void resume(Instant until, List<Verdict> standing) {}

    /** Takes what an earlier agent stored of the cluster's data. It precedes {@link #resume}. */
    default void restore(StoredPosition stored) {}

    /** Called once, before the first scrape, in a running agent only. */
    default void attach(ReaderContext context) {}

    /** The JSON-RPC calls to send between scrapes; null if there are none. */
    default @Nullable RpcSession rpcSession() {
        return null;
    }

    /** What to ask the member in each look; null when it shows a page, as nearly all do. Asked for once while the member stays. */
    default @Nullable Inquiry inquiry(MemberConfig member) {
        return null;
    }

    /** The parsers for a single scrape. */
    default Supplier<PageParser> parsers(ExpositionLimits limits) {
        return format().parsers(wantedFamilies(), limits);
    }

    /** The JSON requests to send with the scrapes. */
    default RequestPlan requests() {
        return RequestPlan.NONE;
    }

    /** How the members are probed beside the scrape. */
    default ProbePlan probes() {
        return ProbePlan.CONNECTION_ONLY;
    }

    /** The member's port for its peers, if the scrape names it but does not show whether it uses TLS; otherwise 0. */
    default int peerPort(Look scrape) {
        return 0;
    }

    /** The cluster has these members from now on, all else being the same; what is remembered of those that left is forgotten. */
    default void change(ClusterConfig cluster) {}

    /** What the look says about the member. */
    MemberReading read(Look look);

    /** Whether it needs {@link Look#date}. */
    default boolean readsDate() {
        return false;
    }
}
