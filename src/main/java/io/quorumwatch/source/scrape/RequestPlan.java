package io.quorumwatch.source.scrape;

import io.quorumwatch.client.Endpoint;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.source.check.CheckSpec;
import java.net.URI;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The JSON requests and client checks of a profile.
 *
 * @param defaultPath the path that a member's URL has unless it is configured; what precedes it in a URL is a reverse proxy's prefix
 */
public record RequestPlan(List<JsonRequest> requests, String defaultPath, List<CheckSpec> checks) {

    public static final RequestPlan NONE = new RequestPlan(List.of(), "/");

    /** A trailing slash, or the path that member URLs for ZooKeeper have in configurations of earlier releases. */
    private static final Pattern NO_PREFIX = Pattern.compile("/(commands/zabstate)?$");

    public RequestPlan {
        requests = List.copyOf(requests);
    }

    public RequestPlan(List<JsonRequest> requests, String defaultPath) {
        this(requests, defaultPath, List.of());
    }

    /**
     * Where a member's request goes. The prefix and the query parameters that were added to the member's URL are kept, because a proxy may
     * route or authorize by them.
     */
    Endpoint target(Endpoint member, String requestPath, int port, boolean hasMetrics) {
        String[] url = member.path().split("\\?", 2);
        String[] usual = defaultPath.split("\\?", 2);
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

    /** The URL of a request to the member that has this URL. */
    public URI url(URI member, JsonRequest request, boolean hasMetrics) {
        Endpoint target =
                target(Endpoint.of(member, MemberConfig.Access.PLAIN), request.path(), request.port(), hasMetrics);
        return URI.create(member.getScheme() + "://" + target.authority() + target.path());
    }

    private static List<String> parameters(String[] pathAndQuery) {
        return pathAndQuery.length < 2 ? List.of() : List.of(pathAndQuery[1].split("&"));
    }
}
