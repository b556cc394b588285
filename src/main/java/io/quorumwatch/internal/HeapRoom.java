package io.quorumwatch.internal;

/** Estimates how many members fit into a heap, so that the agent can warn before it runs out of memory. */
public final class HeapRoom {

    private static final long MEGABYTE = 1024 * 1024;

    /** The state of one etcd member, its share of a /metrics response, and headroom for the garbage collector. */
    private static final long MEMBER_BYTES = 160 * 1024;

    private static final long BASE_BYTES = 64 * MEGABYTE;

    /** What stays after a full collection. */
    private static final long LIVE_MEMBER_BYTES = 96 * 1024;

    private static final long LIVE_BASE_BYTES = 24 * MEGABYTE;

    private static final long YAML_NODE_BYTES = 200;

    private HeapRoom() {}

    /** Returns the number of members that fit into a heap of this maximum size. */
    public static long members(long heapBytes) {
        return Math.max(0, (heapBytes - BASE_BYTES) / MEMBER_BYTES);
    }

    /** Whether the members are so many that this heap would not last, even without the headroom of the estimate. */
    public static boolean isExhaustedBy(int members, long heapBytes) {
        return LIVE_BASE_BYTES + members * LIVE_MEMBER_BYTES > heapBytes;
    }

    /** Returns how many keys and values of a file can be parsed beside what is running. They may take a quarter of the heap. */
    public static long yamlNodes(long heapBytes) {
        return heapBytes / 4 / YAML_NODE_BYTES;
    }

    /** Returns the JVM option for a heap that fits the members, with a tenth extra for space that collectors reserve. */
    public static String options(int members) {
        return "-Xmx" + ((members * MEMBER_BYTES + BASE_BYTES) * 11 / 10 / MEGABYTE + 1) + "m";
    }
}
