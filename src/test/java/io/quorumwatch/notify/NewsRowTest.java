package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Severity;
import io.quorumwatch.testing.ManualBlocks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

class NewsRowTest {

    private static final String PAGE = "reference/notification-reasons.md";
    private static final String WARNS = "SEVERITY:info,SEVERITY:warning";
    private static final String PAGES = WARNS + ",SEVERITY:page";
    private static final String START = "ACTION:start [] m1";
    private static final int NEVER = -1;

    /** One statement that begins ("+") or ends ("-") beside others, and the row and the wait in seconds that it gets. */
    private record Scenario(
            NewsRow row, int seconds, String change, String kept, String added, boolean returns, boolean forPeople) {

        Scenario adding(String others) {
            return new Scenario(row, seconds, change, kept, others, returns, forPeople);
        }

        Scenario again() {
            return new Scenario(row, seconds, change, kept, added, true, forPeople);
        }

        Scenario forProgram() {
            return new Scenario(row, seconds, change, kept, added, returns, false);
        }

        Difference difference() {
            String key = change.substring(1);
            Set<String> latest = keys(kept);
            Set<String> current = keys(kept + "," + added);
            (change.startsWith("+") ? current : latest).add(key);
            Alert alert = Alert.assumed(Trouble.context("kv"), Channel.ON_CALL, Trouble.paging("kv"), Trouble.START)
                    .withNews(new News(current, latest, returns ? List.of(key) : List.of()));
            NewsRule rule = new NewsRule(false, forPeople, Duration.ofMinutes(3), Severity.PAGE);
            return new Difference(rule, alert, Statement.kindOf(key), key);
        }
    }

    static final List<Scenario> SCENARIOS = List.of(
            gets(NewsRow.KNOWN_FAULT, NEVER, "+CAUSE:disk-slow", WARNS),
            gets(NewsRow.ABSENCE_GRACE, 180, "+MEMBER:m1", "").adding("ROUTINE:MEMBER:m1"),
            gets(NewsRow.ABSENCE_GRACE, NEVER, "+SEVERITY:info", "").adding("ROUTINE:SEVERITY:info"),
            gets(NewsRow.SAME_STEP, NEVER, "+ACTION:run disarm m2", WARNS + ",FIRST_STEP:x,ACTION:run disarm m1"),
            gets(
                    NewsRow.URGENT_STEP,
                    10,
                    "+ACTION:run backup m2",
                    WARNS + ",FIRST_STEP:x,ACTION:run backup m1,MEMBER:m2"),
            gets(NewsRow.SAME_STEP, NEVER, "+ACTION:run backup m2", WARNS + ",FIRST_STEP:x,ACTION:run backup m1"),
            gets(NewsRow.PAGE, 0, "+SEVERITY:page", WARNS),
            gets(NewsRow.PAGE, 0, "+PAGE:security", PAGES),
            gets(NewsRow.OUTAGE, 0, "+OUTAGE:not_serving", PAGES + ",NOT_PROVEN:"),
            gets(NewsRow.OUTAGE, 10, "+OUTAGE:not_serving", PAGES + ",NOT_PROVEN:")
                    .forProgram(),
            gets(NewsRow.STEP_WITHDRAWN, 0, "-DISRUPTIVE_STEP:stop [] m1", PAGES),
            gets(NewsRow.DATA_AT_RISK, 10, "+DATA:history-lost", PAGES),
            gets(NewsRow.DATA_AT_RISK, 10, "+DATA:history-lost", PAGES).again(),
            gets(NewsRow.BACKUP_AFTER_STOP, 3, "+ACTION:run backup m1", PAGES + ",ACTION:stop [] m1"),
            gets(NewsRow.ABSENT_AGAIN, 0, "+ABSENT_AGAIN:m1", "").again(),
            gets(NewsRow.WARNING, 10, "+SEVERITY:warning", ""),
            gets(NewsRow.RECURRENCE, 120, "+MEMBER:m1", WARNS).again(),
            gets(NewsRow.RECURRENCE, 120, "+" + START, PAGES).again(),
            gets(NewsRow.FURTHER_MEMBER, 10, "+MEMBER:m1", WARNS),
            gets(NewsRow.NEW_CAUSE, 0, "+CAUSE:disk-slow", PAGES).forProgram(),
            gets(NewsRow.NEW_CAUSE, 10, "+CAUSE:disk-slow", PAGES + ",OUTAGE:not_serving")
                    .forProgram()
                    .again(),
            gets(NewsRow.NEW_CAUSE, 10, "+FIRST_STEP:disk-slow", PAGES + ",OUTAGE:not_serving,FIRST_STEP:unknown"),
            gets(NewsRow.FIRST_ACTION, 0, "+" + START, PAGES),
            gets(NewsRow.URGENT_STEP, 10, "+" + START, WARNS).adding("MEMBER:m1"),
            gets(NewsRow.NEW_STEP, 30, "+" + START, WARNS),
            gets(NewsRow.NEW_STEP, 30, "-AWAITED:m1", WARNS + ",ABSENT:m2").adding("AWAITED:m2"),
            gets(NewsRow.SERVICE_IN_DOUBT, 30, "+NOT_PROVEN:", ""),
            gets(NewsRow.NEW_SYMPTOM, 30, "+UNEXPLAINED:member-lagging", WARNS).forProgram(),
            gets(NewsRow.LINGERING_SYMPTOM, 180, "+LINGERING:quorum-margin", ""),
            gets(NewsRow.IMPROVEMENT, 30, "-SEVERITY:page", WARNS),
            gets(NewsRow.IMPROVEMENT, 60, "-OUTAGE:not_serving", PAGES).adding("FIRST_STEP:unknown"),
            gets(NewsRow.FAULT_ENDED, 120, "-MEMBER:m1", WARNS).forProgram(),
            gets(NewsRow.FAULT_ENDED, 120, "-OUTAGE:not_serving", PAGES + ",NOT_PROVEN:")
                    .forProgram(),
            gets(NewsRow.CHANGED, 0, "+CHANGED:", WARNS));

