package io.quorumwatch.question;

import io.quorumwatch.blindspot.CheckBlindSpots;
import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.catalogue.Availability;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Declarations;
import io.quorumwatch.catalogue.Question;
import io.quorumwatch.catalogue.Question.Computed;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.Providers;
import io.quorumwatch.state.picture.LinkState;
import io.quorumwatch.state.picture.Picture;
import io.quorumwatch.state.picture.Presence;
import io.quorumwatch.state.verdict.VerdictTable;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Fills in the figures of a question. One with an unknown value is left out. */
public final class FigureText {

    private final CurrentValues values;
    private final ClusterState state;
    private final VerdictTable table;
    private final boolean storeDown;
    private final Instant now;

    public FigureText(ClusterSnapshot cluster, Instant now) {
        this(cluster, false, now);
    }

    /** {@code storeDown} says that the cluster's store is proven down, so that spare members do not help. */
    public FigureText(ClusterSnapshot cluster, boolean storeDown, Instant now) {
        this.storeDown = storeDown;
        values = new CurrentValues(cluster, now);
        state = cluster.state();
        table = cluster.table();
        this.now = now;
    }

    public String of(Question question) {
        if (!values.areScraped()) {
            return "";
        }
        return Stream.concat(question.figures().stream().map(this::fill), Stream.of(untested(question)))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(", "));
    }

    /** Qualifies the claim of service where the profile says that writes can fail unnoticed without {@code write-check}. */
    private String untested(Question question) {
        boolean untested = question.proof() == Question.Proof.SERVICE
                && state.service(now).serves()
                && state.plan().cluster().options().writeCheck() == null
                && CheckBlindSpots.withoutWrites(state.plan().catalogue()) != null;
        return untested ? "writes are not tested" : "";
    }

    private String fill(String template) {
        StringBuilder text = new StringBuilder();
        Matcher placeholder = Question.PLACEHOLDER.matcher(template);
        while (placeholder.find()) {
            String value = value(placeholder.group(1), placeholder.group(2));
            if (value.isEmpty()) {
                return "";
            }
            placeholder.appendReplacement(text, Matcher.quoteReplacement(value));
        }
        return placeholder.appendTail(text).toString();
    }

    private String value(@Nullable String format, String name) {
        if ("who".equals(format)) {
            return Prose.list(values.responding()
                    .filter(member -> member.signals().isTrue(name))
                    .map(ObservedMember::name)
                    .toList());
        }
        if ("slowest".equals(format)) {
            return values.responding()
                    .filter(member -> member.signals().has(name))
                    .max(Comparator.comparingDouble(member -> member.signals().get(name)))
                    .map(member -> quantity("seconds", member.signals().get(name)) + " on " + member.name())
                    .orElse("");
        }
        Computed computed = Computed.named(name);
        if (computed == null) {
            return isDefault(name) ? "" : quantity(format, values.number(name));
        }
        return switch (computed) {
            case LEADER -> leaders();
            case MEMBERS_SERVING -> membersServing();
            case LINKS -> links();
            case TOLERANCE -> tolerance();
            case LAG -> quantity(format, Math.rint(values.number(name)));
            default -> quantity(format, values.number(name));
        };
    }

    /** A parameter at its default says nothing about this cluster. */
    private boolean isDefault(String name) {
        return state.plan().cluster().parameters().values().get(name) instanceof Long value
                && value.toString()
                        .equals(Declarations.of(state.plan().catalogue())
                                .parameterDefaults()
                                .get(name));
    }

    private String leaders() {
        List<String> leaders = state.picture(now).leadership().leaders();
        return leaders.isEmpty() ? "" : Prose.list(leaders) + (leaders.size() == 1 ? " leads" : " lead");
    }

    private String membersServing() {
        List<String> group = values.group();
        return values.responding().findAny().isEmpty()
                ? ""
                : group.stream().filter(values::works).count() + " of " + group.size();
    }

    /** A link that is neither known to be up nor down would read as a lost one, so then there is no count. */
    private String links() {
        Picture picture = state.picture(now);
        List<Presence> group = picture.group();
        List<LinkState> links = new ArrayList<>();
        for (int i = 0; i < group.size(); i++) {
            Presence member = group.get(i);
            for (Presence peer : group.subList(0, i)) {
                links.add(
                        member.isGone() || peer.isGone()
                                ? LinkState.DOWN
                                : picture.links().between(member.member(), peer.member()));
            }
        }
        return links.isEmpty() || links.contains(LinkState.UNKNOWN)
                ? ""
                : Collections.frequency(links, LinkState.UP) + " of " + links.size();
    }

    private String tolerance() {
        OptionalInt spare = new Providers(state, now).spare();
        double failures = spare.isPresent()
                ? spare.getAsInt()
                : values.evidence(Condition.QUORUM_MARGIN.key(), Figures.FAILURE_TOLERANCE);
        if (Double.isNaN(failures) || !state.service(now).serves() || isNotReady() || storeDown) {
            return "";
        }
        return "tolerates " + (failures == 0 ? "no" : plain(failures)) + (failures > 1 ? " failures" : " failure");
    }

    /** Spare voters do not help a cluster that fails for another reason, such as a split brain. */
    private boolean isNotReady() {
        return table.entries().stream()
                .anyMatch(entry ->
                        entry.hurts() && state.plan().availability(entry.condition()) != Availability.AFFECTED);
    }

    private static String quantity(@Nullable String format, double value) {
        if (!Double.isFinite(value)) {
            return "";
        }
        if (!"seconds".equals(format)) {
            return plain(value);
        }
        if (value >= 10) {
            return Durations.format(Math.round(value * 1000));
        }
        return value > 0 && value < 0.1 ? plain(value * 1000) + " ms" : String.format(Locale.ROOT, "%.1f s", value);
    }

    private static String plain(double value) {
        return Math.abs(value) >= 100
                ? Long.toString(Math.round(value))
                : BigDecimal.valueOf(value)
                        .round(new MathContext(3))
                        .stripTrailingZeros()
                        .toPlainString();
    }
}
