package io.quorumwatch.notify;

import io.quorumwatch.bus.Audience;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.state.link.Link;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One condition of a page, and the rule for whether it is a new reason to wake a person. Pure.
 *
 * <p>Only conditions that the receiver's {@code min-severity} admits count. A reason adds no alert if the page has already reported it, or has
 * reported its condition on another member in the last 10 s, or while an outage alert stands for it.
 *
 * @param causes those that explain it. A guess counts, because a partition is rarely proven and has many symptoms that page
 * @param members those that it shows to have failed
 * @param suspects the members that its message blames without proof, or shows as failing
 * @param risksData whether it is a risk to data
 * @param current false once it only waits for its recovery period, unless it needs a person even then
 */
public record PageFault(
        IncidentCondition condition,
        List<RankedCause> causes,
        List<String> members,
        List<String> suspects,
        boolean risksData,
        boolean current) {

    private static final String CONDITION = "CONDITION:";
    private static final String TOPIC = "TOPIC:";

    /** The kinds of statement that serve as traits too. */
    private static final Set<Statement> TRAITS = Set.of(Statement.MEMBER, Statement.CAUSE, Statement.UNEXPLAINED);

    /** Returns the alert's faults in an order on which agents agree, the oldest first. */
    public static List<PageFault> of(Alert alert, ConditionLookup lookup) {
        Incident content = alert.content();
        Set<String> risks =
                lookup.summarize(content, summary -> summary.dataConditions().collect(Collectors.toSet()), Set::of);
        return content.conditions().stream()
                .filter(each -> each.unplanned() && !Outages.isOutage(each))
                .sorted(Comparator.comparing(IncidentCondition::since).thenComparing(IncidentCondition::topic))
                .map(each -> {
                    List<RankedCause> causes = content.causes().stream()
                            .filter(cause -> !cause.cause().equals(RankedCause.UNKNOWN)
                                    && cause.explains().contains(each.condition()))
                            .toList();
                    boolean risk = risks.contains(each.condition());
                    boolean current =
                            !each.recovering() || each.flapping() || risk || lookup.audience(each) == Audience.SECURITY;
                    return new PageFault(
                            each,
                            causes,
                            failedMembers(each, causes, alert.news()),
                            suspects(causes, content.impact()),
                            risk,
                            current);
                })
                .toList();
    }

    /** A member that only warns counts once that has been news, so that a routine restart wakes nobody. */
    private static List<String> failedMembers(IncidentCondition condition, List<RankedCause> causes, News news) {
        Set<String> stated = condition.severity().pages() ? news.current() : news.latest();
        return Stream.concat(
                        Stream.ofNullable(condition.subject()),
                        causes.stream().flatMap(cause -> cause.subjects().stream()))
                .filter(member -> concerns(condition, member) && stated.contains(Statement.MEMBER.key(member)))
                .distinct()
                .toList();
    }

    private static List<String> suspects(List<RankedCause> causes, @Nullable Impact impact) {
        Stream<String> failing = impact != null && impact.service() == Impact.Service.SERVING
                ? impact.members().keySet().stream()
                : Stream.empty();
        return Stream.concat(causes.stream().flatMap(cause -> cause.subjects().stream()), failing)
                .toList();
    }

    private static boolean concerns(IncidentCondition condition, String member) {
        String subject = condition.subject();
        Link link = Link.parse(subject);
        return subject == null
                || subject.equals(member)
                || (link != null && link.ends().contains(member));
    }

    /** Returns the traits of what recent messages have reported, for a page of which nothing else is on record. */
    public static List<String> traitsOf(News news) {
        // The statements do not pair a cause with its members.
        Stream<String> topics = earlier(news, Statement.CAUSE)
                .flatMap(cause -> earlier(news, Statement.MEMBER)
                        .map(member ->
                                TOPIC + PageReasons.keyOf(Statement.subjectOf(cause), Statement.subjectOf(member))));
        return Stream.concat(topics, TRAITS.stream().flatMap(kind -> earlier(news, kind)))
                .toList();
    }

    private static Stream<String> earlier(News news, Statement kind) {
        return news.earlier().stream().filter(key -> Statement.kindOf(key) == kind);
    }

    /** What a person knows who has read of it. */
    Stream<String> traits() {
        Stream<String> ofPage = Stream.concat(
                Stream.of(CONDITION + condition.condition(), TOPIC + ownKey()),
                causes.stream().map(cause -> Statement.CAUSE.key(cause.cause())));
        Stream<String> subject =
                Stream.ofNullable(condition.subject()).filter(each -> pages() && Link.parse(each) == null);
        return Stream.of(
                        ofPage.filter(each -> pages()),
                        Stream.concat(subject, members.stream()).map(Statement.MEMBER::key),
                        Stream.of(Statement.DATA.key(condition.condition())).filter(each -> risksData))
                .flatMap(traits -> traits);
    }

    /** Returns the key of the alert that it needs, or null if the page covers it. */
    public @Nullable String furtherKey(PageReasons reasons) {
        Set<String> sent = reasons.sent();
        boolean known = isKnown(sent);
        boolean newRisk = risksData && !sent.contains(Statement.DATA.key(condition.condition()));
        // The first member to be blamed for a known fault is its diagnosis, and no further failure.
        boolean diagnosis = known && sent.stream().noneMatch(key -> Statement.kindOf(key) == Statement.MEMBER);
        return Stream.concat(
                        Stream.of(ownKey()).filter(key -> newRisk || (pages() && !known)),
                        members.stream()
                                .filter(member -> !diagnosis && !sent.contains(Statement.MEMBER.key(member)))
                                .map(this::keyOf))
                .filter(key -> !reasons.hasTriggered(key))
                .findFirst()
                .orElse(null);
    }

    /** Whether the page has reported its condition, on any member. */
    public boolean hasReportedCondition(PageReasons reasons) {
        return reasons.sent().contains(CONDITION + condition.condition());
    }

    /** Whether the alert with this key was opened for it. */
    public boolean hasKey(String key) {
        return ownKey().equals(key) || members.stream().map(this::keyOf).anyMatch(key::equals);
    }

    private boolean isKnown(Set<String> sent) {
        return sent.contains(TOPIC + ownKey())
                || sent.contains(Statement.UNEXPLAINED.key(condition.condition()))
                || causes.stream().anyMatch(cause -> explainsPage(cause, sent) && !recursOnAnotherSubject(cause, sent));
    }

    private static boolean explainsPage(RankedCause cause, Set<String> sent) {
        return sent.contains(Statement.CAUSE.key(cause.cause()))
                || cause.explains().stream().anyMatch(each -> sent.contains(CONDITION + each));
    }

    /** A cause that only restates the condition, such as a crash loop, does not link one member's fault to another's. */
    private boolean recursOnAnotherSubject(RankedCause cause, Set<String> sent) {
        return cause.cause().equals(condition.condition()) && sent.contains(CONDITION + condition.condition());
    }

    private boolean pages() {
        return condition.severity().pages();
    }

    private String ownKey() {
        return keyOf(condition.subject());
    }

    private String keyOf(@Nullable String member) {
        return PageReasons.keyOf(condition.condition(), member);
    }
}