    private static Scenario gets(NewsRow row, int seconds, String change, String kept) {
        return new Scenario(row, seconds, change, kept, "", false, true);
    }

    private static Set<String> keys(String list) {
        return Stream.of(list.split(",", -1))
                .filter(key -> !key.isEmpty())
                .collect(Collectors.toCollection(HashSet::new));
    }

    @ParameterizedTest
    @FieldSource("SCENARIOS")
    void aDifferenceGetsItsRowAndWait(Scenario scenario) {
        Difference difference = scenario.difference();

        assertThat(NewsRow.of(difference)).contains(scenario.row());
        assertThat(scenario.row().waitOf(difference).map(Duration::toSeconds).orElse((long) NEVER))
                .isEqualTo(scenario.seconds());
    }

    @Test
    void everyRowHasAScenario() {
        assertThat(SCENARIOS).map(Scenario::row).contains(NewsRow.values());
    }

    @Test
    void everyPinnedMessageHasAReason() throws IOException {
        Pattern reason = Pattern.compile("(?s).*\n +Reason: (\\S+)\n");
        int messages = 0;
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/golden/messages"))) {
            for (Path file : files.toList()) {
                String[] entries = Files.readString(file).split("(?m)^ *\\d+ message: ", -1);
                for (int i = 1; i < entries.length; i++, messages++) {
                    assertThat(Reason.ofKey(reason.matcher(entries[i]).replaceFirst("$1")))
                            .as("%s: %s", file, entries[i])
                            .isPresent();
                }
            }
        }
        assertThat(messages).isGreaterThan(600);
    }

    @Test
    void noTwoReasonsShareAKey() {
        assertThat(Reason.all()).map(Reason::key).doesNotHaveDuplicates();
    }

    @Test
    void theManualListsEveryReason() throws IOException {
        StringBuilder rows = new StringBuilder("| Reason | Meaning | Wait |\n|---|---|---|\n");
        for (NewsRow row : NewsRow.values()) {
            rows.append("| `%s` | %s | %s |\n".formatted(row.key(), row.sentence(), row.describeWait()));
        }
        ManualBlocks.assertCurrent(PAGE, "rows", rows);

        for (DeliveryReason.Use use : DeliveryReason.Use.values()) {
            String table = Stream.of(DeliveryReason.values())
                    .filter(each -> each.use() == use)
                    .map(each -> "| `%s` | %s |\n".formatted(each.key(), each.sentence()))
                    .collect(Collectors.joining("", "| Reason | Meaning |\n|---|---|\n", ""));
            ManualBlocks.assertCurrent(PAGE, use.name().toLowerCase(Locale.ROOT), table);
        }
    }
}
