package io.quorumwatch.cli;

import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.console.ConfigFileOption;
import io.quorumwatch.cli.console.Console;
import io.quorumwatch.cli.console.ExitCode;
import io.quorumwatch.cli.console.OutputFormat;
import io.quorumwatch.cli.console.SyntaxOnlyOption;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.generate.AlertRules;
import io.quorumwatch.generate.AlertTests;
import io.quorumwatch.generate.ConfigSchema;
import io.quorumwatch.generate.Dashboard;
import io.quorumwatch.generate.Inhibitions;
import io.quorumwatch.generate.RunbookPage;
import io.quorumwatch.generate.Scope;
import io.quorumwatch.profile.Profiles;
import io.vertx.core.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code generate}: writes what operators load into Prometheus, Alertmanager and Grafana, and the runbook. */
@Command(
        description =
                "Generate alerting rules, rule tests, inhibition rules, a dashboard, a runbook or the configuration schema.")
final class GenerateCommand extends CommandGroup {

    private final Console console;

    GenerateCommand(Console console) {
        this.console = console;
    }

    /** Where the text goes; a mixin, so that it is written once. */
    static final class Destination {

        @Option(names = "--to", paramLabel = "FILE", description = "Output file; default: standard output (-)")
        private Path file = Path.of("-");

        @Mixin
        private OutputFormat format = new OutputFormat();

        /** JSON is YAML, so whoever loads the one loads the other. */
        private int writeDocument(String yaml, Console console) {
            if (!format.isJson()) {
                return writeText(yaml, console);
            }
            Object document = new Yaml(new SafeConstructor(new LoaderOptions())).load(yaml);
            return writeText(Json.encode(document) + "\n", console);
        }

        private int writePage(String markdown, Console console) {
            return writeText(format.isJson() ? Json.encode(Map.of("markdown", markdown)) + "\n" : markdown, console);
        }

        private int writeText(String text, Console console) {
            if (file.toString().equals("-")) {
                console.out().print(text);
                return ExitCode.OK;
            }
            try {
                Files.writeString(file, text);
                return ExitCode.OK;
            } catch (IOException failure) {
                throw CommandFailure.failed("cannot write " + file + " ("
                        + failure.getClass().getSimpleName() + "); its directory has to exist and to be writable");
            }
        }
    }

    /** Where the alerts lead; a mixin, because the tests must expect what the rules say. */
    static final class Runbook {

        @Option(
                names = "--runbook-url",
                paramLabel = "URL",
                description = "URL of the published runbook, for runbook_url annotations")
        private @Nullable String url;
    }

    /** Selects the set of alerting rules; a mixin, because the tests must expect the same. */
    static final class Compact {

        @Option(
                names = "--compact",
                negatable = true,
                description = "Few rules, which fire only while no agent delivers its alerts to Alertmanager;"
                        + " default if the configuration has one")
        private @Nullable Boolean compact;

        private Scope apply(Scope scope) {
            return Objects.requireNonNullElse(compact, scope.notifiesAlertmanager()) ? scope.compact() : scope;
        }
    }

    /** Selects the clusters to generate for. */
    static final class Source {

        @Option(
                names = {"-c", "--config"},
                paramLabel = "FILE",
                description = "Use this configuration's profiles, rules and thresholds; default: all built-in profiles")
        private @Nullable Path file;

        @Mixin
        private SyntaxOnlyOption syntaxOnly = new SyntaxOnlyOption();

        private Scope scope(Console console) throws InvalidConfigException {
            if (file == null && Files.exists(ConfigFileOption.DEFAULT)) {
                console.err()
                        .printf(
                                "quorumwatch: ignoring ./%1$s and generating for all built-in profiles; to use it, add --config %1$s%n",
                                ConfigFileOption.DEFAULT)
                        .flush();
            }
            return file == null
                    ? Scope.builtIn()
                    : Scope.of(syntaxOnly.load(file, Commands.vocabulary(Profiles.load())));
        }
    }

    @Command(description = "Prometheus alerting rules for the conditions and for the agent itself.")
    int rules(@Mixin Source source, @Mixin Destination to, @Mixin Runbook runbook, @Mixin Compact compact)
            throws InvalidConfigException {
        return to.writeDocument(AlertRules.yaml(compact.apply(source.scope(console)), runbook.url), console);
    }

    @Command(description = "Unit tests for the alerting rules; run them with promtool test rules.")
    int tests(
            @Mixin Source source,
            @Mixin Destination to,
            @Mixin Runbook runbook,
            @Mixin Compact compact,
            @Option(
                            names = "--rules",
                            paramLabel = "FILE",
                            defaultValue = "quorumwatch-rules.yaml",
                            description = "Rules file, relative to the test file; default: quorumwatch-rules.yaml")
                    String rules)
            throws InvalidConfigException {
        return to.writeDocument(AlertTests.yaml(compact.apply(source.scope(console)), runbook.url, rules), console);
    }

    @Command(description = "Alertmanager inhibition rules, which only the rules without --compact need.")
    int inhibitions(@Mixin Source source, @Mixin Destination to) throws InvalidConfigException {
        return to.writeDocument(Inhibitions.yaml(source.scope(console)), console);
    }

    @Command(description = "A dashboard for Grafana.")
    int dashboards(@Mixin Source source, @Mixin Destination to) throws InvalidConfigException {
        return to.writeDocument(Dashboard.json(source.scope(console)), console);
    }

    @Command(description = "The JSON Schema of the configuration file, for editors.")
    int schema(@Mixin Destination to) {
        return to.writeDocument(ConfigSchema.json(Commands.vocabulary(Profiles.load())), console);
    }

    @Command(description = "A Markdown runbook with every condition, cause and fix.")
    int runbook(@Mixin Source source, @Mixin Destination to) throws InvalidConfigException {
        return to.writePage(RunbookPage.markdown(source.scope(console)), console);
    }
}
