package io.quorumwatch.cli.roll;

import io.quorumwatch.cli.roll.Roll.Stopped;
import io.quorumwatch.cli.roll.RollPlan.Claim;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Says why a roll has stopped, and how to resume it. The remaining names are in that command and in no file, so a later roll skips nothing.
 *
 * @param arguments the command line of the run, from {@code roll} on
 */
public record StopReport(Stopped stopped, boolean hosts, List<String> arguments) {

    private static final Set<String> REPLACED = Set.of("--hosts", "--members", "--resume");

    public String text() {
        List<String> lines = new ArrayList<>(List.of("the roll has stopped: " + stopped.reason()));
        if (stopped.unknown() != null) {
            lines.add("the outcome for " + stopped.unknown()
                    + " is unknown; check it, because resuming runs the command for it again");
        }
        Claim claim = stopped.claim();
        if (claim != null) {
            lines.add(claim.target() + " may stay reserved by " + claim.holder() + " until that expires");
        }
        lines.add(
                stopped.remaining().isEmpty()
                        ? "nothing is left to resume"
                        : "to resume, run:\n  " + CommandTemplate.quote(resume()));
        return String.join("\n", lines);
    }

    List<String> resume() {
        List<String> words = new ArrayList<>(List.of("quorumwatch"));
        int end = arguments.indexOf("--");
        for (int i = 0; i < end; i++) {
            String word = arguments.get(i);
            if (REPLACED.contains(word)) {
                i++;
            } else if (!REPLACED.contains(word.split("=", 2)[0])) {
                boolean url = word.startsWith("--url=")
                        || (i > 0 && arguments.get(i - 1).equals("--url"));
                words.add(url ? withoutPassword(word) : word);
            }
        }
        words.add((hosts ? "--hosts=" : "--members=") + String.join(",", stopped.remaining()));
        Claim claim = stopped.claim();
        if (claim != null) {
            words.add("--resume=" + claim.target() + "=" + claim.holder());
        }
        words.addAll(arguments.subList(end, arguments.size()));
        return words;
    }

    private static String withoutPassword(String url) {
        return url.replaceFirst("^((?:--url=)?(?:\\w+://)?+[^:@/]*):.*@", "$1@");
    }
}
