package io.quorumwatch.profile;

import io.quorumwatch.config.access.UrlHost;
import java.net.URI;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns the addresses of a peers table into the URLs at which the members probably serve their API. */
public final class PeerUrls {

    private static final Pattern HOST_AND_PORT = Pattern.compile("(\\[[0-9A-Fa-f:.]+]|[\\w.-]+)(?::\\d{1,5})?");

    private PeerUrls() {}

    /**
     * A URL is kept. Any other address has the port for peers, so its host gets the scheme and port of the member that listed it. Members
     * that share a host cannot share that port, and get no URL.
     */
    public static Map<String, List<String>> of(Map<String, List<String>> addresses, URI lister) {
        Map<String, List<String>> guessed = new HashMap<>();
        addresses.forEach((id, own) -> guessed.put(
                id,
                own.stream()
                        .map(HOST_AND_PORT::matcher)
                        .filter(Matcher::matches)
                        .map(address -> url(address.group(1), lister))
                        .distinct()
                        .toList()));
        List<String> all = guessed.values().stream().flatMap(List::stream).toList();
        Map<String, List<String>> urls = new HashMap<>();
        guessed.forEach((id, guesses) -> {
            List<String> given = addresses.getOrDefault(id, List.of()).stream()
                    .filter(address -> address.contains("://"))
                    .toList();
            urls.put(
                    id,
                    given.isEmpty()
                            ? guesses.stream()
                                    .filter(url -> Collections.frequency(all, url) == 1)
                                    .toList()
                            : given);
        });
        return urls;
    }

    private static String url(String host, URI lister) {
        int port = UrlHost.port(lister);
        return lister.getScheme() + "://" + host + (port < 0 ? "" : ":" + port);
    }
}
