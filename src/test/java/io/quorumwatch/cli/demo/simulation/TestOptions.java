package io.quorumwatch.cli.demo.simulation;

/** Changes the options of a committee that the demo leaves at their defaults. */
public final class TestOptions {
    private TestOptions() {}

    public static CommitteeOptions withSeed(CommitteeOptions of, long seed) {
        return new CommitteeOptions(of.members(), seed, of.rebond());
    }
}
