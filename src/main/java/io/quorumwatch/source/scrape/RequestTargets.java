package io.quorumwatch.source.scrape;

import io.quorumwatch.client.Endpoint;
import io.quorumwatch.source.scrape.probe.ProbePlan;
import io.quorumwatch.source.scrape.reader.RequestPlan;
import java.util.List;
import java.util.regex.Pattern;

/** Derives the addresses of a profile's requests from a member's URL. */
final class RequestTargets {

    /** A trailing slash, or the path that member URLs for ZooKeeper have in configurations of earlier releases. */
    private static final Pattern NO_PREFIX = Pattern.compile("/(commands/zabstate)?$");

    private RequestTargets() {}

    /**
     * Where a member's request goes. The prefix and the query parameters that were added to the member's URL are kept, because a proxy may
     * route or authorize by them.
     */
    static Endpoint of(RequestPlan plan, Endpoint member, String requestPath, int port, boolean hasMetrics) {
        String[] url = member.path().split("\\?", 2);
        String[] usual = plan.defaultPath().split("\\?", 2);
        String prefix = url[0].endsWith(usual[0])
                ? url[0].substring(0, url[0].length() - usual[0].length())
                : hasMetrics ? "" : NO_PREFIX.matcher(url[0]).replaceFirst("");
        StringBuilder path = new StringBuilder(prefix).append(requestPath);
        for (String parameter : parameters(url)) {
            if (!parameters(usual).contains(parameter)) {
                path.append(path.indexOf("?") < 0 ? '?' : '&').append(parameter);
            }
        }
        return member.with(port == 0 ? member.port() : port, member.access()).withPath(path.toString());
    }

    /** The gRPC API on the member's host. It uses TLS if the member's URL does, or if the member has TLS settings. */
    static Endpoint of(ProbePlan.Grpc api, Endpoint member) {
        Endpoint moved = member.with(api.port(), member.access());
        return new Endpoint(
                moved.host(),
                api.port(),
                member.tls() || member.access().speaksTls(),
                moved.path(),
                moved.authority(),
                member.access());
    }

    private static List<String> parameters(String[] pathAndQuery) {
        return pathAndQuery.length < 2 ? List.of() : List.of(pathAndQuery[1].split("&"));
    }
}
