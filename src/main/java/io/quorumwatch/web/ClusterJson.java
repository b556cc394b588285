package io.quorumwatch.web;

import io.quorumwatch.blindspot.BlindSpots;
import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.RoundFigures;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.RestartPolicy;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.catalogue.runbook.MemberUrl;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.health.MemberSnapshot;
import io.quorumwatch.health.RoundPoint;
import io.quorumwatch.restart.DcsHealth;
import io.quorumwatch.restart.RestartAdvice;
import io.quorumwatch.state.ObservedMember;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The JSON of {@code /api/v1/clusters}: what the members and the judges said last, keys sorted, unknown figures null. */
final class ClusterJson {

    private static final List<String> TERMS =
            List.of("cluster", "member", "members", "leader", "leaders", "follower", "link", "links", "index");

    private ClusterJson() {}

    /** One cluster with everything that is known about it. */
    static Map<String, Object> whole(
            ClusterSnapshot cluster, Map<String, Object> overviewEntry, DcsHealth stores, Instant now) {
        Map<String, Object> json = new TreeMap<>(overviewEntry);
        json.putAll(AnswersJson.of(cluster, stores, now));
        WatchPlan plan = cluster.state().plan();
        Map<String, Object> terms = new TreeMap<>();
        TERMS.forEach(term -> terms.put(term, plan.catalogue().term(term)));
        json.put("terms", terms);
        json.put(
                "needs_handover", !RestartPolicy.of(plan.catalogue()).needsDcs().isEmpty());
        Map<String, Object> links = new TreeMap<>();
        Map<String, Object> lag = new TreeMap<>();
        List<Object> members = new ArrayList<>();
        Map<String, Verdict> lagging = ofLagByMember(cluster);
        for (MemberSnapshot member : cluster.members().values()) {
            Map<String, Object> entry =
                    member(cluster.state().plan(), member, cluster.state().member(member.name()));
            entry.put("serving", cluster.state().servingJson(member.name(), cluster.at()));
            members.add(entry);
            if (!member.up()) {
                // What it said last is told with its time; that it still holds nobody knows.
                continue;
            }
            if (member.lastSeen() != null && !member.lastSeen().links().isEmpty()) {
                links.put(member.name(), new TreeMap<>(member.lastSeen().links()));
            }
            Verdict lags = lagging.get(member.name());
            if (lags != null) {
                Map<String, Object> figures = figures(List.of(lags));
                Map<String, Object> behind = new TreeMap<>();
                put(behind, "entries", figures.get(Figures.LAG_ENTRIES));
                put(behind, "seconds", figures.get(Figures.LAG_SECONDS));
                lag.put(member.name(), behind);
            }
        }
        json.put("schema_version", JsonForm.SCHEMA_VERSION);
        put(json, "generated_at", JsonForm.time(cluster.at()));
        json.put("members", members);
        json.put("links", links);
        json.put("lag", lag);
        json.put("rounds", rounds(cluster));
        json.put(
                "findings",
                cluster.findings().stream()
                        .map(verdict -> finding(verdict, plan))
                        .toList());
        List<Signals> signals = cluster.members().values().stream()
                .map(member -> member.signals())
                .toList();
        json.put(
                "blind_spots",
                cluster.blindSpots().stream()
                        .filter(condition -> !BlindSpots.needsAbsentPeers(plan, condition, signals))
                        .toList());
        return json;
    }

    /** One walk over what may be ten thousand verdicts, not one for each member. */
    private static Map<String, Verdict> ofLagByMember(ClusterSnapshot cluster) {
        Map<String, Verdict> lagging = new HashMap<>();
        for (Verdict verdict : cluster.verdicts()) {
            if (verdict.subject() != null && verdict.evidence().containsKey(Figures.LAG_ENTRIES)) {
                lagging.put(verdict.subject(), verdict);
            }
        }
        return lagging;
    }

    /** Whether a member may be restarted. */
    static Map<String, Object> advice(ClusterSnapshot cluster, String member, RestartAdvice advice, Instant now) {
        Map<String, Object> json = new TreeMap<>();
        json.put("cluster", cluster.name());
        json.put("member", member);
        json.putAll(advice.fields());
        put(json, "generated_at", JsonForm.time(now));
        return json;
    }

