package io.quorumwatch.catalogue.runbook;

import io.quorumwatch.bus.Word;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.Layers;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;

/**
 * The plans with which a profile's clusters recover from lost members.
 *
 * @param values texts that differ between profiles which share a step, by placeholder
 * @param variables what each shell variable of the commands stands for
 */
public record RecoveryBook(
        Data data, Map<Loss, Plan> plans, Map<String, String> values, Map<String, String> variables) {

    /** The case that a plan is for. */
    public enum Loss implements Word {
        /** The cluster serves without the lost members. */
        REPLACE,
        LOST_MAJORITY,
        /** No member leads, in a system that needs no majority. */
        LOST_PRIMARY,
        LOST_DCS,
        NO_SURVIVOR,
        /** The plan starts from one survivor, and the agent cannot tell which is newest. */
        FIND_NEWEST;

        @Override
        public String word() {
            return Word.super.word().replace('_', '-');
        }
    }

    /** What a plan's commands rely on. */
    public enum Precondition implements Word {
        /** Which members vote. */
        VOTERS,
        /** Where the data is. */
        DATA,
        /** Which address Raft uses for each member. */
        ADDRESSES
    }

    /** Members, by their part in a plan. */
    public enum Group implements Word {
        LOST,
        SURVIVORS,
        /** The member whose data the cluster continues with. */
        SOURCE,
        /** The survivors except the source. */
        OTHERS,
        /** The lost members and the survivors, except the source. */
        REST,
        /** As many lost voters as the survivors lack for a majority. */
        NEEDED,
        /** The other lost members. */
        SPARE,
        /** The one that the enclosing step has reached. */
        MEMBER
    }

    /** What the operator does with the host's own service manager. */
    public enum Control implements Word {
        START,
        STOP
    }

    /**
     * How a member shows which data it has.
     *
     * @param position the signals that order members, most significant first; the first is the position that a plan states
     * @param name what the position is called
     * @param unit what the difference of two positions counts; null if it means nothing
     * @param neverFalls whether any fall of the position proves that the data is gone
     * @param history a signal that must be equal for two positions to be comparable
     * @param present a signal that says whether a member without a position has data
     * @param lock a signal that says whether the leader's lock is held, which counts as a leader
     * @param minorityLeads whether a member can lead without a majority
     * @param identityIsId whether a member's identity is also its id in a change of membership
     * @param opaqueIdentity whether a member's identity cannot stand for its name
     * @param scrapesClientUrl whether a member's scrape URL is also that of its API
     */
    public record Data(
            List<String> position,
            String name,
            @Nullable String unit,
            boolean neverFalls,
            @Nullable String history,
            @Nullable String present,
            @Nullable String lock,
            boolean minorityLeads,
            boolean identityIsId,
            boolean opaqueIdentity,
            boolean scrapesClientUrl) {}

    /**
     * A procedure. Without steps it is only a summary with links.
     *
     * @param byElection whether an election picks the newest survivor, so that the plan needs no source
     * @param maxSurvivors with more survivors, the steps do not apply
     * @param untested why the steps do not apply, by {@link #SEVERAL_ADDRESSES} or a signal that is above 0 on any member
     * @param preconditions the proof of each: {@link #MEMBER_LIST}, or the key of the step that checks it
     * @param links URLs by title
     */
    public record Plan(
            String summary,
            boolean byElection,
            int maxSurvivors,
            Map<String, String> untested,
            Map<Precondition, String> preconditions,
            Map<String, String> links,
            List<Step> steps) {

        /** The member list has a member with more than one peer address. This is also the attribute that reports it. */
        public static final String SEVERAL_ADDRESSES = "several-addresses";

        /** The attribute with a member's address in the member list, which may differ from the one that the member reports. */
        public static final String LISTED_ADDRESS = "listed-address";

        /** The leader's attribute with the time at which the member list was read. The list outlasts the agent's access to it. */
        public static final String LISTED_AT = "listed-at";

        /** Where an external store elects the leader, the attribute with the members that it lists, one on each line. */
        public static final String REGISTERED = "registered-members";

        /** The proof by the last member list that a leader confirmed. */
        public static final String MEMBER_LIST = "member-list";
    }

    /**
     * One instruction, or a sequence of steps.
     *
     * @param members on whom the instruction is carried out, or for whom the sequence is repeated; null for neither
     * @param requires what must hold for the step's first member: {@link #LISTED}, {@link #SOURCE_HAS_ALL}, {@link #UNCONFIGURED},
     *     or a signal that is above 0
     * @param unless what must not
     * @param otherwise how to go on, which the command prints when it fails
     * @param repeat whether the command may fail until the cluster is ready for it
     * @param atSource whether it is carried out on the source's host, although it concerns other members
     */
    public record Step(
            String key,
            @Nullable Group members,
            List<String> requires,
            List<String> unless,
            String text,
            @Nullable Control control,
            @Nullable String command,
            @Nullable String otherwise,
            boolean repeat,
            boolean atSource,
            List<Step> sequence) {

        /** The cluster's member list still has the member. */
        public static final String LISTED = "listed";

        /** Every survivor runs, and the agent has seen no data on any of them that the source lacks. */
        public static final String SOURCE_HAS_ALL = "source-has-all";

        /** The cluster's external store has listed members that the configuration lacks. This is also the placeholder for their names. */
        public static final String UNCONFIGURED = "unconfigured-members";
    }

    public static RecoveryBook of(Catalogue catalogue) {
        return catalogue.section(RecoveryBook.class, RecoveryBook::parse);
    }

    /** Parses the plans while the profile is loaded. */
    public static RecoveryBook parse(Layers layers, Catalogue catalogue) {
        return new RecoveryParser(layers, catalogue).parse();
    }

    /** Replaces each placeholder once. The function gets the template before the placeholder, and its name. */
    public static String fill(String template, BiFunction<String, String, String> value) {
        return StepTemplate.PLACEHOLDER
                .matcher(template)
                .replaceAll(match ->
                        Matcher.quoteReplacement(value.apply(template.substring(0, match.start()), match.group(1))));
    }
}
