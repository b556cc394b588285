package io.quorumwatch.cli;

import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.console.ConfigFileOption;
import io.quorumwatch.cli.console.Console;
import io.quorumwatch.cli.console.Counted;
import io.quorumwatch.cli.console.ExitCode;
import io.quorumwatch.cli.console.JsonLines;
import io.quorumwatch.cli.console.OutputFormat;
import io.quorumwatch.config.DefaultJournal;
import io.quorumwatch.incident.journal.JournalVerifier;
import io.quorumwatch.incident.journal.JournalVerifier.Damage;
import io.quorumwatch.incident.journal.JournalVerifier.Result;
import io.quorumwatch.internal.disk.DiskTrouble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code journal}: what can be done with the journal in which the agent keeps what must survive a restart. */
@Command(
        description = "Check the journal, which persists conditions and incidents across restarts.",
        exitCodeList = {ExitCode.OK_HELP, "1:The journal is corrupt, unreadable or missing", ExitCode.USAGE_HELP})
final class JournalCommand extends CommandGroup {

    private final Console console;

    JournalCommand(Console console) {
        this.console = console;
    }

    @Command(
            name = "verify",
            description =
                    "Verify the hash chain and report the first corrupt record. Does not detect records removed from the end.",
            exitCodeList = {ExitCode.OK_HELP, "1:The journal is corrupt, unreadable or missing", ExitCode.USAGE_HELP})
    int verify(
            @Parameters(
                            arity = "0..1",
                            paramLabel = "DIR",
                            description =
                                    "The agent's journal-directory; default: that of ./quorumwatch.yaml if it sets none")
                    @Nullable
                    Path given,
            @Mixin OutputFormat format) {
        Path directory = given == null ? DefaultJournal.of(ConfigFileOption.DEFAULT) : given;
        Result result;
        try {
            result = Files.isDirectory(directory) ? JournalVerifier.verify(directory) : new Result(0, 0, null, false);
        } catch (IOException e) {
            throw CommandFailure.failed("cannot read the journal: " + DiskTrouble.of(e));
        }
        if (result.files() == 0) {
            throw CommandFailure.failed("no journal found in " + directory
                    + "; 'quorumwatch check' prints the configured agent.journal-directory");
        }
        if (format.isJson()) {
            new JsonLines(console.out()).write(json(result));
        } else {
            console.out().println(text(result));
        }
        return result.damage() == null ? ExitCode.OK : ExitCode.FAILED;
    }

    private static String text(Result result) {
        Damage damage = result.damage();
        if (damage != null) {
            return damage.file() + ":" + damage.line() + ": the record " + damage.what() + "; the "
                    + Counted.of(result.records(), "record") + " before it passed verification";
        }
        return Counted.of(result.records(), "record") + " in " + Counted.of(result.files(), "file")
                + ", all intact"
                + (result.isCutOff() ? "; the last line is incomplete and will be removed when the agent starts" : "");
    }

    private static Map<String, Object> json(Result result) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("files", result.files());
        json.put("records", result.records());
        json.put("cut_off", result.isCutOff());
        Damage damage = result.damage();
        json.put("damaged", damage != null);
        if (damage != null) {
            json.put("file", damage.file().toString());
            json.put("line", damage.line());
            json.put("error", damage.what());
        }
        return json;
    }
}
