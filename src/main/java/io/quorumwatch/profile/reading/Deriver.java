package io.quorumwatch.profile.reading;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.StoredPosition;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.source.rpc.RpcSession;
import io.quorumwatch.source.scrape.json.JsonResponse;
import io.quorumwatch.source.scrape.probe.ProbePlan;
import io.quorumwatch.source.scrape.reader.Inquiry;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.source.scrape.reader.ReaderContext;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What a kind of system needs beyond data: which series are the cluster's, and signals concluded from how pages change. */
@FunctionalInterface
public interface Deriver {

    /** Concludes nothing. */
    Deriver NONE = (look, page, restarted) -> Derivation.NOTHING;

    /** Takes in the pages of one cluster in their order. */
    Derivation derive(Look look, PageIndex page, boolean restarted);

    /** Returns the JSON responses in the spelling that the profile's sources expect. */
    default Map<String, JsonResponse> normalize(Map<String, JsonResponse> responses) {
        return responses;
    }

    /** Returns what is wrong with a response that could be parsed, which fails the scrape; null if nothing is. */
    default @Nullable String whyMalformed(Look scrape) {
        return null;
    }

    /** How the members are probed beside the scrape. */
    default ProbePlan probes() {
        return ProbePlan.CONNECTION_ONLY;
    }

    /** See {@link io.quorumwatch.source.scrape.reader.LookReader#peerPort}. */
    default int peerPort(Look scrape) {
        return 0;
    }

    /** Adds what the responses in {@link Look#probe()} say to the reading of a successful scrape. */
    default MemberReading enrich(MemberReading reading, Look look, PageIndex page) {
        return reading;
    }

    /** The cluster has only these members from now on: what is remembered of others is forgotten. */
    default void keepOnly(Set<String> members) {}

    /** The clock was set back: what is remembered with its time is forgotten. */
    default void startOver() {
        keepOnly(Set.of());
    }

    /** An agent before this one looked until then, see {@link io.quorumwatch.source.scrape.reader.LookReader#resume}. */
    default void resume(Instant until, List<Verdict> standing) {}

    /** Takes what an earlier agent stored of the cluster's data. It precedes {@link #resume}. */
    default void restore(StoredPosition stored) {}

    /** Called once, before the first scrape, in a running agent only. */
    default void attach(ReaderContext context) {}

    /** The JSON-RPC calls to send between scrapes; null if there are none. */
    default @Nullable RpcSession rpcSession() {
        return null;
    }

    /** Called instead of {@link #derive} for a failed scrape. */
    default void scrapeFailed(Look look) {}

    /** What to ask the member in each look, see {@link io.quorumwatch.source.scrape.reader.LookReader#inquiry}. */
    default @Nullable Inquiry inquiry(MemberConfig member) {
        return null;
    }

    /**
     * @param scope which series of the page are the cluster's
     * @param signals the signals for sources that are {@code derived}
     * @param group the label of the member's group as far as it is known, also when it is not the cluster's
     * @param network the label of the member's network, when the page has one
     * @param links whether the member is linked to each of the others, by their names; for profiles whose pages name no peers
     * @param complaint what the member itself calls wrong, see {@link io.quorumwatch.bus.MemberReading#complaint}
     * @param foreign whether the page is another cluster's: what it says of its group is nothing to ours, which the member has not joined
     */
    record Derivation(
            Scope scope,
            Signals signals,
            @Nullable String group,
            @Nullable String network,
            Map<String, Boolean> links,
            @Nullable String complaint,
            boolean foreign) {

        public static final Derivation NOTHING = new Derivation(Scope.ALL, Signals.NONE, null, null);

        public Derivation {
            links = Map.copyOf(links);
        }

        /** Of a page of ours, without links and complaints. */
        public Derivation(Scope scope, Signals signals, @Nullable String group, @Nullable String network) {
            this(scope, signals, group, network, Map.of(), null, false);
        }

        /** Of another cluster's page. */
        public static Derivation foreign(@Nullable String group) {
            return new Derivation(Scope.ALL, Signals.NONE, group, null, Map.of(), null, true);
        }
    }
}
