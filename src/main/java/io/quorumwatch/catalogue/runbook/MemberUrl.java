package io.quorumwatch.catalogue.runbook;

import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.Declarations;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.Urls;
import java.net.URI;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A member's URL for people. Stored and shared fingerprints use {@link MemberConfig#displayUrl()}, which must not change. */
public final class MemberUrl {

    private MemberUrl() {}

    /** Returns the URL without secrets; null if the member has none. The cluster's name and the paths of its profile are no secrets. */
    public static @Nullable String of(Catalogue profile, String cluster, @Nullable URI url) {
        Stream<String> segments = Declarations.of(profile).pathSegments().stream();
        return url == null
                ? null
                : Urls.redactExcept(
                        url, Stream.concat(segments, Stream.of(cluster)).collect(Collectors.toSet()));
    }
}
