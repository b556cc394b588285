package io.quorumwatch.cli;

import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.cli.check.CheckCommand;
import io.quorumwatch.cli.check.InitCommand;
import io.quorumwatch.cli.console.Console;
import io.quorumwatch.cli.console.Prompt;
import io.quorumwatch.cli.inspect.InspectCommand;
import io.quorumwatch.config.profile.ConfigVocabulary;
import io.quorumwatch.profile.ProfileVocabulary;
import io.quorumwatch.profile.Profiles;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

/** All commands, in the order of the help. The one place where they meet what they work with. */
final class Commands {

    private Commands() {}

    static Map<String, Supplier<Callable<Integer>>> all(Console console) {
        Map<String, Supplier<Callable<Integer>>> commands = new LinkedHashMap<>();
        Map<String, Supplier<Callable<Integer>>> all = Collections.unmodifiableMap(commands);
        commands.put("init", () -> new InitCommand(console, Commands::vocabulary, Prompt.onTerminal(console)));
        commands.put("run", RunCommand::new);
        commands.put("check", () -> new CheckCommand(console, Commands::vocabulary));
        commands.put("inspect", () -> new InspectCommand(console));
        commands.put("status", () -> new StatusCommand(console, Commands::vocabulary));
        commands.put("explain", () -> new ExplainCommand(console));
        commands.put("acknowledge", () -> new AcknowledgeCommand(console));
        commands.put("safe-to-restart", () -> new SafeToRestartCommand(console));
        commands.put("roll", () -> new RollCommand(console));
        commands.put("recover", () -> new RecoverCommand(console));
        commands.put("maintenance", () -> new MaintenanceCommand(console));
        commands.put("notify", () -> new NotifyCommand(console));
        commands.put("demo", () -> new DemoCommand(console));
        commands.put("record", () -> new RecordCommand(console));
        commands.put("replay", () -> new ReplayCommand(console));
        commands.put("journal", () -> new JournalCommand(console));
        commands.put("generate", () -> new GenerateCommand(console));
        commands.put("completion", () -> new CompletionCommand(console, () -> CommandTree.of(console, all)));
        return all;
    }

    private static ConfigVocabulary vocabulary() {
        return vocabulary(Profiles.load());
    }

    /** The words that a configuration may use. */
    static ConfigVocabulary vocabulary(Profiles profiles) {
        return new ProfileVocabulary(profiles, Condition.keysOfClusters(), Limit.ranges());
    }
}
