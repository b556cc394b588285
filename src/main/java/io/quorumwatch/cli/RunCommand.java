package io.quorumwatch.cli;

import io.quorumwatch.Agent;
import io.quorumwatch.cli.agent.AgentRun;
import io.quorumwatch.cli.agent.ConfigWatcher;
import io.quorumwatch.cli.agent.DefaultListenOption;
import io.quorumwatch.cli.agent.ListenOption;
import io.quorumwatch.cli.agent.LogOptions;
import io.quorumwatch.cli.agent.NativeCrypto;
import io.quorumwatch.cli.agent.ReloadSignal;
import io.quorumwatch.cli.agent.SystemdReadiness;
import io.quorumwatch.cli.check.ConfigWarning;
import io.quorumwatch.cli.check.OpenPortWarning;
import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.console.ConfigFileOption;
import io.quorumwatch.cli.console.ExitCode;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.ConfigProblem;
import io.quorumwatch.config.EventBusAddress;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.WebConfigLoader;
import io.quorumwatch.config.profile.ConfigVocabulary;
import io.quorumwatch.config.server.WebConfig;
import io.quorumwatch.profile.Profiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code run}: the agent. */
@Command(
        description = "Monitor the configured clusters until stopped. SIGHUP reloads the configuration.",
        exitCodeList = {
            ExitCode.FAILED_HELP,
            ExitCode.USAGE_HELP,
            ExitCode.FAULT_HELP,
            ExitCode.INTERRUPTED_HELP,
            ExitCode.TERMINATED_HELP
        })
final class RunCommand implements Callable<Integer> {

    /** The next one waits for so long: name servers are asked, and nothing else in it takes time. */
    private static final Duration RELOAD = Duration.ofSeconds(30);

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final ConfigWatcher watcher = new ConfigWatcher();
    private volatile boolean secured;

    @Mixin
    private ConfigFileOption file = new ConfigFileOption();

    @Option(
            names = "--reload-on-change",
            description = "Reload when the configuration or a file that it refers to changes")
    private boolean reloadOnChange;

    @Mixin
    private LogOptions log = new LogOptions();

    @Mixin
    private ListenOption listen = new ListenOption();

    @Mixin
    private DefaultListenOption defaultListen = new DefaultListenOption();

    @Override
    public Integer call() throws InvalidConfigException, InterruptedException {

        // First of all: a signal that nobody waits for ends the process.
        ReloadSignal signal = ReloadSignal.await();
        Path path = file.path();
        Profiles profiles = Profiles.load();
        ConfigVocabulary vocabulary = Commands.vocabulary(profiles);
        Loaded loaded = load(path, vocabulary);
        AgentConfig config = loaded.config();

        log.start(config.agent().id());
        ConfigWarning.log(config, loaded.mistakes());
        OpenPortWarning.log(config.http(), loaded.web());
        NativeCrypto.installIfUseful(config);
        AgentRun run = new AgentRun();
        run.stopOnSignal(() -> {}, log::stop);
        Agent agent = run.start(config, profiles, List.of());
        signal.ready(() -> reload(agent, path, vocabulary));
        SystemdReadiness.report();
        run.awaitStop(POLL_INTERVAL, () -> {
            if (reloadOnChange && watcher.poll()) {
                signal.request();
            }
        });
        return ExitCode.OK;
    }

    private record Loaded(AgentConfig config, WebConfig web, List<ConfigProblem> mistakes) {}

    private Loaded load(Path path, ConfigVocabulary vocabulary) throws InvalidConfigException {
        watcher.reset();
        List<ConfigProblem> mistakes = new ArrayList<>();
        AgentConfig config = listen.applyTo(EventBusAddress.refuseStandalone(
                ConfigLoader.load(path, vocabulary, watcher::track, mistakes::add, defaultListen.address()), path));
        Path web = config.http().webConfigFile();
        if (secured && web != null && web.toFile().length() == 0) {
            throw CommandFailure.failed(web + " is empty; to turn off authentication, remove http.web-config-file");
        }
        WebConfig security = web == null ? WebConfig.OPEN : WebConfigLoader.load(web, watcher::track);
        secured = !security.equals(WebConfig.OPEN);
        return new Loaded(config, security, mistakes);
    }

    /** A new file is taken over as a whole or not at all; a bad one changes nothing and is heard of. */
    private void reload(Agent agent, Path path, ConfigVocabulary vocabulary) {
        try {
            Loaded next = load(path, vocabulary);
            NativeCrypto.installIfUseful(next.config());
            Void done = AgentRun.await(
                    agent.reload(next.config(), next.web()),
                    RELOAD,
                    failure -> CommandFailure.failed(
                            failure instanceof TimeoutException
                                    ? "reload timed out after " + RELOAD.toSeconds() + " s"
                                    : String.valueOf(failure.getMessage())));
            ConfigWarning.log(next.config(), next.mistakes());
        } catch (InvalidConfigException | RuntimeException refused) {
            agent.refuseReload(String.valueOf(refused.getMessage()), ErrorLocation.of(path, refused));
        }
    }
}
