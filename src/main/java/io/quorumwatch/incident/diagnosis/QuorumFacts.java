package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.ServiceNeeds;
import io.quorumwatch.catalogue.runbook.StepTemplate;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.state.OutdatedNodes;
import io.quorumwatch.state.Providers;
import io.quorumwatch.state.picture.Picture;
import io.quorumwatch.state.picture.Presence;
import io.quorumwatch.state.picture.Quorum;
import io.quorumwatch.state.picture.Voters;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** What it takes to restore the quorum or the service that stopped members have cost. */
public final class QuorumFacts {

    static final String MEMBERS = "needed_members";
    static final String COUNT = "needed_count";

    private static final String WITH_HOSTS = "needed_with_hosts";

    private QuorumFacts() {}

    /** Whether the step is about a member that must start for the service to return. */
    public static boolean restoresService(Step step) {
        return step.details().containsKey(WITH_HOSTS);
    }

    /** Adds the detail {@code needed}, {@code all_needed} or {@code last_primary}, which names the members to start, if the step's member is among them. */
    static Step withNeededVoters(Step step, CaseFile file, Instant now) {
        String member = step.member();
        Optional<Step> ordered = StartOrder.replace(step, file, now);
        if (ordered.isPresent()) {
            return ordered.get();
        }
        if (member == null || CrashDiagnosis.loops(file, member, now)) {
            return step;
        }
        if (file.plan().serviceNeeds().everyMember()) {
            List<String> all = stopped(new Providers(file.state(), now).awaited());
            return all.size() > 1 && all.contains(step.member())
                    ? needing(step, "all_needed", all.size(), all, file)
                    : step;
        }
        Picture picture = file.state().picture(now);
        Quorum quorum = picture.quorum();
        Voters voters = quorum.voters();
        List<String> stopped = stopped(voters.configured()).stream()
                .filter(name -> !isFenced(name, file))
                .toList();
        String last = picture.leadership().last();
        boolean allStopped =
                stopped.size() > 1 && stopped.size() == voters.configured().size();
        if (file.plan().serviceNeeds().kind() == ServiceNeeds.Kind.PRIMARY
                && allStopped
                && last != null
                && stopped.contains(last)) {
            // Only the last primary is sure to have every write.
            return member.equals(last) ? needing(step, "last_primary", 1, List.of(member), file) : step;
        }

        if (!quorum.applies() || voters.total() < 2 || (quorum.isHeld() && quorum.isShortByCount())) {
            return step;
        }

        // A voter that only the agent cannot reach still votes.
        boolean lost = !voters.haveMajorityWithout(Presence::hasEnded) || file.stands(Condition.QUORUM_LOST);
        int needed = voters.shortfallWithout(voter -> !voter.runs() && voter.since() != null);
        List<String> stable = stopped.stream()
                .filter(name ->
                        !file.stands(Condition.CRASH_LOOP, name) && ProcessFacts.fatalError(file.member(name)) == null)
                .toList();
        List<String> choices = stable.size() >= needed ? stable : stopped;
        return lost && needed > 0 && needed <= choices.size() && choices.contains(step.member())
                ? needing(step, "needed", needed, choices, file)
                : step;
    }

    /** Whether no step may simply start the member, because it is fenced or is outdated. */
    static boolean mustStayStopped(MemberCase member, CaseFile file, Instant now) {
        return member.isFenced() || new OutdatedNodes(file.state(), now).contains(member.name());
    }

    static boolean isFenced(String name, CaseFile file) {
        MemberCase member = file.member(name);
        return member != null && member.isFenced();
    }

    static Step needing(Step step, String detail, int count, List<String> stopped, CaseFile file) {
        return step.with(detail, choice(count, stopped))
                .with(WITH_HOSTS, choice(count, withHosts(stopped, file)))
                .with(MEMBERS, stopped)
                .with(COUNT, count);
    }

    private static List<String> withHosts(List<String> names, CaseFile file) {
        return names.stream()
                .map(name -> StepTemplate.nameWithHost(
                        Objects.requireNonNull(file.member(name)).member()))
                .toList();
    }

    private static List<String> stopped(List<Presence> members) {
        return members.stream()
                .filter(Presence::hasEnded)
                .map(Presence::member)
                .sorted()
                .toList();
    }

    private static String choice(int needed, List<String> stopped) {
        if (stopped.size() == 1) {
            return stopped.get(0);
        }
        String others = Fact.list(stopped.subList(0, stopped.size() - 1));
        String last = stopped.get(stopped.size() - 1);
        if (needed == stopped.size()) {
            return others + " and " + last;
        }
        return stopped.size() == 2
                ? "either " + others + " or " + last
                : "any " + needed + " of " + others + " and " + last;
    }
}
