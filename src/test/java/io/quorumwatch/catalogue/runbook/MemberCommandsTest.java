package io.quorumwatch.catalogue.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.testing.Records;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class MemberCommandsTest {

    private static MemberCommands member(String url, String kind, String setting, String value) {
        return new MemberCommands(new MemberConfig(
                "m1",
                "member",
                URI.create(url),
                MemberConfig.Access.PLAIN,
                Records.logSource(kind, Map.of(setting, value))));
    }

    private static MemberCommands unit(String unit) {
        return member("http://host:1/metrics", "journal", "unit", unit);
    }

    private static MemberCommands file(String path) {
        return member("http://host:1/metrics", "file", "path", path);
    }

    @Test
    void readsTheJournalEvenIfTheStatusCommandFails() {
        assertThat(unit("db@1.service").start())
                .contains("systemctl status --no-pager db@1.service; journalctl -u db@1.service -n 50")
                .doesNotContain("&&");
    }

    @Test
    void namesTheHostOnlyIfTheMemberIsNotNamedAfterIt() {
        MemberConfig byAddress =
                new MemberConfig("db:1", "member", URI.create("http://db:1/"), MemberConfig.Access.PLAIN, null);

        assertThat(new MemberCommands(byAddress).log("x")).isEqualTo("search the log of db:1 for \"x\"");
        assertThat(file("/log").restart()).isEqualTo("restart m1 on host");
    }

    @Test
    void findsTheProcessThroughItsUnit() {
        assertThat(unit("db.service").processState())
                .contains("ps -o pid,stat,wchan,args -p $(systemctl show -p MainPID --value db.service)");
    }

    @Test
    void exitPatternMatchesCommonJournalLines() {
        assertThat(MemberCommands.EXIT_PATTERN).isLowerCase();
        assertThat(List.of(
                        "Out of memory: Killed process 4711 (db)",
                        "Main process exited, code=killed, status=9/KILL",
                        "Main process exited, code=exited, status=1/FAILURE",
                        "Failed with result 'oom-kill'.",
                        "Failed with result 'exit-code'.",
                        "Scheduled restart job, restart counter is at 3.",
                        "memory allocation of 1048576 bytes failed"))
                .allMatch(Pattern.compile(MemberCommands.EXIT_PATTERN, Pattern.CASE_INSENSITIVE)
                        .asPredicate());
    }

    @Test
    void quotesOnlyWhatAShellWouldSplit() {
        assertThat(file("/var/log/m-1.log").log("error")).endsWith("`grep -iE error /var/log/m-1.log`");
        assertThat(file("/var/my logs/it's.log").log("a|b")).endsWith("`grep -iE 'a|b' '/var/my logs/it'\\''s.log'`");
        assertThat(unit("a\\x2db.service").restart()).endsWith("`systemctl restart 'a\\x2db.service'`");
    }

    @Test
    void omitsSecretsFromUrls() {
        MemberCommands commands = member("http://host:1/metrics?key=hunter2", "file", "path", "/x");
        assertThat(commands.url()).isEqualTo("http://host:1/metrics?REDACTED");
        assertThat(commands.metric("up")).isEqualTo("run `curl -s URL | grep up`");
        assertThat(commands.inspect("raft")).isEqualTo("run `quorumwatch inspect URL --profile raft`");
    }
}
