package io.quorumwatch.catalogue.runbook;

import io.quorumwatch.bus.Action;
import io.quorumwatch.bus.Action.Aspect;
import io.quorumwatch.catalogue.Catalogue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A member on the event bus has no host, port or process of its own. These steps replace the generic ones that need those. */
final class EventBusSteps {

    private static final String ADAPTER = "Check that {member} is running, and that its adapter replies at {url}.";
    private static final String ADAPTERS = "Check that the silent members are running, and that their adapters reply.";
    private static final String REPLY = "Check what the adapter of {member} replies at {url}.";
    private static final String PEERS = "{log-tail}, and check its connections to its peers.";
    private static final String LOG = "{log-tail}.";

    /** By the text of a generic step. A profile's own texts are never replaced. */
    private static final Map<String, String> REPLACEMENTS = replacements();

    private EventBusSteps() {}

    static String adapt(String template) {
        return REPLACEMENTS.getOrDefault(template, template);
    }

    private static Map<String, String> replacements() {
        Map<String, String> replacements = new HashMap<>();
        for (List<Remedy> alternatives :
                Runbook.of(Catalogue.DEFAULT).remedies().values()) {
            for (Remedy remedy : alternatives) {
                String step = replacement(remedy);
                if (step != null) {
                    Stream.of(remedy.template(), remedy.check(), remedy.brief())
                            .filter(text -> !text.isEmpty())
                            .forEach(text -> replacements.put(text, step));
                }
            }
        }
        return replacements;
    }

    /** A step that protects data stays, whatever else it says. */
    private static @Nullable String replacement(Remedy remedy) {
        List<Action> actions =
                remedy.allActions().stream().map(ActionSpec::action).toList();
        if (remedy.destructive() || actions.stream().anyMatch(action -> action.kind() == Action.Kind.STOP)) {
            return null;
        }
        if (remedy.template().startsWith("{log-tail}") && !remedy.template().contains("host")) {
            return null;
        }
        if (remedy.template().contains("{inspect}")) {
            return REPLY;
        }
        Set<Aspect> aspects =
                actions.stream().flatMap(action -> action.aspects().stream()).collect(Collectors.toSet());
        if (aspects.contains(Aspect.MEMBERSHIP) && !remedy.template().contains("{member}")) {
            // It is about voters that are not watched, and so have no adapter.
            return null;
        }
        if (remedy.template().contains("{url}")
                || aspects.contains(Aspect.PROCESS)
                || aspects.containsAll(Set.of(Aspect.HOST, Aspect.NETWORK))) {
            return remedy.template().contains("{member}") || !remedy.template().contains("{url}") ? ADAPTER : ADAPTERS;
        }
        if (aspects.contains(Aspect.NETWORK)) {
            return PEERS;
        }
        return aspects.contains(Aspect.HOST)
                        || remedy.template()
                                .replace(StepTemplate.MEMBER_ON_HOST, "")
                                .contains("{host}")
                ? LOG
                : null;
    }
}
