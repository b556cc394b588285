package io.quorumwatch.catalogue;

import io.quorumwatch.catalogue.Question.Computed;
import io.quorumwatch.catalogue.Question.Proof;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses the {@code questions} of a profile's files, and checks what they refer to. */
final class QuestionParser {

    private static final int MAX_QUESTIONS = 12;
    private static final Pattern TERM = Pattern.compile("\\{term:(\\w+)}");

    private final Catalogue catalogue;
    private final Set<String> conditions = new HashSet<>();
    private final Set<String> numbers = new HashSet<>();
    private final Map<String, Question> questions = new LinkedHashMap<>();

    QuestionParser(Catalogue catalogue) {
        this.catalogue = catalogue;
        catalogue.conditions().forEach(condition -> conditions.add(condition.key()));
        conditions.stream().filter(key -> catalogue.rule(key) != null).forEach(numbers::add);
        Stream.of(Computed.values())
                .filter(Computed::isNumber)
                .map(Computed::word)
                .forEach(numbers::add);
        numbers.addAll(catalogue.signals());
    }

    List<Question> parse(Layers layers) {
        for (ProfileNode file : layers.files()) {
            layers.forEach(file.get("parameters"), (name, parameter) -> {
                if ("number".equals(parameter.get("type").optionalText())) {
                    numbers.add(name);
                }
            });
            layers.forEach(file.get("questions"), this::read);
            if (questions.size() > MAX_QUESTIONS) {
                throw file.get("questions")
                        .invalid("too many questions", "at most " + MAX_QUESTIONS + ", including inherited ones");
            }
        }
        return List.copyOf(questions.values());
    }

    private void read(String key, ProfileNode node) {
        if (node.isMap()) {
            questions.put(key, question(key, node));
        } else if (node.isAbsent() || node.flag()) {
            throw node.invalid("a mapping, or off");
        } else if (questions.values().stream().anyMatch(other -> key.equals(other.given()))) {
            throw node.invalid("another question is given this one", "that question turned off first");
        } else if (questions.remove(key) == null) {
            throw node.unknown("question", key, questions.keySet());
        }
    }

    private Question question(String key, ProfileNode node) {
        node.allowOnly(
                "ask",
                "proof",
                "conditions",
                "also",
                "at-least",
                "otherwise",
                "given",
                "figures",
                "without-figures",
                "blind-spots");
        node.checkName(key);
        Proof proof = node.get("proof").oneOf(List.of(Proof.values()), Proof.NONE);
        if (proof == Proof.NONE && node.get("conditions").items().isEmpty()) {
            throw node.invalid("nothing would prove a yes", "conditions, a proof or both");
        }
        List<String> earlier = questions.keySet().stream()
                .takeWhile(other -> !other.equals(key))
                .toList();
        return new Question(
                key,
                line(node.get("ask")),
                proof,
                conditions(node.get("conditions")),
                conditions(node.get("also")),
                minimums(node.get("at-least")),
                node.has("otherwise") ? line(node.get("otherwise")) : null,
                node.has("given") ? node.get("given").oneOf(earlier, "preceding question") : null,
                node.get("figures").items().stream().map(this::figure).toList(),
                node.has("without-figures") ? line(node.get("without-figures")) : null,
                node.get("blind-spots").items().stream().map(this::gap).toList());
    }

    private Question.Gap gap(ProfileNode node) {
        node.allowOnly("signal", "reason", "remedy");
        return new Question.Gap(
                node.get("signal").oneOf(catalogue.signals(), "signal"),
                line(node.get("reason")),
                line(node.get("remedy")));
    }

    private List<String> conditions(ProfileNode list) {
        return list.items().stream()
                .map(item -> item.oneOf(conditions, "condition"))
                .toList();
    }

    private Map<String, String> minimums(ProfileNode node) {
        Map<String, String> minimums = new HashMap<>();
        node.entries().forEach((name, minimum) -> {
            if (!numbers.contains(name)) {
                throw minimum.unknown("value", name, numbers);
            }
            boolean named = Character.isLetter(minimum.text().charAt(0));
            minimums.put(name, named ? minimum.oneOf(numbers, "value") : Double.toString(minimum.number()));
        });
        return Map.copyOf(minimums);
    }

    private String figure(ProfileNode node) {
        String template = line(node);
        for (MatchResult placeholder :
                Question.PLACEHOLDER.matcher(template).results().toList()) {
            String format = Objects.requireNonNullElse(placeholder.group(1), "");
            String name = placeholder.group(2);
            Set<String> known = switch (format) {
                case "", "seconds" -> numbers;
                case "who", "slowest" -> catalogue.signals();
                default -> throw node.unknown("format", format, List.of("seconds", "slowest", "who", "term"));
            };
            if (!known.contains(name) && !(format.isEmpty() && Computed.named(name) != null)) {
                throw node.unknown("value", name, known);
            }
        }
        return template;
    }

    private String line(ProfileNode node) {
        if (node.isMap()) {
            throw node.invalid("text; quote it if it starts with a brace");
        }
        String text = node.text().strip().replaceAll("\\s+", " ");
        if (text.chars().anyMatch(Character::isISOControl)) {
            throw node.invalid("text without control characters");
        }
        return TERM.matcher(text).replaceAll(term -> Matcher.quoteReplacement(catalogue.term(term.group(1))));
    }
}
