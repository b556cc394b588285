package io.quorumwatch.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FleetReaderTest {

    private static final String TLS = "tls: {ca-file: agent.pem, cert-file: agent.pem, key-file: agent.key}";

    @Test
    void readsAllowedHostsAndAppliesThemWithoutARestart() throws Exception {
        String fleet = "fleet: {listen: 127.0.0.1, peers: 127.0.0.1%s}";
        AgentConfig allowing = parse(fleet.formatted(", allow: [10.0.2.0/24, shop.test]"));

        assertThat(allowing.agent().fleetAllow().patterns()).containsExactly("10.0.2.0/24", "shop.test");
        assertThat(parse(fleet.formatted("")).needingRestart(allowing)).isEmpty();
        assertThatThrownBy(() -> parse(fleet.formatted(", allow: '*.test'"))).hasMessageContaining("a CIDR range");
    }

    @Test
    void agentsOnOneHostGetDistinctNamesAndEventBusPorts() throws Exception {
        for (int port = 5701; port <= 5703; port++) {
            FleetConfig fleet = parse("""
                    fleet:
                      listen: 127.0.0.1:%d
                      peers: ["127.0.0.1:5701", "127.0.0.1:5702", "127.0.0.1:5703"]   # or a DNS name
                      replicas: 2        # agents that watch each cluster
                    """.formatted(port)).fleet();

            assertThat(fleet.name()).isEqualTo(HostName.find() + ":" + port);
            assertThat(fleet.eventBus()).hasToString("127.0.0.1:" + (port + 100));
            assertThat(fleet.peers()).extracting(ListenAddress::port).containsExactly(5701, 5702, 5703);
        }
    }

    @Test
    void acceptsOneDnsNameAndTls() throws Exception {
        FleetConfig fleet = parse("fleet: {listen: 0.0.0.0, peers: agents.test, " + TLS + "}")
                .fleet();

        assertThat(fleet.name()).isEqualTo(HostName.find());
        assertThat(fleet.peers()).containsExactly(new ListenAddress("agents.test", 5701));
        assertThat(fleet.replicas()).isEqualTo(2);
        assertThat(fleet.tls().keyFile()).hasFileName("agent.key");
    }

    @Test
    void theEventBusInheritsTheAdvertisedHost() throws Exception {
        FleetConfig fleet = parse(
                        "fleet: {listen: '[::]:7000', advertise: a.test, peers: b.test, insecure-plaintext: true}")
                .fleet();

        assertThat(fleet.membership()).hasToString("[::]:7000 (advertised as a.test:7000)");
        assertThat(fleet.eventBus()).hasToString("[::]:7100 (advertised as a.test:7100)");
    }

    @Test
    void theNameDefaultsToAnExplicitAgentIdAndChangesNeedARestart() throws Exception {
        AgentConfig unnamed = parse("agent: {id: a}\nfleet: {listen: localhost, peers: '[::1]'}");
        AgentConfig named = parse("agent: {id: a}\nfleet: {name: b, listen: localhost, peers: '[::1]'}");

        assertThat(unnamed.fleet().name()).isEqualTo("a");
        assertThat(named.withClusters(List.of()).fleet().name()).isEqualTo("b");
        assertThat(unnamed.needingRestart(named)).containsExactly("fleet");
    }

    @Test
    void aReloadCanChangeTheSize() throws Exception {
        AgentConfig three = parse("fleet: {listen: localhost, peers: localhost, size: 3}");
        AgentConfig five = parse("fleet: {listen: localhost, peers: localhost, size: 5}");

        assertThat(five.fleet().size()).isEqualTo(5);
        assertThat(three.needingRestart(five)).isEmpty();
    }

    @Test
    void anEmptySectionIsNoFleet() throws Exception {
        assertThat(parse("fleet:\n#  listen: localhost").fleet()).isNull();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            listen: 0.0.0.0, peers: localhost                                      | fleet.tls
            listen: 127.example.test, peers: localhost                             | fleet.tls
            listen: localhost, peers: 192.0.2.1                                    | fleet.tls
            listen: localhost, peers: localhost, advertise: a.test                 | fleet.tls
            listen: localhost, peers: localhost, event-bus: {listen: 0.0.0.0}      | fleet.tls
            listen: localhost, peers: localhost, insecure-plaintext: true, TLS     | fleet.tls
            listen: a, peers: b, tls: {cert-file: agent.pem, key-file: agent.key}  | fleet.tls.ca-file
            peers: localhost                                                       | fleet.listen
            listen: 5701, peers: localhost                                         | fleet.listen
            listen: "localhost:0", peers: localhost                                | fleet.listen
            listen: "localhost:65500", peers: localhost                            | fleet.event-bus.listen
            listen: localhost, peers: localhost, event-bus: {listen: "localhost:5701"} | fleet.event-bus.listen
            listen: localhost                                                      | fleet.peers
            listen: localhost, peers: []                                           | fleet.peers
            listen: localhost, peers: [0.0.0.0]                                    | fleet.peers[0]
            listen: localhost, peers: localhost, replicas: 0                       | fleet.replicas
            listen: localhost, peers: localhost, name: a/b                         | fleet.name
            """)
    void reportsOneProblemWithItsKey(String keys, String key) {
        assertThatThrownBy(() -> parse("fleet: {" + keys.replace("TLS", TLS) + "}"))
                .isInstanceOfSatisfying(
                        InvalidConfigException.class,
                        invalid -> assertThat(invalid.problems())
                                .extracting(ConfigProblem::key)
                                .containsExactly(key));
    }

    @Test
    void aConfigurationBuiltInCodeAlsoNeedsTlsOffLoopback() {
        FleetConfig.Endpoint any = new FleetConfig.Endpoint(new ListenAddress("0.0.0.0", 5701));

        assertThatThrownBy(() -> new FleetConfig("a", any, any, List.of(), 2, null, false))
                .hasMessageContaining("fleet.tls");
    }

    private static AgentConfig parse(String text) throws InvalidConfigException {
        return ConfigLoader.parse(
                "clusters: [{name: a, profile: etcd, members: [{metrics: 'http://a:1'}]}]\n" + text,
                Path.of("src/test/resources/tls/quorumwatch.yaml"),
                new TestVocabulary());
    }
}
