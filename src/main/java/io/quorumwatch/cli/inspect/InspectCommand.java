package io.quorumwatch.cli.inspect;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.console.Console;
import io.quorumwatch.cli.console.ExitCode;
import io.quorumwatch.cli.console.OutputFormat;
import io.quorumwatch.cli.inspect.PageExplainer.Explanation;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.ProfileFiles;
import io.quorumwatch.config.profile.ConfigVocabulary.PageTerms;
import io.quorumwatch.internal.LimitText;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.source.exposition.ExpositionLimits;
import io.quorumwatch.source.exposition.ExpositionParser;
import io.quorumwatch.source.exposition.LineFinding;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.exposition.PageParser;
import io.quorumwatch.source.exposition.PageResult;
import io.quorumwatch.source.scrape.json.JsonRequest;
import io.quorumwatch.source.scrape.json.JsonResponse;
import io.quorumwatch.source.scrape.reader.Inquiry;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.source.scrape.reader.PageFormat;
import io.quorumwatch.source.scrape.reader.RequestPlan;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code inspect}: what a page says, read as the agent reads it. */
@Command(
        description =
                "Show which signals a profile finds in a member's metrics and JSON responses, which are missing, and any malformed lines.",
        exitCodeList = {
            ExitCode.OK_HELP,
            "1:Metrics or a response that every scrape needs could not be read, or are not in the profile's format",
            ExitCode.USAGE_HELP
        })
public final class InspectCommand implements Callable<Integer> {

    private final Console console;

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

    @Option(
            names = "--response",
            paramLabel = "REQUEST=FILE",
            description = "Read the response to one of the profile's requests from a file; may be repeated")
    private Map<String, String> responseFiles = new LinkedHashMap<>();

    @Mixin
    private OutputFormat format = new OutputFormat();

    public InspectCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InvalidConfigException {
        if (profile == null && !samples) {
            throw CommandFailure.usage("inspect needs a profile; add --profile "
                    + String.join("|", Profiles.load().names()) + ", or --samples");
        }
        Meaning meaning = profile == null ? null : meaning(profile);
        place = PageSource.resolve(
                place,
                meaning == null
                        ? PageTerms.METRICS.path()
                        : meaning.profile.terms().pages().path());
        List<LineFinding> findings = new ArrayList<>();
        PageFormat pages = meaning == null ? PageFormat.EXPOSITION : meaning.profile.format();
        PageParser parser = parser(pages, meaning, findings);
        Inquiry inquiry = meaning == null ? null : meaning.profiles.inquiry(meaning.profile.name());
        Profile json = meaning != null && meaning.hasRequestsOrPeers() ? meaning.profile : null;
        Map<String, JsonResponse> responses = responses(json);
        RequestPlan all = json == null ? RequestPlan.NONE : json.json().plan();
        RequestPlan plan = new RequestPlan(
                all.requests().stream()
                        .filter(each -> !responses.containsKey(each.name()))
                        .toList(),
                all.defaultPath());
        PageResult result = new PageResult(null, Page.EMPTY);
        if (PageSource.isAddress(place)
                && (pages != PageFormat.NONE || !plan.requests().isEmpty())) {
            Look scrape = new MemberSource(pages, parser, inquiry, plan).scrape(place);
            responses.putAll(scrape.responses());
            result = pages == PageFormat.NONE ? result : new PageResult(scrape.failure(), scrape.page());
        } else if (pages != PageFormat.NONE) {
            result = PageSource.readFile(place, pages, parser);
        }
        if (result.failure() != null) {
            throw CommandFailure.failed(unusable(pages, result.failure(), parser.exceededLimit(), findings));
        }
        if (parser instanceof InspectingParser inspecting && inspecting.isPartial()) {
            console.err()
                    .println("quorumwatch: note: there are more than "
                            + LimitText.count(ExpositionLimits.DEFAULT.samples())
                            + " samples, so only those that the profile reads are shown, as the agent reads them");
        }
        Page page = json == null ? result.page() : json.json().addTo(result.page(), responses);
        if (page.samples().isEmpty()) {
            console.err().println("quorumwatch: warning: no samples found");
        }
        if (samples || meaning == null) {
            if (!findings.isEmpty()) {
                console.err().println("quorumwatch: warning: " + result.page().droppedLines());
                findings.forEach(new PageText(console.err())::malformed);
            }
            new SampleLines(console.out()).write(page.samples());
            return ExitCode.OK;
        }
        Explanation explanation = PageExplainer.explain(meaning.profiles, meaning.profile.name(), meaning.role, page);
        PageReport report = format.isJson() ? new PageJson(console.out()) : new PageText(console.out());
        if (pages != PageFormat.NONE) {
            report.page(PageSource.shown(place), result.page());
        }
        findings.forEach(report::malformed);
        if (json != null) {
            report.responses(ResponseReport.of(json, result.page(), responses, text -> PageSource.scrub(text, place)));
        }
        explanation.found().forEach(report::found);
        explanation.missing().forEach(report::missing);
        if (explanation.complaint() != null) {
            report.complaint(PageSource.scrub(explanation.complaint(), place));
        }
        return json != null && failsScrape(json, responses) ? ExitCode.FAILED : ExitCode.OK;
    }

