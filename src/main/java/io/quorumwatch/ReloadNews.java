package io.quorumwatch;

import io.quorumwatch.metrics.MetricNames;
import io.quorumwatch.metrics.MetricsBinder;

/** How it goes with new configurations, for whoever shows or judges that. */
record ReloadNews(MetricsBinder metrics, OwnPart part) {

    public void applied() {
        count("ok");
        part.works();
    }

    public void refused(String why) {
        count("failed");
        part.fails(why);
    }

    private void count(String result) {
        metrics.feed(ledger -> ledger.count(MetricNames.CONFIG_RELOADS, 1, result));
    }
}
