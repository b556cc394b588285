package io.quorumwatch;

import io.quorumwatch.metrics.MetricNames;
import io.quorumwatch.metrics.MetricsBinder;
import io.quorumwatch.notify.Notifier;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** How it goes with those who are told of incidents, for whoever shows or judges that. */
record NotifierNews(MetricsBinder metrics, OwnPart part, OwnPart journal) implements Notifier.Listener {

    @Override
    public void receiverAdded(String receiver) {
        count(receiver, "ok", 0);
        count(receiver, "failed", 0);
    }

    @Override
    public void receiverRemoved(String receiver) {
        metrics.feed(ledger -> ledger.forget(MetricNames.NOTIFICATIONS, receiver));
    }

    @Override
    public void attempted(String receiver, boolean accepted) {
        count(receiver, accepted ? "ok" : "failed", 1);
    }

    @Override
    public void failing(SortedMap<String, String> receivers) {
        if (receivers.isEmpty()) {
            part.works();
        } else {
            part.fails(receivers.entrySet().stream()
                    .map(each -> each.getKey() + ": " + each.getValue())
                    .collect(Collectors.joining("; ")));
        }
    }

    @Override
    public void storeFailing(@Nullable String error) {
        journal.report("deliveries", error);
    }

    private void count(String receiver, String result, int requests) {
        metrics.feed(ledger -> ledger.count(MetricNames.NOTIFICATIONS, requests, receiver, result));
    }
}
