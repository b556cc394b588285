package io.quorumwatch.profile.interop;

/**
 * Which log a message refers to, as whoever executes it claims: every field may be anything, and none may become a label.
 *
 * @param origin the address that has written the log
 * @param block its block's height, unsigned
 * @param logIndex the log's place among all logs of the block
 * @param timestamp the block's time in epoch seconds, unsigned
 * @param chain the chain's number, see {@link Hex#plain}
 */
record Identifier(String origin, long block, long logIndex, long timestamp, String chain) {

    /** For people, who know chains by their decimal numbers. */
    String text() {
        return "chain " + Hex.decimal(chain) + " block " + Long.toUnsignedString(block) + " log " + logIndex;
    }
}
