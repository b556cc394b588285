package io.quorumwatch.blindspot;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.RuleValue;
import io.quorumwatch.catalogue.ThresholdRule;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.catalogue.runbook.AgentCommands;
import io.quorumwatch.config.profile.UserProfile;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.ReportedPeers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Explains conditions that are unknown because a metric or a log is missing. */
final class MissingInputs {

    /** Separates the request from the field in the name of a JSON source. */
    private static final String JSON_FIELD = "#";

    private MissingInputs() {}

    static BlindSpot explain(WatchPlan plan, Verdict verdict, Map<String, Signals> signals) {
        Catalogue catalogue = plan.catalogue();
        String key = verdict.condition();
        String member = verdict.subject() != null ? verdict.subject() : verdict.text(Figures.LEADER);
        Signals own = member == null ? null : signals.get(member);
        Collection<Signals> scraped = own == null ? signals.values() : List.of(own);
        List<String> missing = catalogue.needs(key).stream()
                .filter(signal -> scraped.stream().noneMatch(each -> each.has(signal)))
                .toList();
        ThresholdRule rule = catalogue.rule(key);
        boolean needsLog = catalogue.needs(key).isEmpty()
                || (rule != null && !rule.values(RuleValue.Count.class).isEmpty());
        String reason;
        String remedy;
        if (missing.isEmpty() && needsLog) {
            reason = "no metric or log provides the input";
            remedy = DarkLogs.configure(member == null ? "each " + catalogue.term("member") : member);
        } else {
            List<String> names = missing.isEmpty() ? catalogue.needs(key) : missing;
            reason = "no signal " + String.join(" and ", names);
            remedy = supply(plan, names);
        }
        String declared = plan.text().blindSpot(key, verdict.subject());
        return new BlindSpot(
                plan.watched(),
                verdict.subject(),
                List.of(key),
                reason,
                declared == null || declared.equals("none") ? remedy : declared);
    }

    /** The fields of a member's reply that no condition requires, although they help to decide who leads. */
    static List<BlindSpot> ofReplies(ClusterState state) {
        List<BlindSpot> spots = new ArrayList<>();
        if (ReportedPeers.areRequired(state.plan().catalogue())) {
            for (ObservedMember member : state.members()) {
                new TreeMap<>(Map.of("leader", Signal.HEARS_LEADER, "term", Signal.TERM)).forEach((field, signal) -> {
                    if (member.up() && !member.signals().has(signal)) {
                        spots.add(new BlindSpot(
                                state.plan().watched(),
                                member.name(),
                                BlindSpots.keys(Condition.LEADER_ABSENT),
                                "no signal " + signal.word(),
                                "Add `" + field + "` to the reply."));
                    }
                });
            }
        }
        return spots;
    }

    private static String supply(WatchPlan plan, List<String> signals) {
        String metrics = signals.stream()
                .flatMap(signal -> plan.catalogue().metrics(signal).stream().limit(1))
                .distinct()
                .collect(Collectors.joining(" and "));
        UserProfile user = plan.cluster().userProfile();
        String profile = user == null ? plan.cluster().profile() : "FILE";
        String advice = metrics.isEmpty()
                ? "The profile cannot derive this from the current responses."
                : (metrics.contains(JSON_FIELD) ? "The responses lack " : "Export ") + metrics + ".";
        return advice
                + AgentCommands.adapt(
                        " Run `quorumwatch inspect URL --profile " + profile + "` to see what is missing.", plan);
    }
}
