package io.quorumwatch.cli.check;

import io.quorumwatch.cli.console.Console;
import io.quorumwatch.cli.console.ExitCode;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ConfigVocabulary;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code check} where there is somebody who can look at the targets: with {@code --live}. */
@Command(
        description = {
            "Validate a configuration file and print the effective settings.",
            "With --live, also scrape every member once, and list unwatched voters, missing signals and the conditions that need them."
        },
        exitCodeList = {
            "0:The configuration is valid and, with --live, every scrape succeeded",
            "1:A discovery file is invalid; with --live: a scrape or discovery failed, no member leads, or the metrics belong to another profile",
            "2:Invalid command line or configuration"
        })
public final class LiveCheckCommand extends CheckCommand {

    private final Supplier<LiveLook> looks;

    @Option(names = "--live", description = "Scrape every configured and discovered member once")
    private boolean live;

    public LiveCheckCommand(Console console, Supplier<ConfigVocabulary> vocabulary, Supplier<LiveLook> looks) {
        super(console, vocabulary);
        this.looks = looks;
    }

    @Override
    int check(AgentConfig config, List<DiscoveryFiles> files, ConfigReport report) {
        if (!live) {
            return super.check(config, files, report);
        }
        AtomicInteger failed = new AtomicInteger();
        looks.get().lookAtAll(config, new LiveLook.Told() {
            @Override
            public void discovered(String watched, int members, List<String> problems) {
                List<String> all = new ArrayList<>(problems);
                for (ClusterConfig cluster : config.clusters()) {
                    if (members == 0
                            && all.isEmpty()
                            && cluster.name().equals(watched)
                            && cluster.members().isEmpty()) {
                        all.add("no members found in " + String.join(", ", ConfigWords.discovery(cluster.discover())));
                    }
                }
                report.discovered(watched, members, all);
                if (!all.isEmpty()) {
                    failed.incrementAndGet();
                }
            }

            @Override
            public void warned(ConfigWarning warning) {
                report.warned(warning);
                if (warning.reason().equals(MemberCoverage.NO_LEADER)) {
                    failed.incrementAndGet();
                }
            }

            @Override
            public void looked(LiveLook.TargetLook look) {
                report.looked(look);
                if (look.failure() != null) {
                    failed.incrementAndGet();
                }
            }
        });
        return failed.get() == 0 ? ExitCode.OK : ExitCode.FAILED;
    }
}
