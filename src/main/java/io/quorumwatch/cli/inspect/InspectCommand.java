package io.quorumwatch.cli.inspect;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.console.Console;
import io.quorumwatch.cli.console.ExitCode;
import io.quorumwatch.cli.console.OutputFormat;
import io.quorumwatch.cli.inspect.ProfileExplainer.Explanation;
import io.quorumwatch.config.ConfigVocabulary.PageTerms;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.ProfileFiles;
import io.quorumwatch.source.exposition.ExpositionLimits;
import io.quorumwatch.source.exposition.ExpositionParser;
import io.quorumwatch.source.exposition.LineFinding;
import io.quorumwatch.source.exposition.PageParser;
import io.quorumwatch.source.exposition.PageResult;
import io.quorumwatch.source.scrape.Inquiry;
import io.quorumwatch.source.scrape.PageFormat;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code inspect}: what a page says, read as the agent reads it. */
@Command(
        description =
                "Show which signals a profile finds in a member's metrics, which are missing, and any malformed lines.",
        exitCodeList = {
            ExitCode.OK_HELP,
            "1:Metrics could not be read or are not in the profile's format",
            ExitCode.USAGE_HELP
        })
public final class InspectCommand implements Callable<Integer> {

    private final Console console;
    private final Supplier<ProfileExplainer> explainer;

    @Parameters(
            paramLabel = "FILE|URL",
            description = "A file, - for standard input, or an HTTP(S) URL, optionally with user:password@")
    private String place = "-";

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            description = "Profile name or YAML file; required unless --samples is given")
    private @Nullable String profile;

    @Option(names = "--role", paramLabel = "NAME", description = "The member's role; default: the profile's default")
    private @Nullable String role;

    @Option(
            names = "--samples",
            description = "Print every sample as one JSON line instead: name, labels, value, timestamp")
    private boolean samples;

    @Mixin
    private OutputFormat format = new OutputFormat();

    public InspectCommand(Console console, Supplier<ProfileExplainer> explainer) {
        this.console = console;
        this.explainer = explainer;
    }

    @Override
    public Integer call() throws InvalidConfigException {
        if (profile == null && !samples) {
            throw CommandFailure.usage("inspect needs a profile; add --profile "
                    + String.join("|", new TreeSet<>(explainer.get().profiles())) + ", or --samples");
        }
        Meaning meaning = profile == null ? null : meaning(profile);
        place = PageSource.resolve(
                place, meaning == null ? PageTerms.METRICS.path() : meaning.explainer.defaultPath(meaning.profile));
        List<LineFinding> findings = new ArrayList<>();
        PageFormat pages = meaning == null ? PageFormat.EXPOSITION : meaning.explainer.format(meaning.profile);
        PageParser parser = pages == PageFormat.EXPOSITION
                ? ExpositionParser.forEverything(
                        ExpositionLimits.DEFAULT,
                        finding -> findings.add(new LineFinding(
                                finding.line(), finding.reason(), PageSource.scrub(finding.excerpt(), place))))
                : pages.parsers(
                                meaning == null ? Set.of() : meaning.explainer.families(meaning.profile),
                                ExpositionLimits.DEFAULT)
                        .get();
        Inquiry inquiry = meaning == null ? null : meaning.explainer.inquiry(meaning.profile);
        PageResult result = PageSource.read(place, pages, parser, inquiry);
        if (result.failure() != null) {
            throw CommandFailure.failed(unusable(pages, result.failure(), findings));
        }
        if (result.page().samples().isEmpty()) {
            console.err().println("quorumwatch: warning: no samples found");
        }
        if (samples || meaning == null) {
            if (!findings.isEmpty()) {
                console.err().println("quorumwatch: warning: " + result.page().droppedLines());
                findings.forEach(new PageText(console.err())::malformed);
            }
            new SampleLines(console.out()).write(result.page().samples());
            return ExitCode.OK;
        }
        Explanation explanation = meaning.explainer.explain(meaning.profile, meaning.role, result.page());
        PageReport report = format.isJson() ? new PageJson(console.out()) : new PageText(console.out());
        report.page(PageSource.shown(place), result.page());
        findings.forEach(report::malformed);
        explanation.found().forEach(report::found);
        explanation.missing().forEach(report::missing);
        if (explanation.complaint() != null) {
            report.complaint(PageSource.scrub(explanation.complaint(), place));
        }
        return ExitCode.OK;
    }

    private record Meaning(ProfileExplainer explainer, String profile, String role) {}

    private Meaning meaning(String nameOrFile) throws InvalidConfigException {
        ProfileExplainer builtIn = explainer.get();
        if (!nameOrFile.matches("(?i).*\\.ya?ml")) {
            return meaning(builtIn, nameOrFile);
        }
        ProfileExplainer extended = builtIn.with(List.of(ProfileFiles.read(Path.of(nameOrFile))));
        Set<String> added = new TreeSet<>(extended.profiles());
        added.removeAll(builtIn.profiles());
        return meaning(extended, added.stream().findFirst().orElse(nameOrFile));
    }

    private Meaning meaning(ProfileExplainer known, String wanted) {
        mustBeOneOf("profile", wanted, known.profiles());
        List<String> roles = known.roles(wanted);
        if (role != null) {
            mustBeOneOf("role", role, roles);
        }
        return new Meaning(known, wanted, role == null ? roles.get(0) : role);
    }

    private static void mustBeOneOf(String what, String name, Collection<String> known) {
        if (!known.contains(name)) {
            throw CommandFailure.usage(
                    "unknown " + what + " '" + name + "'; choose one of " + String.join(", ", new TreeSet<>(known)));
        }
    }

    private String unusable(PageFormat pages, ScrapeFailure failure, List<LineFinding> findings) {
        String expected = pages == PageFormat.EXPOSITION ? "in Prometheus format" : "a " + pages.pageName();
        String what = failure == ScrapeFailure.BAD_BODY ? " is not " + expected : " cannot be used";
        String first = findings.isEmpty()
                ? ""
                : "; line " + findings.get(0).line() + " ("
                        + findings.get(0).reason().word() + "): "
                        + findings.get(0).excerpt();
        return PageSource.shown(place) + what + " (" + failure.word() + "); expected a " + pages.pageName() + first;
    }
}
