package io.quorumwatch.source.discovery;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.config.profile.ConfigVocabulary.ProfileTerms;
import io.quorumwatch.source.scrape.reader.Look;
import java.time.Instant;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * What the profile of a cluster says about its members.
 *
 * @param roles the roles that they may have
 * @param defaultRole the role of one that says nothing
 * @param path the path of its page, where a target has none
 * @param voters the roles that vote
 * @param keepsLeader whether a leader that cannot be reached may go on accepting writes, because no majority fences it
 * @param reports reads a scrape; thread-safe
 * @param listRequestedAt the earliest time at which the member list of a scrape may have been requested; thread-safe
 */
public record MemberTerms(
        Set<String> roles,
        String defaultRole,
        String path,
        Set<String> voters,
        boolean keepsLeader,
        BiFunction<Look, MemberReading, MemberReport> reports,
        BiFunction<Look, MemberReading, Instant> listRequestedAt) {

    MemberTerms(Set<String> roles, String defaultRole, String path) {
        this(
                roles,
                defaultRole,
                path,
                Set.of(),
                false,
                (scrape, reading) -> MemberReport.DOWN,
                (scrape, reading) -> scrape.askedAt());
    }

    boolean readsTargetsAs(MemberTerms other) {
        return roles.equals(other.roles) && defaultRole.equals(other.defaultRole) && path.equals(other.path);
    }

    public MemberTerms {
        roles = Set.copyOf(roles);
    }

    /** Those of all that a profile says. */
    public static MemberTerms of(ProfileTerms terms) {
        return new MemberTerms(terms.roles(), terms.defaultRole(), terms.pages().path());
    }
}
