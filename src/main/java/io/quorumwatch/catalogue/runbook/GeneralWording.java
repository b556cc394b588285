package io.quorumwatch.catalogue.runbook;

import java.util.Locale;
import java.util.Map;

/** What a step says in place of a value that is not known: a phrase in a sentence, and a name in capitals in a command. */
final class GeneralWording {

    /** Details whose name alone does not read well where the remedies use it. */
    private static final Map<String, String> PHRASES = Map.ofEntries(
            Map.entry("between", "the affected members"),
            Map.entry("candidate", "the replica with the least lag"),
            Map.entry("expiry", "it expires"),
            Map.entry("loss", "any writes that were not replicated"),
            Map.entry("clusters", "the affected clusters"),
            Map.entry("condition", "the firing condition"),
            Map.entry("error", "the incident shows the error"),
            Map.entry("expires_at", "the time shown in the incident"),
            Map.entry("healthy_member", "a healthy member"),
            Map.entry("id", "named in the incident"),
            Map.entry("leader", "the leader of the smaller side"),
            Map.entry("link", "the failed connection"),
            Map.entry("needed", "enough of the stopped members"),
            Map.entry("original", "its duplicate"),
            Map.entry("profile", "another system's"),
            Map.entry("says", "the log reports that a peer's ticket expires"),
            Map.entry("sides", "groups of members"),
            Map.entry("sources", "the discovery file or DNS name"),
            Map.entry("target", "the cluster"),
            Map.entry("unreached", "the members"),
            Map.entry("until", "the end of the window"));

    private GeneralWording() {}

    static String phrase(String name) {
        return PHRASES.getOrDefault(name, "the " + name.replaceAll("[_.-]", " "));
    }

    static String argument(String name) {
        return name.toUpperCase(Locale.ROOT).replaceAll("[.-]", "_");
    }
}
