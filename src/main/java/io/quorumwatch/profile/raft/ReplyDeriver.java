package io.quorumwatch.profile.raft;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.profile.reading.Deriver;
import io.quorumwatch.profile.reading.PageIndex;
import io.quorumwatch.profile.reading.Scope;
import io.quorumwatch.source.scrape.json.JsonResponse;
import io.quorumwatch.source.scrape.reader.Look;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads what {@code raft-reply.yaml} cannot express: a role in any letter case, the member's error, its progress, and unknown peers. */
public final class ReplyDeriver implements Deriver {

    private final PeerCensus census;
    private final Map<String, ApplyHistory> progress = new HashMap<>();

    public ReplyDeriver(ClusterConfig cluster) {
        census = new PeerCensus(
                cluster.members().stream().map(MemberConfig::name).collect(Collectors.toSet()));
    }

    @Override
    public @Nullable String whyMalformed(Look scrape) {
        return Reply.of(scrape).whyMalformed();
    }

    @Override
    public Derivation derive(Look scrape, PageIndex page, boolean restarted) {
        return new Derivation(
                Scope.ALL, Signals.NONE, null, null, Map.of(), Reply.of(scrape).error(), false);
    }

    @Override
    public Map<String, JsonResponse> normalize(Map<String, JsonResponse> responses) {
        JsonResponse response = responses.get(Reply.REQUEST);
        return response == null || !response.json().isObject()
                ? responses
                : Map.of(
                        Reply.REQUEST,
                        new JsonResponse(
                                response.status(), new Reply(response.json()).normalized(), response.failure()));
    }

    @Override
    public MemberReading enrich(MemberReading reading, Look scrape, PageIndex page) {
        Signals.Builder signals = reading.signals().toBuilder();
        census.count(reading.member(), Reply.of(scrape), signals);
        if (reading.restarted()) {
            progress.remove(reading.member());
        }
        progress.computeIfAbsent(reading.member(), name -> new ApplyHistory())
                .accept(Reply.of(scrape), reading.answeredAt(), signals);
        return reading.with(signals.build());
    }

    @Override
    public void keepOnly(Set<String> members) {
        census.configure(members);
        progress.keySet().retainAll(members);
    }

    @Override
    public void startOver() {
        progress.clear();
    }
}
