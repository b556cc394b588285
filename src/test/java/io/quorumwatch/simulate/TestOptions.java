package io.quorumwatch.simulate;

/** Changes the options of a committee that the demo leaves at their defaults. */
public final class TestOptions {
    private TestOptions() {}

    public static CommitteeOptions withSeed(CommitteeOptions of, long seed) {
        return new CommitteeOptions(
                of.members(),
                seed,
                of.instance(),
                of.network(),
                of.vocabulary(),
                of.roundPeriod(),
                of.roundDeadline(),
                of.clients(),
                of.rebond(),
                of.restartDowntime());
    }

    static CommitteeOptions withVocabulary(CommitteeOptions of, CommitteeOptions.Vocabulary vocabulary) {
        return new CommitteeOptions(
                of.members(),
                of.seed(),
                of.instance(),
                of.network(),
                vocabulary,
                of.roundPeriod(),
                of.roundDeadline(),
                of.clients(),
                of.rebond(),
                of.restartDowntime());
    }
}
