package io.quorumwatch.profile.vault;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.profile.reading.Deriver;
import io.quorumwatch.profile.reading.PageIndex;
import io.quorumwatch.profile.reading.Scope;
import io.quorumwatch.source.scrape.json.JsonResponse;
import io.quorumwatch.source.scrape.reader.Look;
import java.util.HashSet;
import java.util.Set;

/** Tells a lost leader from {@code redact_addresses}: an empty leader address counts only from a process that has shown one before. */
public final class LeaderAddressDeriver implements Deriver {

    private final Set<String> unredacted = new HashSet<>();

    @Override
    public Derivation derive(Look scrape, PageIndex page, boolean restarted) {
        String member = scrape.member().name();
        if (restarted) {
            unredacted.remove(member);
        }
        JsonResponse response = scrape.responses().get("leader");
        if (response == null) {
            return Derivation.NOTHING;
        }
        JsonNode body = response.json();
        boolean hasAddress = !body.path("leader_address").asText("").isEmpty();
        if (hasAddress) {
            unredacted.add(member);
        } else if (body.path("is_self").asBoolean()) {
            // The active node knows its own address, so responses are redacted now.
            unredacted.clear();
        }
        if (hasAddress || !unredacted.contains(member)) {
            return Derivation.NOTHING;
        }
        Signals.Builder signals = new Signals.Builder();
        signals.set(Signal.HEARS_LEADER, 0);
        return new Derivation(Scope.ALL, signals.build(), null, null);
    }

    @Override
    public void keepOnly(Set<String> members) {
        unredacted.retainAll(members);
    }
}
