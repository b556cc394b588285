package io.quorumwatch.profile.reading;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.profile.definition.RestartRule;
import java.time.Instant;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What is remembered of one member's earlier pages. */
final class MemberMemory {

    /** More identities than an address leads to. */
    private static final int MOST_IDENTITIES = 16;

    private final RestartRule rule;
    /** By the identity that the pages show: an address may lead to several members by turns. */
    private final Map<String, Restarts> restarts = new LinkedHashMap<>();

    private Restarts present;
    private @Nullable String identity;

    final SparingPercentiles percentiles = new SparingPercentiles();
    final FailingAttempts attempts = new FailingAttempts();
    final Peers peers = new Peers();
    final Hearing hearing = new Hearing();
    final StaleGauges gauges = new StaleGauges();

    /** The signals of which its process shows something better than a fallback. */
    final Set<Signal> wellSourced = EnumSet.noneOf(Signal.class);

    /** The commit index of the latest scrape, if its source is not current. */
    PeerReport.@Nullable Cell staleIndex;

    private Map<String, Boolean> links = Map.of();
    private double leads = Double.NaN;
    private @Nullable Instant leadsSince;

    MemberMemory(RestartRule rule) {
        this.rule = rule;
        this.present = new Restarts(rule);
    }

    /** A look has proved that nobody listens on the member's port. */
    void gone() {
        wellSourced.clear();
        present.gone();
        restarts.values().forEach(Restarts::gone);
    }

    /**
     * Whether the page is of a process that has begun since the page before.
     *
     * @param shown whose page it is; null where it does not tell
     * @param ofAnother whether that is another member: then the address leads to it too, and nobody has begun
     */
    boolean hasRestarted(PageIndex page, @Nullable String shown, boolean ofAnother, Instant at) {
        boolean isNew = false;
        if (shown != null && !shown.equals(identity)) {
            if (identity != null) {
                isNew = !restarts.containsKey(shown);
                present = restarts.computeIfAbsent(shown, ignored -> new Restarts(rule));
            }
            identity = shown;
            restarts.put(shown, present);
            if (restarts.size() > MOST_IDENTITIES) {
                restarts.remove(restarts.keySet().iterator().next());
            }
        }
        return present.observe(page, at) || (isNew && !ofAnother);
    }

    /** Whose pages these are, as far as they have said; null while none has. */
    @Nullable
    String identity() {
        return identity;
    }

    /** Begins anew: the process did. */
    void forget() {
        peers.forget();
        forgetTimes();
    }

    /** Begins anew with what is remembered with its time. */
    void forgetTimes() {
        percentiles.forget();
        attempts.forget();
        hearing.forget();
        gauges.clear();
        leads = Double.NaN;
        leadsSince = null;
    }

    /** These links; the very ones of the last page if they are the same, since they hardly ever change. */
    Map<String, Boolean> links(Map<String, Boolean> present) {
        if (!present.equals(links)) {
            links = Map.copyOf(present);
        }
        return links;
    }

    /** Since when a gauge that says whether the member leads has said so, as far as the pages show. */
    Instant leadsSince(double now, Instant at) {
        Instant since = leadsSince;
        if (since == null || now != leads) {
            leads = now;
            leadsSince = at;
            return at;
        }
        return since;
    }
}
