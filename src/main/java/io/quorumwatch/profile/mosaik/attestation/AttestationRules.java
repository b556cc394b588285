package io.quorumwatch.profile.mosaik.attestation;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.watcher.rule.ConcernRule;
import java.time.Instant;
import java.util.Set;

/** Whether tickets expire soon, and whether members are refused. */
public final class AttestationRules implements ConcernRule {

    private final ExpiryPart expiry;
    private final RefusalPart refusal;

    public AttestationRules(WatchPlan plan) {
        expiry = new ExpiryPart(plan);
        refusal = new RefusalPart(plan);
    }

    @Override
    public void restore(Verdict before, Instant now) {
        refusal.resume(before, now);
    }

    @Override
    public void onPlanChange(WatchPlan changed, Set<String> members) {
        refusal.change(changed, members);
    }

    @Override
    public Concern concern() {
        return Concern.ATTESTATION;
    }

    @Override
    public void onScrape(ClusterView view, MemberView member, MemberReading reading) {
        refusal.read(view, reading);
    }

    @Override
    public boolean readsLogEvents() {
        return true;
    }

    @Override
    public void onLogEvent(ClusterView view, LogEvent event) {
        refusal.hear(view, event);
    }

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        expiry.assess(now, view, findings);
        refusal.assess(now, view, findings);
    }

    @Override
    public Instant nextDeadline(Instant now) {
        Instant expiring = expiry.nextDeadline(now);
        Instant calm = refusal.nextDeadline(now);
        return Instants.earlier(expiring, calm);
    }
}
