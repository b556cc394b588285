package io.quorumwatch.testing;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.check.Checker;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.scrape.ClusterChecks;
import io.quorumwatch.source.scrape.ScrapeSettings;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.source.scrape.reader.LookReader;
import io.vertx.core.Vertx;
import java.time.Instant;

/** The only client check of a custom profile, on the first member of a cluster. */
public final class OneCheck {

    private final Checker checker;
    private final MemberReading reading;

    /** The arguments are those of {@link CustomProfiles#cluster}. */
    public OneCheck(Vertx vertx, String profile, String keys) {
        ClusterConfig cluster = CustomProfiles.cluster(profile, keys);
        MemberConfig member = cluster.members().get(0);
        LookReader reader = Profiles.load().readerFor(cluster);
        reading = reader.read(new Look("c", member, Instant.EPOCH, Instant.EPOCH, null, Page.EMPTY, false));
        checker = new ClusterChecks(
                        vertx, cluster, reader, ScrapeSettings.forVersion("test"), new SystemClock(), () -> false)
                .of(member, news -> {})
                .get(0);
    }

    public ClientCheck run() {
        return checker.once(reading).await();
    }
}
