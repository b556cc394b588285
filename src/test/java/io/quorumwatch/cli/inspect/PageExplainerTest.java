package io.quorumwatch.cli.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.source.exposition.Page;
import java.util.List;
import org.junit.jupiter.api.Test;

class PageExplainerTest {

    private final PageExplainer explainer = new PageExplainer();

    @Test
    void aMissingSignalBlindsOnlyWhatTheProfileJudges() {
        assertThat(blindedByAnEmptyPage("etcd")).contains("history-lost").doesNotContain("traffic-outside-baseline");
        assertThat(blindedByAnEmptyPage("mosaik")).contains("history-rewritten").doesNotContain("history-lost");
    }

    private List<String> blindedByAnEmptyPage(String profile) {
        return explainer.explain(profile, explainer.roles(profile).get(0), Page.EMPTY).missing().stream()
                .flatMap(missing -> missing.blinds().stream())
                .toList();
    }
}
