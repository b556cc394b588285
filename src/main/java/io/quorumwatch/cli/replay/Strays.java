package io.quorumwatch.cli.replay;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** What of a recording was not judged, and is more likely a mistake than meant so. */
final class Strays {

    /** Enough to see what is wrong, and one line still. */
    private static final int MOST_NAMES = 5;

    private final Set<String> members = new TreeSet<>();
    private long looks;

    /** A look is of a member that no cluster of the configuration has. */
    void add(String member) {
        looks++;
        if (members.size() <= MOST_NAMES) {
            members.add(member.replaceAll("\\p{Cntrl}", "?"));
        }
    }

    /** Says what there was. */
    void remark(boolean begun, List<Reel> reels, Consumer<? super String> remarks) {
        if (!begun) {
            remarks.accept("contains no scrapes or log lines, so nothing was evaluated");
        }
        if (looks > 0) {
            remarks.accept(looks + " scrapes were skipped: the configuration has no member " + names());
        }
        if (reels.stream().anyMatch(Reel::isCutOff)) {
            remarks.accept("is truncated, so the last scrapes may be missing");
        }
        if (reels.stream().anyMatch(Reel::isCutShort)) {
            remarks.accept("log lines written long after the last scrape were ignored");
        }
        long misplaced = reels.stream().mapToLong(Reel::misplaced).sum();
        if (misplaced > 0) {
            remarks.accept(misplaced + " scrapes were skipped: " + RecordingFiles.PAGES + " has them out of order");
        }
    }

    private String names() {
        String first = String.join(", ", members.stream().limit(MOST_NAMES).toList());
        return members.size() > MOST_NAMES ? first + ", …" : first;
    }
}