    private static Map<String, Object> finding(Verdict verdict, WatchPlan plan) {
        Map<String, Object> json = new TreeMap<>(JsonForm.of(verdict));
        json.put("summary", plan.text().summary(verdict.condition(), verdict.subject()));
        return json;
    }

    private static Map<String, Object> member(
            WatchPlan plan, MemberSnapshot member, @Nullable ObservedMember observed) {
        MemberReading last = member.last();
        MemberReading seen = member.lastSeen();
        Map<String, Object> json = new TreeMap<>();
        json.put("name", member.name());
        json.put("role", member.role());
        json.put("in_group", member.inCommittee());
        put(
                json,
                "address",
                observed == null
                        ? null
                        : MemberUrl.of(
                                plan.catalogue(),
                                plan.watched(),
                                observed.config().metrics()));
        json.put("pod", observed != null && observed.config().pod() != null);
        json.put("state", member.state().word());
        json.put("up", member.up());
        put(json, "asked_at", last == null ? null : JsonForm.time(last.askedAt()));
        put(json, "answered_at", last == null ? null : JsonForm.time(last.answeredAt()));
        put(
                json,
                "failure",
                last == null || last.failure() == null ? null : last.failure().word());
        put(json, "error", last == null ? null : last.error());
        put(json, "last_seen_at", seen == null ? null : JsonForm.time(seen.answeredAt()));
        Map<String, Object> page = seen == null ? Map.of("signals", Map.of()) : JsonForm.of(seen);
        for (String copied : List.of("identity", "group", "network", "signals")) {
            put(json, copied, page.get(copied));
        }
        return json;
    }

    private static Map<String, Object> rounds(ClusterSnapshot cluster) {
        Map<String, Object> stall = figures(ofCondition(cluster, Condition.ROUND_STALL));
        Map<String, Object> slow = figures(ofCondition(cluster, Condition.ROUND_SLOW));
        Map<String, Object> json = new TreeMap<>();
        put(json, "finalized", stall.get(Figures.ROUNDS_FINALIZED));
        put(json, "last_finalized_at", stall.get(Figures.LAST_FINALIZED_AT));
        put(json, "last_finalized_seconds_ago", secondsSince(stall.get(Figures.LAST_FINALIZED_AT), cluster.at()));
        put(json, "participants", stall.get(Figures.PARTICIPANTS));
        put(json, "interval_seconds", slow.get(Figures.INTERVAL_SECONDS));
        return json;
    }

    /** At the time of the answer: what the judge said of it was true when it said so. */
    private static @Nullable Double secondsSince(@Nullable Object time, Instant now) {
        Instant at = RoundFigures.time(time);
        return at == null ? null : Math.max(0, Duration.between(at, now).toMillis() / 1e3);
    }

    /** How the rounds of the last hour went, the oldest first. */
    static Map<String, Object> history(ClusterSnapshot cluster) {
        List<Object> rounds = new ArrayList<>();
        for (RoundPoint round : cluster.rounds()) {
            Map<String, Object> json = new TreeMap<>();
            put(json, "at", JsonForm.time(Instant.ofEpochMilli(round.atMillis())));
            json.put("interval_seconds", round.seconds());
            put(json, "participants", round.participants());
            rounds.add(json);
        }
        return new TreeMap<>(Map.of("cluster", cluster.name(), "rounds", rounds));
    }

    private static List<Verdict> ofCondition(ClusterSnapshot cluster, Condition condition) {
        return cluster.verdicts().stream()
                .filter(verdict -> verdict.condition().equals(condition.key()))
                .toList();
    }

    /** The evidence in its JSON form, since a judge may put into it what is handy. */
    private static Map<String, Object> figures(List<Verdict> verdicts) {
        Map<String, Object> figures = new TreeMap<>();
        for (Verdict verdict : verdicts) {
            if (JsonForm.of(verdict).get("evidence") instanceof Map<?, ?> evidence) {
                evidence.forEach((name, value) -> put(figures, String.valueOf(name), value));
            }
        }
        return figures;
    }

    /** Null stands for "not known" in JSON, which the map's own type does not say. */
    @SuppressWarnings("NullAway")
    private static void put(Map<String, Object> json, String key, @Nullable Object value) {
        json.put(key, value);
    }
}
