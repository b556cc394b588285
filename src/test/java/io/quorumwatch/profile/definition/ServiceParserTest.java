package io.quorumwatch.profile.definition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.catalogue.ServiceNeeds.Kind;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.CustomProfiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceParserTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            extends: etcd                                                          | MAJORITY     | true
            extends: zipnet                                                        | EVERY_MEMBER | true
            extends: netsy                                                         | PRIMARY      | true
            extends: patroni                                                       | PRIMARY      | true
            extends: zksync                                                        | ANY_MEMBER   | false
            {extends: etcd, service: {needs: any-member}}                          | ANY_MEMBER   | false
            {extends: zipnet, conditions: {quorum-lost: {page: 1m}}}               | EVERY_MEMBER | true
            {extends: etcd, conditions: {leader-absent: off}}                      | MAJORITY     | false
            {extends: etcd, conditions: {quorum-lost: {availability: affected}}}   | PRIMARY      | true
            {extends: netsy, conditions: {quorum-lost: {availability: not_ready}}} | MAJORITY     | true
            """)
    void aDeclarationIsInheritedUnlessTheConditionsSayOtherwise(String profile, Kind kind, boolean leader) {
        WatchPlan plan = plan(profile, "");

        assertThat(plan.serviceNeeds().kind()).isEqualTo(kind);
        assertThat(plan.needsLeader()).isEqualTo(leader);
    }

    @Test
    void aClusterCanStillOptOutOfItsQuorum() {
        assertThat(plan("extends: etcd", "quorum-lost: off").needsQuorum()).isFalse();
    }

    @Test
    void membersAreInterchangeableOnlyIfThatIsDeclared() {
        assertThat(plan("extends: base", "").serviceNeeds().anyMember()).isFalse();
        assertThat(plan("extends: zksync", "").serviceNeeds().anyMember()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            service: {needs: most}                        | any-member, every-member, majority, primary
            service: {roles: [member]}                    | missing value
            service: {needs: primary}                     | without the signal leads
            service: {needs: majority, roles: [member]}   | roles only with
            service: {needs: every-member, roles: [node]} | unknown role
            service: {needs: every-member, roles: []}     | at least one role
            """)
    void aMistakeGetsAClearError(String profile, String message) {
        assertThatThrownBy(() -> CustomProfiles.with(profile))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining(message);
    }

    private static WatchPlan plan(String profile, String thresholds) {
        ClusterConfig cluster = CustomProfiles.cluster(
                profile, "members: [{name: a, metrics: 'http://a:1'}], thresholds: {" + thresholds + "}");
        return Profiles.load().profile(cluster).plan(cluster);
    }
}
