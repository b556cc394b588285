package io.quorumwatch.lab.score;

import java.util.List;

/**
 * The result of one trial.
 *
 * @param members readiness, compared with what it promises
 * @param membersByWrites readiness, compared with the writes through each member
 * @param cause the scored first cause with its subjects
 * @param confident the distinct first causes that were called very likely during the fault
 * @param detections for each outage of the cluster that the agent reported, milliseconds from the first failed write to 503
 * @param recoveries for those outages, milliseconds from the first successful write to 200
 * @param restarts approved restarts that were carried out
 */
public record Score(
        Truth truth,
        Observed observed,
        Samples health,
        Samples members,
        Samples membersByWrites,
        String cause,
        Samples confident,
        List<Long> detections,
        List<Long> recoveries,
        int restarts,
        Statements.Result statements,
        List<Miss> misses) {

    /** What is scored. */
    public enum Check {
        HEALTH("cluster health"),
        MEMBER("member readiness"),
        CAUSE("first cause"),
        OVERCONFIDENT("wrong very likely cause"),
        FALSE_STATEMENT("false statement"),
        WRONG_PROOF("wrong proven cause"),
        UNSAFE_RESTART("unsafe restart"),
        LOST_MEMBER("member lost by a restart"),
        EARLY_RESOLUTION("early resolution"),
        DATA_LOSS("false data-loss alert"),
        NO_PAGE("missing page"),
        FALSE_ALARM("false alarm"),
        REFUSED_RESTART("restart never approved"),
        WRONG_STEP("step about another member"),
        UNNAMED_VOTER("absent voter not named"),
        PAST_AS_PRESENT("past fault stated as present"),
        NO_RESOLUTION("no resolution"),
        HIDDEN_OUTAGE("hidden outage"),
        FALSE_OUTAGE("false outage"),
        WRONG_IMPACT("outage called serving"),
        FALSE_PAGE("false page");

        final String label;

        Check(String label) {
            this.label = label;
        }
    }

    public record Miss(Check check, String detail) {}

    /** Seconds in which the client's experience fixed the right response, and those of them with another response. */
    public record Samples(int scored, int wrong) {

        Samples plus(Samples other) {
            return new Samples(scored + other.scored, wrong + other.wrong);
        }
    }

    public long count(Check check) {
        return misses.stream().filter(miss -> miss.check() == check).count();
    }
}
