package io.quorumwatch.profile.zookeeper;

import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.SignalNames;
import io.quorumwatch.catalogue.StoredPosition;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.profile.reading.Deriver;
import io.quorumwatch.profile.reading.PageIndex;
import io.quorumwatch.profile.reading.Scope;
import io.quorumwatch.source.scrape.json.JsonResponse;
import io.quorumwatch.source.scrape.reader.Look;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/** Splits a zxid into the term and the commit index, and tells a single server from one that has left its ensemble. */
public final class ZooKeeperDeriver implements Deriver {

    private static final String ZXID = "state#/server_stats/last_processed_zxid";
    private static final String SYNCED_FOLLOWERS = "monitor#/synced_followers";
    private static final Set<String> ENSEMBLE_STATES = Set.of("leader", "follower", "observer");

    private final EmptyQuorum emptyQuorum = new EmptyQuorum();
    private final StaleLeaders staleLeaders = new StaleLeaders();

    /** Once true, it stays so: a standalone server then accepts writes that the ensemble never sees. */
    private boolean isEnsemble;

    public ZooKeeperDeriver(ClusterConfig cluster) {
        isEnsemble = cluster.members().size() > 1 || cluster.parameters().number("committee-size", 0) > 1;
        emptyQuorum.setMembers(
                cluster.members().stream().map(MemberConfig::name).toList());
    }

    @Override
    public Derivation derive(Look look, PageIndex page, boolean restarted) {
        Signals.Builder signals = new Signals.Builder();
        page.samples(ZXID).forEach(sample -> {
            long zxid = (long) sample.value();
            signals.set(Signal.TERM, (double) (zxid >>> Integer.SIZE));
            signals.set(Signal.COMMIT_INDEX, (double) (zxid & 0xffff_ffffL));
        });

        JsonResponse response = look.responses().get("state");
        String state = response == null
                ? ""
                : response.json().at("/server_stats/server_state").asText();
        isEnsemble |= ENSEMBLE_STATES.contains(state);
        if (state.equals("standalone") && !isEnsemble) {
            signals.set(Signal.LEADS, 1);
            signals.set(Signal.HEARS_LEADER, 1);
        }
        String name = look.member().name();
        boolean leads = state.equals("leader");
        boolean serves = ENSEMBLE_STATES.contains(state);
        if (serves) {
            page.samples(ZXID).forEach(zxid -> serves(look, page, state, (long) zxid.value()));
        } else {
            emptyQuorum.doesNotServe(name, true);
            staleLeaders.doesNotServe(name, false);
        }
        signals.set(SignalNames.LACKS_DATA, leads && emptyQuorum.lacksData() ? 1 : 0);
        signals.set("may-lack-data", leads && emptyQuorum.isLossUnproven() ? 1 : 0);
        boolean wouldWin = emptyQuorum.wouldWinWithoutData(name);
        signals.set("endangers-data", (leads || wouldWin) && emptyQuorum.excludesAbsentServer() ? 1 : 0);
        // Its followers have the same data, and must stay stopped too.
        signals.set("excludes-data", wouldWin || (serves && emptyQuorum.excludesRunningServer()) ? 1 : 0);
        signals.set("served-without-data", emptyQuorum.servedWithoutData(name) ? 1 : 0);
        QuorumCertificate.addTo(signals, look);
        return new Derivation(Scope.ALL, signals.build(), null, null);
    }

    private void serves(Look scrape, PageIndex page, String state, long zxid) {
        String name = scrape.member().name();
        boolean leads = state.equals("leader");
        if (!leads) {
            staleLeaders.serves(name, state.equals("follower"));
        } else if (staleLeaders.leads(name, zxid, syncedFollowers(page))) {
            emptyQuorum.leadsWithOlderData(name, zxid, scrape.answeredAt());
        }
        emptyQuorum.serves(name, zxid, leads, scrape.answeredAt());
    }

    private static double syncedFollowers(PageIndex page) {
        return page.samples(SYNCED_FOLLOWERS).stream()
                .mapToDouble(sample -> sample.value())
                .findFirst()
                .orElse(Double.NaN);
    }

    @Override
    public int peerPort(Look scrape) {
        return QuorumCertificate.electionPort(scrape);
    }

    @Override
    public void scrapeFailed(Look scrape) {
        emptyQuorum.doesNotServe(scrape.member().name(), false);
        RequestFailure failure = scrape.cause();
        staleLeaders.doesNotServe(
                scrape.member().name(), failure != null && failure.kind() == RequestFailure.Kind.REFUSED);
    }

    @Override
    public void restore(StoredPosition stored) {
        emptyQuorum.restore(stored);
    }

    @Override
    public void resume(Instant until, List<Verdict> active) {
        emptyQuorum.resume(active);
    }

    @Override
    public void keepOnly(Set<String> members) {
        isEnsemble |= members.size() > 1;
        emptyQuorum.setMembers(members);
        staleLeaders.keepOnly(members);
    }
}
