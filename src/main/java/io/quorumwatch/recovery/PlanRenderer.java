package io.quorumwatch.recovery;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.runbook.RecoveryBook;
import io.quorumwatch.catalogue.runbook.RecoveryBook.Group;
import io.quorumwatch.catalogue.runbook.RecoveryBook.Step;
import io.quorumwatch.catalogue.runbook.ShellText;
import io.quorumwatch.config.access.UrlHost;
import io.quorumwatch.recovery.LastKnownMembers.Entry;
import io.quorumwatch.recovery.Survey.Member;
import io.quorumwatch.state.ClusterState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns a plan's steps into instructions for one cluster. What the agent does not know becomes a shell variable. */
final class PlanRenderer {

    private static final String SOURCE = "source.";
    private static final String LOOPBACK_HINT =
            ". Its present one is loopback, so choose one that other hosts reach, and put that in its settings too";

    /** A profile that is older than these placeholders may have values with the same names. */
    private static final List<String> OVERRIDABLE =
            List.of("members", "voters", "position", "highest-position", "highest-survivor", Step.UNCONFIGURED);

    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private final ClusterState state;
    private final RecoveryBook book;
    private final Survey survey;
    private final Member source;

    /** The variables for unknown values, with what each stands for. */
    private final Map<String, String> unknown = new LinkedHashMap<>();

    PlanRenderer(ClusterState state, RecoveryBook book, Survey survey, Member source) {
        this.state = state;
        this.book = book;
        this.survey = survey;
        this.source = source;
    }

    List<RecoveryAdvice.Step> steps(List<Step> steps) {
        List<RecoveryAdvice.Step> rendered = new ArrayList<>();
        steps.forEach(step -> add(step, source, rendered));
        return rendered;
    }

    /** The variables that these steps use. */
    Map<String, String> variables(List<RecoveryAdvice.Step> steps) {
        String commands =
                steps.stream().map(step -> String.valueOf(step.command())).collect(Collectors.joining("\n"));
        Map<String, String> used = new LinkedHashMap<>();
        book.variables().forEach((name, meaning) -> {
            if (Pattern.compile("\\$\\{?" + Pattern.quote(name) + "\\b")
                    .matcher(commands)
                    .find()) {
                used.put(name, meaning);
            }
        });
        used.putAll(unknown);
        return used;
    }

    private void add(Step step, Member current, List<RecoveryAdvice.Step> rendered) {
        List<Member> members = members(step.members(), current).stream()
                .filter(member -> step.requires().stream().allMatch(condition -> holds(condition, member))
                        && step.unless().stream().noneMatch(condition -> holds(condition, member)))
                .toList();
        if (step.text().isEmpty()) {
            members.forEach(member -> step.sequence().forEach(inner -> add(inner, member, rendered)));
            return;
        }
        // Members whose commands are the same share one step.
        Map<Optional<String>, List<Member>> byCommand = members.stream()
                .collect(Collectors.groupingBy(
                        member -> Optional.ofNullable(step.command())
                                .map(template -> withFailure(command(template, member), step, member)),
                        LinkedHashMap::new,
                        Collectors.toList()));
        byCommand.forEach((command, group) -> rendered.add(new RecoveryAdvice.Step(
                step.key(),
                text(step.text(), group),
                hosts(step, group),
                step.control(),
                command.orElse(null),
                step.repeat())));
    }

    private List<String> hosts(Step step, List<Member> members) {
        if (step.atSource()) {
            return List.of(source.name());
        }
        return step.members() == null ? List.of() : Survey.names(members);
    }

    private boolean holds(String condition, Member member) {
        return switch (condition) {
            case Step.LISTED -> member.isListed();
            case Step.UNCONFIGURED -> !survey.known().unconfigured().isEmpty();
            case Step.SOURCE_HAS_ALL -> sourceHasAll();
            default -> !member.intact() && member.signals().isTrue(condition);
        };
    }

    private boolean sourceHasAll() {
        long position = Objects.requireNonNullElse(source.position(), 0L);
        return Survey.areComparable(survey.survivors(), book.data())
                && survey.survivors().stream().allMatch(member -> holds(Signal.IN_GROUP.word(), member))
                && members(Group.OTHERS, source).stream().allMatch(other -> other.highestPosition() <= position);
    }

    private List<Member> members(@Nullable Group group, Member current) {
        List<Member> lost = survey.where(Member::lost);
        List<Member> needed = lost.stream()
                .filter(Member::votes)
                .limit(Math.max(
                        0,
                        survey.majority()
                                - survey.where(member -> member.survives() && member.votes())
                                        .size()))
                .toList();
        return switch (group == null ? Group.MEMBER : group) {
            case MEMBER -> List.of(current);
            case LOST -> lost;
            case SURVIVORS -> survey.survivors();
            case SOURCE -> List.of(source);
            case OTHERS -> survey.where(member -> member.survives() && !member.equals(source));
            case REST -> survey.where(member -> (member.survives() || member.lost()) && !member.equals(source));
            case NEEDED -> needed;
            case SPARE -> survey.where(member -> member.lost() && !needed.contains(member));
        };
    }

