package io.quorumwatch.notify;

import static io.quorumwatch.notify.NewsRule.CONFIRMATION;
import static io.quorumwatch.notify.NewsRule.GATHERING;
import static io.quorumwatch.notify.NewsRule.NEXT_SCRAPES;
import static io.quorumwatch.notify.NewsRule.OUTAGE_PAGE_WITHIN;
import static io.quorumwatch.notify.NewsRule.STABILITY;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What is news. The first row that matches a {@link Difference} decides how long it must last, and one that matches no row is no news. If
 * several are due, the earliest row is the message's reason. The manual's table is generated from this list.
 *
 * <p>To change when a message is sent, change or add a row, give it a scenario in {@code NewsRowTest}, and run that test with
 * {@code UPDATE_DOCS=1}. The pinned messages include their reasons, so their diff shows which row now decides. Replays cover only chat: a case that
 * changes none of them can still matter to a pager or a webhook.
 */
@SuppressWarnings("ImmutableEnumChecker") // The predicates and waits are stateless functions.
public enum NewsRow implements Reason {
    KNOWN_FAULT(
            "In a fault's first 10 minutes, another cause or symptom changes nothing in a person's work.",
            Difference::explainsKnownFault,
            RowWait.NEVER),

    ABSENCE_GRACE(
            "One absent member looks like a restart, so it is news only after the receiver's absence-grace.",
            Difference::isRoutine,
            RowWait.GRACE.but(RowWait.NEVER, "for what follows from the absence", it -> it.kind() != Statement.MEMBER)),

    SAME_STEP(
            "The step only asks to run the same command for another member, and protects no data on a failing one.",
            it -> it.begins(Statement.ACTION) && SituationStatements.repeatsStep(it.key(), it.news()),
            RowWait.NEVER),

    PAGE(
            "A condition pages, or the page has become more severe.",
            it -> it.begins(Statement.PAGE) || (it.begins(Statement.SEVERITY) && it.pages()),
            RowWait.NONE),

    OUTAGE(
            "An outage or a risk of wrong data has begun.",
            it -> it.begins(Statement.OUTAGE),
            RowWait.of(GATHERING)
                    .but(RowWait.NONE, "for a page's first outage", it -> it.pages() && !it.changesKnownOutage())
                    .but(
                            OUTAGE_PAGE_WITHIN,
                            "if its page is about to follow",
                            it -> !it.pages()
                                    && Outages.isAboutToPage(it.alert().content()))),

    STEP_WITHDRAWN(
            "A step that stops a member or can lose data no longer applies.",
            it -> it.ends(Statement.DISRUPTIVE_STEP),
            RowWait.NONE
                    .but(
                            NEXT_SCRAPES,
                            "if the reader may have just begun it",
                            it -> SituationStatements.mayBeUnderWay(
                                    it.key(), it.news(), it.alert().content()))
                    .but(
                            RowWait.NEVER,
                            "while a member to stop has restarted and does not serve yet",
                            it -> SituationStatements.stopsRestartingMember(
                                    it.key(), it.alert().content()))
                    .but(
                            RowWait.NEVER,
                            "while a member to stop leads beside another, or responds again in an unknown role",
                            it -> PossibleRivals.areFencedBy(
                                    it.key(), it.news(), it.alert().content()))),

    DATA_AT_RISK("There is a new risk to data.", it -> it.follows(Statement.DATA), RowWait.of(GATHERING)),

    BACKUP_AFTER_STOP(
            "A member was stopped as advised, and its data must be saved before it starts again.",
            it -> it.begins(Statement.ACTION) && SituationStatements.followsFromStop(it.key(), it.news()),
            RowWait.of(NEXT_SCRAPES)),

    ABSENT_AGAIN(
            "A member is down again within 10 minutes, which is no routine restart.",
            it -> it.begins(Statement.ABSENT_AGAIN),
            RowWait.NONE),

    WARNING(
            "A new warning waits briefly, so that its symptoms share one message.",
            it -> it.begins(Statement.SEVERITY),
            RowWait.of(GATHERING)
                    .but(
                            GATHERING.plus(CONFIRMATION),
                            "if its symptoms are already gone",
                            Difference::hasOnlyRecoveringSymptoms)
                    .but(
                            RowWait.NONE,
                            "for the agent's own alert, or with `all-changes`",
                            Difference::needsNoGathering)),

