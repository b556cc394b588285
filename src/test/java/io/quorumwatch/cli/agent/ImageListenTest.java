package io.quorumwatch.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.config.AgentConfig.HttpSettings;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.ListenAddress;
import io.quorumwatch.profile.ProfileVocabulary;
import io.quorumwatch.profile.Profiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Where the agent listens with the arguments of {@code conf/Containerfile}. */
class ImageListenTest {

    private final Path file;

    ImageListenTest(@TempDir Path directory) {
        file = directory.resolve("quorumwatch.yaml");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                                                   | 0.0.0.0:9745
            {external-url: "http://agent:9745"}                  | 0.0.0.0:9745
            {listen: "127.0.0.1:9745"}                           | 127.0.0.1:9745
            {listen: none}                                       | none
            {health-listen: "0.0.0.0:9747"}                      | 127.0.0.1:9745
            {health_listen: "0.0.0.0:9747"}                      | 127.0.0.1:9745
            {listen: "0.0.0.0:9750", health-listen: "0.0.0.0:9747"} | 0.0.0.0:9750
            """)
    void theImageOpensThePortOnlyIfTheFileSetsNoAddress(String http, String expected) throws Exception {
        assertThat(address(http, imageOptions())).isEqualTo(expected);
    }

    @Test
    void theListenOptionWinsOverTheFileAndTheImage() throws Exception {
        List<String> options = new ArrayList<>(imageOptions());
        options.add("--listen=192.0.2.1:9750");

        assertThat(address("{}", options)).isEqualTo("192.0.2.1:9750");
        assertThat(address("{listen: \"127.0.0.1:9745\"}", options)).isEqualTo("192.0.2.1:9750");
    }

    @Test
    void replacedArgumentsMeanLoopback() throws Exception {
        assertThat(address("{}", List.of())).isEqualTo("127.0.0.1:9745");
        assertThat(instruction("ENTRYPOINT")).containsExactly("quorumwatch");
    }

    @Test
    void anInvalidDefaultNamesItsOption() {
        assertThatThrownBy(() -> address("{}", List.of("--default-listen=9745")))
                .hasMessageContaining("--default-listen: found '9745'");
    }

    private String address(String http, List<String> options) throws Exception {
        ListenOption listen = new ListenOption();
        DefaultListenOption defaultListen = new DefaultListenOption();
        var unused =
                new CommandLine(listen).addMixin("default", defaultListen).parseArgs(options.toArray(String[]::new));
        Files.writeString(file, "http: " + http + "\nclusters: [{name: kv, profile: etcd, members: [\"kv:2379\"]}]");
        HttpSettings settings = listen.applyTo(ConfigLoader.load(
                        file,
                        new ProfileVocabulary(Profiles.load(), Condition.keysOfClusters(), Limit.ranges()),
                        path -> {},
                        warning -> {},
                        defaultListen.address()))
                .http();
        return settings.enabled() ? new ListenAddress(settings.host(), settings.port()).toString() : "none";
    }

    /** The arguments after {@code run --config FILE}. */
    private static List<String> imageOptions() throws IOException {
        return instruction("CMD").stream().skip(3).toList();
    }

    private static List<String> instruction(String name) throws IOException {
        String line = Files.readAllLines(Path.of("conf/Containerfile")).stream()
                .filter(each -> each.startsWith(name + " "))
                .findFirst()
                .orElseThrow();
        return List.of(new JsonMapper().readValue(line.substring(name.length()), String[].class));
    }
}