    String text(String template, Member member) {
        return text(template, List.of(member));
    }

    private String text(String template, List<Member> members) {
        return RecoveryBook.fill(template, (before, name) -> {
            if (name.equals("peers-json")) {
                return "peers.json";
            }
            return Prose.list(members.stream()
                    .map(member -> ShellText.oneLine(
                            Objects.requireNonNullElseGet(value(name, member), () -> "$" + variable(name, member))))
                    .distinct()
                    .toList());
        });
    }

    private String command(String template, Member member) {
        return RecoveryBook.fill(
                template,
                (before, name) ->
                        name.equals("peers-json") ? peersJson(before) : word(before, name, member, text -> text));
    }

    private String withFailure(String command, Step step, Member member) {
        return step.otherwise() == null
                ? command
                : "( " + command + " ) || { echo " + ShellText.quote(text(step.otherwise(), member)) + " >&2; false; }";
    }

    private String word(String before, String name, Member member, UnaryOperator<String> escape) {
        String value = value(name, member);
        return value == null
                ? ShellText.variable(before, variable(name, member))
                : ShellText.value(before, escape.apply(value));
    }

    /** The file with which HashiCorp's Raft library replaces its member list, as one argument. */
    private String peersJson(String before) {
        UnaryOperator<String> escape =
                text -> new String(JsonStringEncoder.getInstance().quoteAsString(text));
        String json = survey.survivors().stream()
                .map(member -> "{\"id\": \"" + word("'", "id", member, escape) + "\", \"address\": \""
                        + word("'", "address", member, escape) + "\", \"non_voter\": false}")
                .collect(Collectors.joining(", ", "'[", "]'"));
        return ShellText.outsideQuotes(before, json);
    }

    private @Nullable String value(String name, Member member) {
        if (name.startsWith(SOURCE)) {
            return value(name.substring(SOURCE.length()), source);
        }
        if (OVERRIDABLE.contains(name) && book.values().containsKey(name)) {
            return book.values().get(name);
        }
        Entry known = member.known();
        Member highest = survey.highestSurvivor().orElse(source);
        return switch (name) {
            case "member" -> member.name();
            case "source" -> source.name();
            case "lost" -> Prose.list(Survey.names(survey.where(Member::lost)));
            case "survivors" -> Prose.list(Survey.names(survey.survivors()));
            case "members" -> Prose.list(Survey.names(survey.where(each -> each.survives() || each.lost())));
            case Step.UNCONFIGURED -> Prose.list(survey.known().unconfigured());
            case "cluster" -> state.plan().watched();
            case "name" -> isNamedById(known) ? null : known.name();
            case "id" -> known.id() != null || !book.data().identityIsId() ? known.id() : known.identity();
            case "address" -> isUnreachable(member) ? null : address(member);
            case "position" -> String.valueOf(member.highestPosition());
            case "highest-position" -> String.valueOf(highest.highestPosition());
            case "highest-survivor" -> highest.name();
            case "voters" -> String.valueOf(survey.votes());
            case "url" ->
                known.url() != null || !book.data().scrapesClientUrl()
                        ? known.url()
                        : Sight.scrapedOrigin(state.member(member.name()));
            default ->
                book.values().containsKey(name)
                        ? book.values().get(name)
                        : state.plan().text().render("{" + name + "}", null);
        };
    }

    /** Consul and Nomad list a server whose name they have forgotten by its id, a UUID. */
    private boolean isNamedById(Entry known) {
        if (book.data().opaqueIdentity()) {
            return Objects.equals(known.name(), known.identity());
        }
        return !book.data().identityIsId()
                && known.id() == null
                && UUID.matcher(String.valueOf(known.name())).matches();
    }

    /** For example, {@code ADDRESS_M2}. Names that differ only in punctuation get different variables. */
    private String variable(String name, Member member) {
        if (name.startsWith(SOURCE)) {
            return variable(name.substring(SOURCE.length()), source);
        }
        String kind = name.toUpperCase(Locale.ROOT);
        String meaning = book.variables()
                        .getOrDefault(kind, "the " + name + " of {member}")
                        .replace("{member}", ShellText.oneLine(member.name()))
                + (name.equals("address") && isUnreachable(member) ? LOOPBACK_HINT : "");
        String variable = kind + "_" + member.name().toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_");
        while (!unknown.computeIfAbsent(variable, unused -> meaning).equals(meaning)) {
            variable += "_";
        }
        return variable;
    }

    private static @Nullable String address(Member member) {
        return member.survives() && member.address() != null
                ? member.address()
                : member.known().address();
    }

    /** No replacement on another host could join a survivor at a loopback address. */
    private boolean isUnreachable(Member member) {
        String own = address(member);
        return member.survives()
                && own != null
                && UrlHost.isLoopback(own)
                && survey.where(Member::lost).stream()
                        .flatMap(lost -> Stream.ofNullable(address(lost)))
                        .anyMatch(other -> !UrlHost.isLoopback(other));
    }
}