    private PageParser parser(PageFormat pages, @Nullable Meaning meaning, List<LineFinding> findings) {
        Set<String> families = meaning == null ? Set.of() : meaning.profiles.families(meaning.profile);
        PageParser agent = pages.parsers(families, ExpositionLimits.DEFAULT).get();
        if (pages != PageFormat.EXPOSITION) {
            return agent;
        }
        PageParser everything = ExpositionParser.forEverything(
                ExpositionLimits.DEFAULT,
                finding -> findings.add(
                        new LineFinding(finding.line(), finding.reason(), PageSource.scrub(finding.excerpt(), place))));
        return meaning == null ? everything : new InspectingParser(everything, agent);
    }

    /** Without a metrics endpoint, a file in place of the URL holds the response to the first request. */
    private Map<String, JsonResponse> responses(@Nullable Profile json) {
        Map<String, JsonRequest> requests = new LinkedHashMap<>();
        if (json != null) {
            json.json().plan().requests().forEach(request -> requests.put(request.name(), request));
        }
        if (requests.isEmpty() && !responseFiles.isEmpty()) {
            throw CommandFailure.usage("--response needs a profile with requests");
        }
        Map<String, String> files = new LinkedHashMap<>(responseFiles);
        boolean live = PageSource.isAddress(place);
        if (json != null && json.format() == PageFormat.NONE && !live) {
            files.putIfAbsent(requests.keySet().iterator().next(), place);
        }
        Map<String, JsonResponse> responses = new HashMap<>();
        files.forEach((name, file) -> {
            mustBeOneOf("request", name, requests.keySet());
            responses.put(name, ResponseSource.read(Objects.requireNonNull(requests.get(name)), file));
        });
        return responses;
    }

    private static boolean failsScrape(Profile json, Map<String, JsonResponse> responses) {
        return json.json().unreadable(responses) != null
                || json.json().plan().requests().stream()
                        .filter(request -> request.every() == null)
                        .map(request -> responses.get(request.name()))
                        .anyMatch(response -> response != null && response.failure() != null);
    }

    private record Meaning(Profiles profiles, Profile profile, String role) {

        boolean hasRequestsOrPeers() {
            return !profile.json().plan().requests().isEmpty()
                    || !profile.json().peers().isEmpty();
        }
    }

    private Meaning meaning(String nameOrFile) throws InvalidConfigException {

        if (!nameOrFile.matches("(?i).*\\.ya?ml")) {
            return meaning(Profiles.load(), nameOrFile);
        }
        Profiles extended = Profiles.load().with(List.of(ProfileFiles.read(Path.of(nameOrFile))));
        return meaning(extended, extended.customNames().stream().findFirst().orElse(nameOrFile));
    }

    private Meaning meaning(Profiles known, String wanted) {
        mustBeOneOf("profile", wanted, known.names());
        Profile found = known.profile(wanted);
        if (role != null) {
            mustBeOneOf("role", role, found.terms().roles());
        }
        return new Meaning(known, found, role == null ? found.terms().defaultRole() : role);
    }

    private static void mustBeOneOf(String what, String name, Collection<String> known) {
        if (!known.contains(name)) {
            throw CommandFailure.usage(
                    "unknown " + what + " '" + name + "'; choose one of " + String.join(", ", new TreeSet<>(known)));
        }
    }

    private String unusable(
            PageFormat pages, ScrapeFailure failure, @Nullable String limit, List<LineFinding> findings) {
        if (limit != null) {
            boolean countsAll = failure == ScrapeFailure.TOO_MANY_SAMPLES && profile == null;
            return PageSource.shown(place) + " cannot be used: " + failure.text(limit)
                    + (countsAll ? "; with --profile, only the metrics that it reads count" : "");
        }
        if (failure == ScrapeFailure.BAD_BODY
                && !findings.isEmpty()
                && findings.get(0).excerpt().stripLeading().matches("(?s)[{\\[].*")) {
            return PageSource.shown(place) + ": " + PageFormat.JSON_INSTEAD_OF_METRICS;
        }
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
