package io.quorumwatch.incident.summary;

import io.quorumwatch.bus.Prose;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.access.UrlHost;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Says where the members that a step names are, because a reader cannot connect to a name from the agent's configuration. */
final class MemberHosts {

    /** A longer list is left to the incident page. */
    private static final int MAX_HOSTS = 3;

    private MemberHosts() {}

    /** Returns the step, followed by the hosts that it lacks. */
    static String addTo(String step, List<MemberConfig> members) {
        Map<String, List<String>> namesByHost = new LinkedHashMap<>();
        for (MemberConfig member : members) {
            URI address = member.metrics();
            String host = address == null ? null : UrlHost.host(address);
            if (host != null
                    && Prose.mentions(step, member.name())
                    && !Prose.mentions(step, host)
                    && !host.startsWith(member.name() + ".")) {
                namesByHost.computeIfAbsent(host, first -> new ArrayList<>()).add(member.name());
            }
        }
        if (namesByHost.isEmpty() || namesByHost.size() > MAX_HOSTS) {
            return step;
        }
        return namesByHost.entrySet().stream()
                .map(each -> Prose.list(each.getValue()) + ": " + each.getKey())
                .collect(Collectors.joining(", ", step + " (", ")"));
    }
}
