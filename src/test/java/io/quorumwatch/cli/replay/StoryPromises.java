package io.quorumwatch.cli.replay;

import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.incident.summary.IncidentSummary;
import io.quorumwatch.incident.summary.Message;
import io.quorumwatch.incident.summary.MessageComposer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What keeps a message true through a second fault and the repair, checked on the text that a person reads:
 *
 * <ol>
 *   <li>Where the agent only reports what it sees, the step names a member of the title.
 *   <li>A message about an outage names every absent voter in its title or a fact.
 *   <li>No message says that a fault goes on repeating, because the agent cannot know that.
 * </ol>
 */
public final class StoryPromises {

    private static final Pattern GOES_ON = Pattern.compile(
            "keeps? (exiting|restarting|recurring|returning|losing)|again and again|(is|are) (flapping|\\w+ing repeatedly)"
                    + "|(restarts|changes) (repeatedly|too often)");

    private final Map<String, WatchPlan> plans;
    private final List<String> violations = new ArrayList<>();

    public StoryPromises(Collection<WatchPlan> plans) {
        this.plans = plans.stream().collect(Collectors.toMap(WatchPlan::watched, plan -> plan));
    }

    /** Checks a message that chat got, which may be an update. */
    public void add(SentMessage sent) {
        String[] parts = sent.text().split("\nNext: ", 2);
        String[] statement = parts[0].split(": ", 2)[1].split("\n", 2);
        check(
                sent.incident(),
                statement[0],
                statement.length > 1 ? statement[1] : "",
                parts.length > 1 ? parts[1].split("\n", 2)[0] : "");
    }

    /** Checks the message that a receiver would get if this revision were its first. */
    public void add(Incident incident) {
        Message message = new MessageComposer(new IncidentSummary(incident, plans.get(incident.watched()))).compose("");
        check(incident, message.title(), message.factText(), message.step());
    }

    public List<String> violations() {
        return violations;
    }

    private void check(Incident incident, String title, String facts, String step) {
        WatchPlan plan = plans.get(incident.watched());
        String text = "%s: %s | %s | %s".formatted(incident.at(), title, facts, step);
        if (GOES_ON.matcher(text).find()) {
            violations.add("states that a fault goes on repeating at " + text);
        }
        if (plan == null || incident.resolved() || !title.startsWith(incident.watched())) {
            return;
        }
        String fault = title.substring(incident.watched().length());
        if (!Situation.leading(Situation.of(incident), incident.conditions()).proven()
                && sendsElsewhere(plan, fault, step)) {
            violations.add("the step names no member of the title at " + text);
        }
        if (fault.startsWith(" is down") || fault.startsWith(" may not be serving")) {
            absentVoters(incident, plan)
                    .filter(voter -> !Prose.mentions(fault + " " + facts, voter))
                    .forEach(voter -> violations.add("does not name the absent " + voter + " at " + text));
        }
    }

    /** A refusal rightly names another member. A command can name a member by its host. */
    private static boolean sendsElsewhere(WatchPlan plan, String title, String step) {
        List<MemberConfig> titled = named(plan, title);
        List<MemberConfig> stepped = named(plan, step);
        return !titled.isEmpty()
                && !stepped.isEmpty()
                && !step.startsWith("Do not restart")
                && titled.stream().noneMatch(member -> stepped.contains(member) || isPinged(member, step));
    }

    private static boolean isPinged(MemberConfig member, String step) {
        return member.metrics() != null
                && step.contains("`ping")
                && step.contains(" " + member.metrics().getHost() + "`");
    }

    /** The article is no name, although a member can be called "a". */
    private static List<MemberConfig> named(WatchPlan plan, String text) {
        return plan.members().stream()
                .filter(member -> member.name().length() > 1 && Prose.mentions(text, member.name()))
                .toList();
    }

    private static Stream<String> absentVoters(Incident incident, WatchPlan plan) {
        Impact impact = incident.impact();
        return incident.facts().stream()
                .filter(fact -> impact != null && fact.kind().isAbsence())
                .flatMap(fact -> fact.members().stream())
                .filter(plan::inCommittee);
    }
}
