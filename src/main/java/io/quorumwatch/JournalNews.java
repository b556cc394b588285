package io.quorumwatch;

import io.quorumwatch.incident.journal.Journal;
import io.quorumwatch.metrics.MetricNames;
import io.quorumwatch.metrics.MetricsBinder;

/** How it goes with the journal, for whoever shows or judges that. */
record JournalNews(MetricsBinder metrics, OwnPart part) implements Journal.Listener {

    @Override
    public void written() {
        count("ok", 1);
        part.works();
    }

    @Override
    public void failed(String why) {
        count("failed", 1);
        part.fails(why);
    }

    /** Writes are counted from now on, and there was none yet. */
    void begin() {
        count("ok", 0);
        count("failed", 0);
    }

    private void count(String result, int writes) {
        metrics.feed(ledger -> ledger.count(MetricNames.JOURNAL_WRITES, writes, result));
    }
}
