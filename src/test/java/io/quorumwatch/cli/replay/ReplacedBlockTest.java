package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("simulation")
class ReplacedBlockTest {

    private static final Pattern REPLACED = Pattern.compile("block \\d+ was replaced");

    @Test
    void theResolutionNamesTheChainAndTheReplacedBlock() {
        Incident last = Replayed.of("recordings/interop/forgery-replaced").incidentAt(Replayed.END);
        assertThat(last.resolved()).isTrue();
        assertThat(last.firstCause().headline()).matches("chain 902 executed .*, and block \\d+ was replaced\\. If .*");
    }

    @Test
    void eachReplacementIsReportedAlsoWhileTheIncidentStaysOpen() {
        InteropWatch watch = new InteropWatch();
        watch.judge.enableNotifications();
        watch.watchFor(30);
        for (int forgery = 1; forgery <= 3; forgery++) {
            String unused = watch.forge();
            watch.watchFor(20);
            watch.b.reorganise(12);
            watch.watchFor(60);

            List<String> messages = watch.judge.messages();
            assertThat(messages.get(messages.size() - 1)).containsOnlyOnce("If you enabled the failsafe");
            assertThat(REPLACED.matcher(String.join("\n", messages))
                            .results()
                            .map(MatchResult::group)
                            .distinct())
                    .as("%s", messages)
                    .hasSize(forgery);
        }
    }

    @Test
    void oneRewindThatReplacesTwoInvalidBlocksNamesBoth() {
        InteropWatch watch = new InteropWatch();
        watch.judge.enableNotifications();
        watch.watchFor(30);
        String unusedFirst = watch.forge();
        watch.watchFor(10);
        String unusedSecond = watch.forge();
        watch.watchFor(20);
        watch.b.reorganise(18);
        watch.watchFor(120);

        List<String> messages = watch.judge.messages();
        Matcher range =
                Pattern.compile("blocks (\\d+) to (\\d+) were replaced").matcher(messages.get(messages.size() - 1));
        assertThat(range.find()).as("%s", messages).isTrue();
        assertThat(Long.parseLong(range.group(2)) - Long.parseLong(range.group(1)))
                .isEqualTo(5);
    }

    @Test
    void aBlockThatStaysIsNeverCalledReplaced() {
        assertThat(Replayed.of("recordings/interop/forgery-safe").incidents())
                .flatMap(Incident::causes)
                .isNotEmpty()
                .noneMatch(cause -> String.valueOf(cause.headline()).contains("was replaced"));
    }
}
