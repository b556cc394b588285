package io.quorumwatch.cli.check;

import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.console.ConfigFileOption;
import io.quorumwatch.cli.console.Console;
import io.quorumwatch.cli.console.ExitCode;
import io.quorumwatch.cli.console.OutputFormat;
import io.quorumwatch.cli.console.SyntaxOnlyOption;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ConfigProblem;
import io.quorumwatch.config.EventBusAddress;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.WebConfigLoader;
import io.quorumwatch.config.profile.ConfigVocabulary;
import io.quorumwatch.config.server.WebConfig;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code check}: reads a configuration as {@code run} would, and says what it understood or what is wrong. */
@Command(
        description = {
            "Validate a configuration file and print the effective settings.",
            "With --live, also scrape every member once, and list unwatched voters and the missing signals that a condition needs."
        },
        exitCodeList = {
            "0:The configuration is valid and, with --live, every scrape succeeded",
            "1:A discovery file is invalid; with --live: a scrape or discovery failed, no member leads, or the metrics belong to another profile",
            "2:Invalid command line or configuration"
        })
public final class CheckCommand implements Callable<Integer> {

    private final Console console;
    private final Supplier<ConfigVocabulary> vocabulary;

    @Mixin
    private ConfigFileOption file = new ConfigFileOption();

    @Mixin
    private OutputFormat format = new OutputFormat();

    @Option(names = "--live", description = "Scrape every configured and discovered member once")
    private boolean live;

    @Mixin
    private SyntaxOnlyOption syntaxOnly = new SyntaxOnlyOption();

    public CheckCommand(Console console, Supplier<ConfigVocabulary> vocabulary) {
        this.console = console;
        this.vocabulary = vocabulary;
    }

    @Override
    public Integer call() throws InvalidConfigException {
        if (live && syntaxOnly.isSet()) {
            throw CommandFailure.usage("--live cannot be combined with --syntax-only");
        }
        Path path = file.path();
        ConfigVocabulary words = vocabulary.get();
        ConfigReport report =
                format.isJson() ? new ConfigJson(console.out(), words) : new ConfigText(console.out(), words);
        try {
            List<ConfigProblem> mistakes = new ArrayList<>();
            AgentConfig config = syntaxOnly.load(path, words, mistakes::add);
            Path webConfig = syntaxOnly.isSet() ? null : config.http().webConfigFile();
            List<DiscoveryFiles> files = syntaxOnly.isSet() ? List.of() : DiscoveryFiles.read(config);
            boolean valid = files.stream().allMatch(DiscoveryFiles::isValid);
            WebConfig web = webConfig == null ? null : WebConfigLoader.load(webConfig);
            report.understood(path, config, web, valid);
            mistakes.stream().map(ConfigWarning::of).forEach(report::warned);
            ConfigWarning.of(config, Instant.now(), Runtime.getRuntime().maxMemory())
                    .forEach(report::warned);
            if (web != null) {
                ConfigWarning.ofLogins(config, web).forEach(report::warned);
            }
            if (live) {
                valid = new ScrapedLook(report).lookAtAll(EventBusAddress.refuseStandalone(config, path));
                report.finished(valid);
            } else {
                files.forEach(each -> each.reportTo(report));
            }
            return valid ? ExitCode.OK : ExitCode.FAILED;
        } catch (InvalidConfigException invalid) {
            if (report.refused(invalid)) {
                return ExitCode.USAGE;
            }
            throw invalid;
        }
    }
}