    RECURRENCE(
            "A fault or step of a recent message is back, which is news only if it stays.",
            Difference::isRecurrence,
            RowWait.of(STABILITY)),

    FURTHER_MEMBER("Another member has failed.", it -> it.follows(Statement.MEMBER), RowWait.of(GATHERING)),

    NEW_CAUSE(
            "The agent has found a cause that the latest message did not have.",
            it -> it.follows(Statement.CAUSE) || it.replacesGeneralStep(),
            RowWait.of(GATHERING)
                    .but(
                            RowWait.NONE,
                            "for a page's first cause",
                            it -> it.kind() == Statement.CAUSE && it.isFirstOfPage() && !it.returns())),

    FIRST_ACTION(
            "There is now something to do about the page.",
            it -> it.follows(Statement.ACTION) && it.isFirstOfPage(),
            RowWait.NONE.but(
                    GATHERING,
                    "if it continues the procedure of the latest message",
                    it -> SituationStatements.continuesProcedure(it.key(), it.news()))),

    URGENT_STEP(
            "A new step protects data, or comes with a further fault.",
            it -> it.follows(Statement.ACTION)
                    && (it.comesWithFurtherFault() || SituationStatements.protectsData(it.key(), it.news())),
            RowWait.of(GATHERING)),

    NEW_STEP(
            "The step has changed, which is news once it has lasted, because you may be at work already.",
            it -> it.follows(Statement.ACTION) || it.leavesQuietStep(),
            RowWait.of(CONFIRMATION)),

    SERVICE_IN_DOUBT(
            "There is no proof that the cluster serves, which is news if it outlasts an election.",
            it -> it.begins(Statement.NOT_PROVEN),
            RowWait.of(CONFIRMATION)),

    NEW_SYMPTOM(
            "Another condition fires, and its cause is not proven.",
            it -> it.follows(Statement.UNEXPLAINED),
            RowWait.of(CONFIRMATION)),

    LINGERING_SYMPTOM(
            "A symptom has outlasted a member's absence, which is news after the receiver's absence-grace.",
            it -> it.begins(Statement.LINGERING),
            RowWait.GRACE),

    IMPROVEMENT(
            "Service has returned or the severity has fallen, which is news if no resolution follows soon.",
            it -> it.lowersSeverity()
                    || it.ends(Statement.NOT_PROVEN)
                    || (it.ends(Statement.OUTAGE) && !it.losesSightOfOutage()),
            RowWait.of(CONFIRMATION)
                    .but(CONFIRMATION.multipliedBy(2), "if nothing is left to do", Difference::leavesNothingToDo)),

    FAULT_ENDED(
            "One of the faults has ended or can no longer be seen, which only PagerDuty and plain webhooks get.",
            it -> !it.forPeople()
                    && (it.losesSightOfOutage()
                            || it.ends(Statement.CAUSE)
                            || it.ends(Statement.MEMBER)
                            || it.ends(Statement.UNEXPLAINED)),
            RowWait.of(STABILITY)),

    CHANGED(
            "The outage has worsened, the fault has outlasted a window, the cluster was renamed, or the receiver gets all changes.",
            it -> it.begins(Statement.CHANGED),
            RowWait.NONE);

    private final String sentence;
    private final Predicate<Difference> matches;
    private final RowWait wait;

    NewsRow(String sentence, Predicate<Difference> matches, RowWait wait) {
        this.sentence = sentence;
        this.matches = matches;
        this.wait = wait;
    }

    static Optional<NewsRow> of(Difference difference) {
        return Stream.of(values()).filter(row -> row.matches.test(difference)).findFirst();
    }

    /** Empty if the difference is no news. */
    Optional<Duration> waitOf(Difference difference) {
        return wait.duration().apply(difference);
    }

    /** Describes the wait in Markdown. */
    public String describeWait() {
        return wait.text();
    }

    @Override
    public String sentence() {
        return sentence;
    }
}
