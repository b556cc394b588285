package io.quorumwatch.cli.roll;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.roll.Roll.Stopped;
import io.quorumwatch.cli.roll.RollPlan.Claim;
import java.util.List;
import org.junit.jupiter.api.Test;

class StopReportTest {

    @Test
    void theResumingCommandHasTheRemainingNamesAndEverythingElseAsTyped() {
        Stopped stopped = new Stopped("interrupted", "b", List.of("b", "c"), new Claim("b", "roll-2"));
        List<String> typed = List.of(
                "roll",
                "--hosts",
                "a,b,c",
                "--resume=a=roll-1",
                "--boot-id",
                "id {host}",
                "--",
                "it's",
                "--hosts",
                "{host}");

        assertThat(new StopReport(stopped, true, typed).text()).isEqualTo("""
                the roll has stopped: interrupted
                the outcome for b is unknown; check it, because resuming runs the command for it again
                b may stay reserved by roll-2 until that expires
                to resume, run:
                  quorumwatch roll --boot-id 'id {host}' --hosts=b,c --resume=b=roll-2 -- 'it'\\''s' --hosts '{host}'""");
    }

    @Test
    void theAgentsPasswordIsNotPrinted() {
        Stopped stopped = new Stopped("interrupted", null, List.of("c"), null);
        List<String> typed = List.of("roll", "kv", "--url", "https://me:hunter2@agent:9745", "--", "true");

        assertThat(new StopReport(stopped, false, typed).text())
                .endsWith("quorumwatch roll kv --url https://me@agent:9745 --members=c -- true");
    }
}
