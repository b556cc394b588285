package io.quorumwatch.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.catalogue.Availability;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.profile.UserProfile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProfileFilesTest {

    private static final String PROFILE = """
            extends: etcd
            capabilities: [membership-list]
            signals:
              open-fds: [{metrics: [process_open_fds]}]
              max-fds: [{metrics: [process_max_fds]}]
            rules:
              descriptors-low:
                concern: member
                value: {ratio: [open-fds, max-fds]}
                above: 0.8
                for: {warning: 5m, page: 15m}
                summary: "{member} is running out of file descriptors"
                explains: [bond-flapping]
                remedy: "Raise LimitNOFILE on {host}"
            remedies:
              disk-slow: "Move the WAL of {member} to a dedicated disk"
            """;

    @TempDir
    private Path directory;

    private WatchPlan load(String files, String profile) throws InvalidConfigException {
        String config = "profile-files: [" + files + "]\nclusters: [{name: kv, profile: " + profile
                + ", members: [{name: a, metrics: 'http://host-a:1'}]}]";
        Profiles profiles = Profiles.load();
        ClusterConfig cluster = ConfigLoader.parse(
                        config,
                        directory.resolve("agent.yaml"),
                        new ProfileVocabulary(profiles, Condition.keysOfClusters(), Limit.ranges()))
                .clusters()
                .get(0);
        return profiles.profile(cluster).plan(cluster);
    }

    private WatchPlan load(String text) throws Exception {
        Files.writeString(directory.resolve("mine.yaml"), text);
        return load("mine.yaml", "mine");
    }

    @Test
    void extendsABuiltInProfileUnderTheNameOfItsFile() throws Exception {
        WatchPlan plan = load(PROFILE);
        assertThat(plan.enabled()).extracting(ConditionSpec::key).contains("descriptors-low", "fsync-slow");
        assertThat(plan.text().remedy("descriptors-low", "a")).isEqualTo("Raise LimitNOFILE on host-a");
        assertThat(plan.availability("descriptors-low")).isEqualTo(Availability.AFFECTED);
        assertThat(plan.catalogue().explains("descriptors-low")).containsExactly("bond-flapping");
    }

    @Test
    void filesExtendOneAnotherInAnyOrder() throws Exception {
        Files.writeString(directory.resolve("mine.yaml"), PROFILE);
        Files.writeString(
                directory.resolve("child.yml"),
                "name: strict\nextends: mine\nconditions: {descriptors-low: {availability: not_ready}}");
        WatchPlan plan = load("child.yml, mine.yaml", "strict");
        assertThat(plan.availability("descriptors-low")).isEqualTo(Availability.NOT_READY);
        assertThat(Objects.requireNonNull(plan.cluster().userProfile()).files())
                .extracting(UserProfile.File::stem)
                .containsExactly("mine", "child");
    }

    @Test
    void onlyAChangedFileChangesTheCluster() throws Exception {
        WatchPlan before = load(PROFILE);
        assertThat(load(PROFILE).cluster()).isEqualTo(before.cluster());
        assertThat(before.canGoOnBy(load(PROFILE.replace("0.8", "0.9")))).isFalse();
    }

    @Test
    void acceptsWindowsFilesQuotedNumbersAndMergeKeys() throws Exception {
        String text = PROFILE.replace("above: 0.8", "<<: {above: '0.7', concern: raft}")
                .replace("\n", "\r\n");
        Files.writeString(directory.resolve("mine.yaml"), text, StandardCharsets.UTF_16);
        WatchPlan plan = load("mine.yaml", "mine");
        assertThat(plan.threshold("descriptors-low")).isEqualTo(0.7);
        assertThat(plan.catalogue().require("descriptors-low").concern()).isEqualTo(Concern.MEMBER);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            extends: etcd       | extends: etdc             | 1  | did you mean "etcd"
            extends: etcd       | extends: mine             | 1  | inheritance cycle
            capabilities: [membership-list] | name: etcd    | 2  | duplicate profile name
            capabilities: [membership-list] | java-rules: [java.lang.String] | 2 | implements Rules
            capabilities: [membership-list] | deriver: {name: none} | 2 | built-in deriver
            capabilities: [membership-list] | conditions: {leader-absnt: on} | 2 | did you mean "leader-absent"
            capabilities: [membership-list] | limits: {blind-share: 2} | 2 | from 0 to 1
            descriptors-low:    | failed-scrapes:           | 7  | reserved name
            descriptors-low:    | fsync-slow:               | 8  | name of a built-in condition
            concern: member     | below: 1                  | 7  | both above and below
            concern: member     | concern: universe         | 8  | unknown name
            concern: member     | roles: [boss]             | 8  | unknown role
            [open-fds, max-fds] | [open-fd, max-fds]        | 9  | did you mean "open-fds"
            [open-fds, max-fds] | [open-fds]                | 9  | exactly two values
            {ratio: [open-fds, max-fds]} | &v {ratio: [*v, *v]} | 9 | nested too deeply
            {ratio: [open-fds, max-fds]} | {count: nothing} | 9  | unknown log event
            above: 0.8          | above: 80%                | 10 | expected a number
            above: 0.8          | above: .nan               | 10 | expected a number
            page: 15m           | page: 1m                  | 11 | at least as long
            {member} is         | {membr} is                | 12 | did you mean "member"
            [bond-flapping]     | [flapping-bond]           | 13 | unknown condition
            """)
    void reportsErrorsWithFileAndLine(String right, String wrong, int line, String message) {
        assertThatThrownBy(() -> load(PROFILE.replace(right, wrong)))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining("mine.yaml:" + line + ": ")
                .hasMessageContaining(message);
    }

    @Test
    void theExamplesInTheManualLoad() throws Exception {
        List<String> examples = Pattern.compile("(?s)```yaml\n(.*?)```")
                .matcher(Files.readString(Path.of("src/docs/extending/profiles.md")))
                .results()
                .map(match -> match.group(1))
                .toList();
        Set<String> keys = new HashSet<>();
        for (String example : examples) {
            load(example).enabled().forEach(condition -> keys.add(condition.key()));
        }
        assertThat(keys).contains("watchers-slow", "uploads-failing");
    }

    @Test
    void aMissingFileIsReportedWhereItIsListed() {
        assertThatThrownBy(() -> load("absent.yaml", "absent")).hasMessageContaining("agent.yaml:1: profile-files[0]");
    }
}
