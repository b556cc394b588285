package io.quorumwatch.source.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.MemberConfig.Access;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ForeignLabelsTest {

    private static final TargetReader TARGETS =
            new TargetReader(new MemberTerms(Set.of("member", "learner"), "member", "/metrics"), Access.PLAIN);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "__scheme__: ''",
                "__metrics_path__: ''",
                "member: '', role: ''",
                "instance: rack 4/slot 2",
                "role: control-plane"
            })
    void labelsForPrometheusLeaveTheDefaults(String labels) throws Exception {
        Found found = parse("[{targets: ['kv_1:2379'], labels: {" + labels + "}}]", false);

        assertThat(found.problems()).isEmpty();
        assertThat(found.members())
                .extracting(member -> member.name() + " " + member.role() + " " + member.metrics())
                .containsExactly("kv_1:2379 member http://kv_1:2379/metrics");
    }

    @Test
    void onlyAUniqueInstanceNamesAMember() throws Exception {
        Found found = parse("""
                - {targets: ['a:1', 'b:1'], labels: {instance: group}}
                - {targets: ['c:1'], labels: {instance: host}}
                - {targets: ['c:2'], labels: {instance: host}}
                - {targets: ['d:1'], labels: {instance: unique}}
                """, false);

        assertThat(found.members())
                .extracting(MemberConfig::name)
                .containsExactly("a:1", "b:1", "c:1", "c:2", "unique");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[{targets: ['a:1'], labels: {role: lerner}}]",
                "[{targets: ['a:1'], labels: {role: proxy}}, {targets: ['b:1'], labels: {role: learner}}]"
            })
    void aMistakenRoleIsRejectedUnlessRolesAreIgnored(String file) throws Exception {
        assertThat(parse(file, false).problems())
                .singleElement()
                .asString()
                .contains("learner, member", "ignore-role-label");
        assertThat(parse(file, true).problems()).isEmpty();
        assertThat(parse(file, true).members()).extracting(MemberConfig::role).containsOnly("member");
    }

    private static Found parse(String yaml, boolean ignoreRoles) throws UnusableException {
        return new FileSdParser(TARGETS, ignoreRoles).parse("targets.yml", yaml.getBytes(StandardCharsets.UTF_8));
    }
}
