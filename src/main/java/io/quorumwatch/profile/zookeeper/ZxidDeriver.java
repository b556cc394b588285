package io.quorumwatch.profile.zookeeper;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.profile.reading.Deriver;
import io.quorumwatch.profile.reading.PageIndex;
import io.quorumwatch.profile.reading.Scope;
import io.quorumwatch.source.scrape.Look;

/** Splits a zxid into its epoch, which is the term, and its counter, which is the commit index. */
public final class ZxidDeriver implements Deriver {

    private static final String ZXID = "state#/server_stats/last_processed_zxid";

    @Override
    public Derivation derive(Look look, PageIndex page, boolean restarted) {
        Signals.Builder signals = new Signals.Builder();
        page.samples(ZXID).forEach(sample -> {
            long zxid = (long) sample.value();
            signals.set(Signal.TERM, (double) (zxid >>> Integer.SIZE));
            signals.set(Signal.COMMIT_INDEX, (double) (zxid & 0xffff_ffffL));
        });
        return new Derivation(Scope.ALL, signals.build(), null, null);
    }
}
