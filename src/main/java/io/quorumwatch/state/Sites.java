package io.quorumwatch.state;

/** Decides whether a standby's site lets it confirm a primary's commits, as Patroni's {@code synchronous_cross_site} does. */
public final class Sites {

    private static final String SITE = "site";
    private static final String WITHIN = "confirms-within-site";
    private static final String ACROSS = "confirms-across-sites";

    private Sites() {}

    /** A primary without a site takes any standby, and a standby without one is in no primary's site and in no other. */
    public static boolean mayConfirm(ObservedMember standby, ObservedMember primary) {
        String home = primary.status().attributes().get(SITE);
        String site = standby.status().attributes().get(SITE);
        if (home == null) {
            return true;
        }
        if (home.equals(site)) {
            return !isSet(ACROSS, standby, primary);
        }
        return !isSet(WITHIN, standby, primary) && (site != null || !isSet(ACROSS, standby, primary));
    }

    /** Each node reports the cluster's setting, and one of them may lack its latest response. */
    private static boolean isSet(String setting, ObservedMember standby, ObservedMember primary) {
        return standby.signals().isTrue(setting) || primary.signals().isTrue(setting);
    }
}
