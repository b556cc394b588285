package io.quorumwatch.cli.check;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.TlsFault;
import io.quorumwatch.catalogue.Declarations;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.profile.definition.JsonSource;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.profile.definition.SetupChecks;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.source.scrape.reader.RequestPlan;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Applies a profile's {@link SetupChecks} to a scrape. */
final class SetupAdvice {

    private SetupAdvice() {}

    /** The first hint that fits a failed scrape; null if none does. It may send one of the profile's requests to the member. */
    static @Nullable String hint(OneShotScraper scraper, Profile profile, Look failed) {
        MemberConfig member = failed.member();
        boolean responds =
                ProfileDetector.reachedServer(failed.failure()) || failed.failure() == ScrapeFailure.UNAUTHORIZED;
        for (SetupChecks.Hint hint : profile.json().setup().hints()) {
            JsonSource marker = hint.marker();
            if ((hint.port() == 0
                            || hint.port()
                                    == Objects.requireNonNull(member.metrics()).getPort())
                    && (marker == null || (responds && serves(scraper, profile, member, marker)))) {
                return hint.text();
            }
        }
        return null;
    }

    private static boolean serves(OneShotScraper scraper, Profile profile, MemberConfig member, JsonSource marker) {
        RequestPlan all = profile.json().plan();
        RequestPlan one = new RequestPlan(
                all.requests().stream()
                        .filter(request -> request.name().equals(marker.request()))
                        .toList(),
                all.defaultPath());
        return marker.findsField(scraper.request(member, one).responses());
    }

    /** A warning if the server is older than the profile supports. */
    static List<ConfigWarning> version(ClusterConfig cluster, Profile profile, Look scrape) {
        SetupChecks.Version version = profile.json().setup().version();
        String found = version == null ? null : version.find(profile.json().addTo(scrape.page(), scrape.responses()));
        if (version == null || found == null || version.accepts(found)) {
            return List.of();
        }
        return List.of(new ConfigWarning(
                cluster.name() + "." + scrape.member().name(),
                "version_too_old",
                "version " + found + " is too old; the " + profile.name() + " profile needs " + version.minimum()
                        + " or later, and may give wrong results until you upgrade"));
    }

    /** A warning if the members show that they use a store, and the cluster names none. */
    static List<ConfigWarning> store(ClusterConfig cluster, Profile profile, List<Look> scrapes) {
        SetupChecks.StoreHint hint = profile.json().setup().store();
        String parameter = Declarations.of(profile.catalogue()).storeParameter();
        if (hint == null
                || parameter == null
                || cluster.parameters().values().containsKey(parameter)
                || !showStore(profile, scrapes)) {
            return List.of();
        }
        return List.of(new ConfigWarning(
                cluster.name() + ".parameters." + parameter,
                "store_not_named",
                hint.text() + "; so that its outage pages once, watch it as a cluster of its own, and add parameters: {"
                        + parameter + ": NAME}"));
    }

    /** Whether the members' metrics show that they use a store that the agent could watch. */
    static boolean showStore(Profile profile, List<Look> scrapes) {
        SetupChecks.StoreHint hint = profile.json().setup().store();
        return hint != null
                && scrapes.stream()
                        .flatMap(scrape -> scrape.page().samples().stream())
                        .anyMatch(sample -> sample.name().equals(hint.metric()));
    }

    static boolean isNameMismatch(Look failed) {
        return failed.cause() != null && failed.cause().tls() == TlsFault.WRONG_NAME;
    }

    /** The error of a failed scrape, followed by the server's explanation if it gave one. */
    static @Nullable String error(Look failed) {
        return failed.explanation() == null ? failed.error() : failed.error() + ": \"" + failed.explanation() + "\"";
    }
}
