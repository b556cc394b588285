package io.quorumwatch.state.host;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.quorumwatch.client.PodObject;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.discovery.Pod;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostsTest {

    @Test
    void findsMembersByDeclaredHostNameAndAddress() {
        Hosts hosts =
                hosts("kv m1 db-1 10.0.0.1", "kv m2 db-2 10.0.0.2", "pg a - 10.0.0.1", "k3s DB-1-0a1b2c3d - 10.9.0.1");

        assertThat(hosts.find(List.of("DB-1")).members())
                .extracting(Placement::member)
                .containsExactly("DB-1-0a1b2c3d", "m1", "a");
        assertThat(hosts.all()).extracting(Host::name).containsExactly("db-1", "db-2");
        assertThat(hosts.of("pg", "a")).isSameAs(hosts.of("kv", "m1"));
    }

    @Test
    void aMemberThatIsNamedAfterTheHostShowsItsAddress() {
        Hosts hosts = hosts("kv db-1 - 10.0.0.1", "pg a - 10.0.0.1", "pg b - 10.0.0.2");

        assertThat(hosts.find(List.of("db-1")).members())
                .extracting(Placement::member)
                .containsExactly("db-1", "a");
    }

    /** So {@code init} writes a Consul server, whose list has addresses, and the Vault node beside it. */
    @Test
    void aMemberThatIsNamedAfterAnothersAddressSharesItsHost() {
        Hosts hosts = hosts("catalog db-1 - 10.0.0.1", "catalog db-2 - 10.0.0.2", "secrets db-1 - db-1");

        assertThat(hosts.of("secrets", "db-1")).isSameAs(hosts.of("catalog", "db-1"));
        assertThat(hosts.all()).hasSize(2);
    }

    @Test
    void aDeclaredHostOutranksTheMembersName() {
        assertThat(hosts("kv db-1 db-2 10.0.0.2").find(List.of("db-1")).members())
                .isEmpty();
    }

    @Test
    void anAddressFindsADeclaredHostButRulesNothingOut() {
        Hosts hosts = hosts("kv m1 db-1 10.0.0.1", "pg a db-1 10.1.0.1", "far x db-9 10.0.0.9");

        HostMatch byAddress = hosts.find(List.of("10.0.0.1"));
        assertThat(byAddress.members()).extracting(Placement::member).containsExactly("m1", "a");
        assertThat(byAddress.unplaced()).containsOnlyKeys("far");
        assertThat(hosts.find(List.of("db-1")).unplaced()).isEmpty();
    }

    @Test
    void anotherSpellingOfTheHostIsNotRuledOut() {
        Hosts hosts = hosts("kv m1 db-1 10.0.0.1", "pg a db-1.example.org 10.1.0.1", "pg b db-2.example.org 10.1.0.2");

        assertThat(hosts.find(List.of("db-1")).unplaced()).isEqualTo(Map.of("pg", List.of("a")));
        assertThat(hosts.find(List.of("db-1.example.org")).unplaced()).containsOnlyKeys("kv");
    }

    @Test
    void oneUndeclaredMemberKeepsItsClusterFromBeingRuledOut() {
        Hosts hosts = hosts("kv m1 db-1 10.0.0.1", "pg a db-2 10.1.0.2", "pg b - 10.1.0.3");

        assertThat(hosts.find(List.of("db-1")).unplaced()).isEqualTo(Map.of("pg", List.of("b")));
    }

    @Test
    void aProxyJoinsNoHosts() {
        Hosts hosts = hosts("kv m1 db-1 proxy", "kv m2 db-2 proxy", "pg a - proxy");

        assertThat(hosts.find(List.of("db-1")).members())
                .extracting(Placement::member)
                .containsExactly("m1");
        assertThat(hosts.find(List.of("db-1")).unplaced()).containsOnlyKeys("pg");
        assertThat(hosts.of("pg", "a")).isNull();
    }

    @Test
    void aPodsHostIsItsNodeAndNeverItsAddress() {
        MemberConfig member =
                new MemberConfig("kv-0", "member", URI.create("http://10.1.0.7:2379"), MemberConfig.Access.PLAIN, null);
        Pod pod = new PodObject(
                        JsonNodeFactory.instance
                                .objectNode()
                                .set(
                                        "spec",
                                        JsonNodeFactory.instance.objectNode().put("nodeName", "node-1")),
                        "2379")
                .status();

        assertThat(Placement.of("kv", member.withPod(pod))).isEqualTo(new Placement("kv", "kv-0", "node-1", null));
        assertThat(member.withHost("db-1").isSameMember(member)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "DB-1.Example.org., db-1.example.org",
        "[2001:DB8:0::1], 2001:db8::1",
        "localhost, 127.0.0.1",
        "[::1], 127.0.0.1"
    })
    void spellingsShareOneForm(String written, String normalized) {
        assertThat(Placement.normalize(written)).isEqualTo(normalized);
    }

    /** Each member is its cluster, name, declared host or a dash, and address. */
    private static Hosts hosts(String... members) {
        return Hosts.of(Stream.of(members)
                .map(member -> member.split(" ", -1))
                .map(parts -> new Placement(parts[0], parts[1], parts[2].equals("-") ? null : parts[2], parts[3]))
                .toList());
    }
}
