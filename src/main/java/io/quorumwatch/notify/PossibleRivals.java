package io.quorumwatch.notify;

import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.IncidentFact.Kind;
import io.quorumwatch.state.member.Serving;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The members that respond, and may be accepting writes beside another leader. A step to fence one still applies. Pure. */
record PossibleRivals(Incident content) {

    /** Whether the disruptive step stops such a member. A step that now stops another leader instead must replace it at once. */
    static boolean areFencedBy(String key, News news, Incident content) {
        PossibleRivals rivals = new PossibleRivals(content);
        return rivals.all().map(SituationStatements::fenceOf).anyMatch(key::equals)
                && rivals.leaders().stream().map(SituationStatements::fenceOf).noneMatch(news.current()::contains);
    }

    private Stream<String> all() {
        List<String> leaders = leaders();
        return Stream.concat(
                leaders.stream().filter(leader -> leaders.size() > 1 || hasRespondingSuccessor(leader)),
                members(Kind.WAS_UNREACHABLE::equals).filter(this::hasNoRoleYet));
    }

    private List<String> leaders() {
        return members(kind -> kind == Kind.LEADING || kind == Kind.COMMITTING).toList();
    }

    /** A former leader that has just responded again seems to lead alone, until its successor's next scrape shows whether that still leads. */
    private boolean hasRespondingSuccessor(String leader) {
        return content.facts().stream()
                .filter(fact -> fact.kind() == Kind.LEADER_CHANGED)
                .reduce((earlier, later) -> later)
                .filter(change -> change.members().contains(leader))
                .map(IncidentFact::peers)
                .filter(successors -> members(kind -> kind.isAbsence() || kind == Kind.SCRAPE_FAILING)
                        .noneMatch(successors::contains))
                .isPresent();
    }

    private boolean hasNoRoleYet(String member) {
        Impact impact = content.impact();
        return impact != null
                && Serving.Reason.STARTING.word().equals(impact.members().get(member))
                && !leaders().contains(member);
    }

    private Stream<String> members(Predicate<Kind> kinds) {
        return content.facts().stream()
                .filter(fact -> kinds.test(fact.kind()))
                .flatMap(fact -> fact.members().stream());
    }
}
