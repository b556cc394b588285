package io.quorumwatch.catalogue;

import io.quorumwatch.bus.Word;
import java.util.Set;

/**
 * What a cluster needs to serve its clients, as a profile declares it under {@code service}.
 *
 * @param leader whether service stops without a leader
 * @param roles the roles that {@link Kind#EVERY_MEMBER} and {@link Kind#ANY_MEMBER} count; empty for the other kinds
 * @hidden
 */
public record ServiceNeeds(Kind kind, boolean leader, Set<String> roles) {

    /** How many members service needs. */
    public enum Kind implements Word {
        /** A quorum of the voters. */
        MAJORITY,
        /** All members with one of the roles. */
        EVERY_MEMBER,
        /** One leader, even without followers. */
        PRIMARY,
        /** One member with one of the roles. */
        ANY_MEMBER;

        @Override
        public String word() {
            return Word.super.word().replace('_', '-');
        }
    }

    public ServiceNeeds {
        roles = Set.copyOf(roles);
    }

    /** The needs of a profile that declares none, by whether the loss of its leader or its quorum is an outage. */
    static ServiceNeeds implied(boolean leader, boolean quorum) {
        Kind withoutQuorum = leader ? Kind.PRIMARY : Kind.ANY_MEMBER;
        return new ServiceNeeds(quorum ? Kind.MAJORITY : withoutQuorum, leader, Set.of());
    }

    /** Whether service stops without a quorum. */
    public boolean quorum() {
        return kind == Kind.MAJORITY || kind == Kind.EVERY_MEMBER;
    }

    public boolean everyMember() {
        return kind == Kind.EVERY_MEMBER;
    }

    /** Whether members can stand in for each other. That is never assumed of a profile that does not declare it. */
    public boolean anyMember() {
        return kind == Kind.ANY_MEMBER && !roles.isEmpty();
    }
}
