package io.quorumwatch.catalogue.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every built-in sequence checks its preconditions, stops at the first error and checks health between members. */
class SafeCommandsTest {

    private static final Pattern COMMAND = Pattern.compile("`([^`]*)`");
    private static final Pattern CHANGE = Pattern.compile(
            "\\b(defrag|compact|disarm|member (add|remove|promote)|remove-peer|force-leave|restore|reinit|switchover|failover"
                    + "|step-down|restart|stop|rm|mv)\\b(?! --help)");
    private static final Pattern COMPOUND = Pattern.compile("[;|&]|\\$\\(");
    private static final Pattern ROLLING = Pattern.compile("(?i)\\bone (\\w+ )?at a time|rolling restart");
    private static final Pattern GATE = Pattern.compile("(?i)\\bonly (when|after|if)\\b|safe-to-restart");

    /** The shell finds no real program that could change anything: these log their call, and fail at call number FAIL. */
    private static final String STUBS = """
            for tool in etcdctl etcdutl vault nomad consul patronictl pg_ctl systemctl curl rm mv; do
              eval "$tool() { stub $tool \\"\\$@\\"; }"
            done
            sed=$(command -v sed) grep=$(command -v grep) PATH=/nonexistent
            sed() { "$sed" "$@"; }
            grep() { "$grep" "$@"; }
            stub() {
              echo "$*" >> calls
              [ "$(grep -c . calls)" != "$FAIL" ] || return 1
              case "$*" in
                *"member list"*) for n in 1 2 3; do echo "$n, started, m$n, http://m$n:2380, http://m$n:2379, false"; done;;
                *"endpoint status"*) echo '"Revision" : 7';;
              esac
            }
            : > calls
            """;

    @TempDir
    private Path directory;

    private static List<Remedy> remedies() {
        Profiles profiles = Profiles.load();
        return profiles.names().stream()
                .flatMap(name -> Runbook.of(profiles.profile(name).catalogue()).remedies().values().stream())
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    private static Stream<String> changes(Remedy remedy) {
        return COMMAND.matcher(remedy.template())
                .results()
                .map(match -> match.group(1))
                .filter(CHANGE.asPredicate());
    }

    @Test
    void aMessageShowsNoPartOfADestructiveProcedure() {
        Profiles profiles = Profiles.load();
        List<Remedy> destructive = profiles.names().stream()
                .flatMap(name -> Runbook.of(profiles.profile(name).catalogue()).remedies().entrySet().stream())
                .filter(entry -> !entry.getKey().endsWith(Runbook.NOTE))
                .flatMap(entry -> entry.getValue().stream())
                .filter(Remedy::destructive)
                .toList();

        assertThat(destructive).isNotEmpty().allSatisfy(remedy -> {
            assertThat(remedy.brief())
                    .as(remedy.template())
                    .isNotEmpty()
                    .doesNotContain("aside", "empty data", "{restart}");
            assertThat(changes(remedy.firstStep())).isEmpty();
        });
    }

    @Test
    void noCommandChangesAnythingAfterOneOfItsCallsFailed() throws IOException {
        List<String> commands = remedies().stream()
                .flatMap(SafeCommandsTest::changes)
                .filter(COMPOUND.asPredicate())
                .distinct()
                .toList();
        assertThat(commands).isNotEmpty();
        for (String command : commands) {
            assertThat(changesAfterAFailure(command)).as(command).isEmpty();
        }
    }

    @Test
    void aLoopThatIgnoresErrorsIsFound() throws IOException {
        assertThat(changesAfterAFailure("for m in a b; do etcdctl defrag $m; done"))
                .containsExactly("etcdctl defrag b");
    }

    @Test
    void everyLoopChecksHealthBeforeEachChange() throws IOException {
        for (String loop : remedies().stream()
                .flatMap(SafeCommandsTest::changes)
                .filter(command -> command.contains("; do "))
                .distinct()
                .toList()) {
            StringBuilder kinds = new StringBuilder();
            calls(loop, 0)
                    .forEach(call ->
                            kinds.append(CHANGE.matcher(call).find() ? 'C' : call.contains("health") ? 'h' : '-'));
            assertThat(kinds).as(loop).matches("-*(h+C)+h+");
        }
    }

    @Test
    void everyStepOverSeveralMembersOrCommandsSaysWhenToContinue() {
        assertThat(remedies())
                .filteredOn(remedy -> ROLLING.matcher(remedy.template()).find()
                        || changes(remedy).distinct().count() > 1)
                .extracting(Remedy::template)
                .isNotEmpty()
                .allSatisfy(text -> assertThat(
                                ROLLING.matcher(text).find() ? text.replace(RemedyParser.STOP_ON_ERROR, " ") : text)
                        .containsPattern(GATE));
    }

    @Test
    void everyRiskyCommandComesWithItsPrecaution() {
        Map<String, String> precautions = Map.of(
                "`[^`]* defrag", "`df [^`]*`.* defrag",
                "`etcdctl member remove[^`]*member add",
                        "&& etcdctl member add.*Once it has succeeded, move.*--wal-dir");
        precautions.forEach((risk, precaution) -> assertThat(remedies())
                .extracting(Remedy::template)
                .filteredOn(text -> COMMAND.matcher(text)
                        .results()
                        .anyMatch(command ->
                                Pattern.compile(risk).matcher(command.group()).find()))
                .isNotEmpty()
                .allSatisfy(text -> assertThat(text).containsPattern("(?s)" + precaution)));
    }

    @Test
    void aStoredStepThatAnEarlierReleaseWordedDifferentlyIsStillWithheld() {
        Runbook etcd = Runbook.of(Profiles.load().profile("etcd").catalogue());
        assertThat(etcd.mayBeDestructive(
                        "Point etcdctl at one voter and take a backup. Defragment the running voters."))
                .isTrue();
        assertThat(etcd.mayBeDestructive("Start m1 on its host.")).isFalse();
    }

    /** Fails each call in turn. A change that lost its argument to the failure is left out, because the real tool rejects it. */
    private List<String> changesAfterAFailure(String command) throws IOException {
        List<String> all = calls(command, 0);
        assertThat(all).as("stubbed calls of %s", command).anyMatch(CHANGE.asPredicate());
        Stream.Builder<String> found = Stream.builder();
        for (int failing = 1; failing <= all.size(); failing++) {
            calls(command, failing).stream()
                    .skip(failing)
                    .filter(CHANGE.asPredicate())
                    .filter(call -> !call.endsWith("compact --physical"))
                    .forEach(found);
        }
        return found.build().toList();
    }

    private List<String> calls(String command, int failing) throws IOException {
        List<String> script = List.of("sh", "-c", STUBS + "(" + command + "); true");
        try (ChildProcess shell = ChildProcess.start("sh", directory, Map.of("FAIL", "" + failing), script)) {
            List<String> unused = shell.awaitSuccess(Waiting.LIMIT);
        }
        return Files.readAllLines(directory.resolve("calls"));
    }
}
