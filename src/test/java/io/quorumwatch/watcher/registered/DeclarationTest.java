package io.quorumwatch.watcher.registered;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.catalogue.CatalogueEntry;
import io.quorumwatch.custom.WatcherOptions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class DeclarationTest {

    private static WatcherOptions valid(String condition) {
        return new WatcherOptions(condition).setSummary("an upload failed").setStep("Upload it.");
    }

    static List<Arguments> mistakes() {
        return List.of(
                arguments(valid("Upload failed"), "the condition needs a name"),
                arguments(valid(null), "the condition needs a name"),
                arguments(valid("a").setConcern("a/b"), "setConcern needs a name"),
                arguments(valid("a").setConcern("member"), "is built in"),
                arguments(valid("service"), "is built in"),
                arguments(new WatcherOptions("a").setStep("Upload it."), "setSummary"),
                arguments(valid("a").setStep(" "), "setStep"),
                arguments(valid("a").setStep("Upload {file}."), "unknown placeholder {file}"),
                arguments(valid("a").setSummary("{detail.file} is missing"), "unknown placeholder {detail.file}"),
                arguments(valid("a").setSeverity(Severity.INFO), "setSeverity"),
                arguments(valid("a").setPendingPeriod(Duration.ofSeconds(-1)), "setPendingPeriod"),
                arguments(valid("a").setInterval(Duration.ZERO), "setInterval"),
                arguments(valid("a").setTimeout(Duration.ofHours(1)), "setTimeout"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeNamesWhatToCorrect(WatcherOptions options, String error) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Declaration.of(options))
                .withMessageStartingWith("watcher '" + options.getCondition() + "': ")
                .withMessageContaining(error);
    }

    @Test
    void aStepMayBeATextBlockWithShellVariables() {
        CatalogueEntry entry = Declaration.of(valid("a").setStep("Run `upload ${bucket}`\n  for {detail.file}.\n"))
                .entry();

        assertThat(entry.remedy()).isEqualTo("Run `upload ${bucket}` for {detail.file}.");
    }

    @Test
    void verdictsCarryAConcernThatReleasedAgentsKnow() {
        CatalogueEntry entry = Declaration.of(valid("a").setConcern("uploads")).entry();

        assertThat(entry.spec().concern()).isEqualTo(Concern.WATCHER);
        assertThat(entry.spec().component()).isEqualTo("uploads");
    }
}
