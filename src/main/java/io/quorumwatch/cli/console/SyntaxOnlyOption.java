package io.quorumwatch.cli.console;

import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.ConfigProblem;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.ListenAddress;
import io.quorumwatch.config.profile.ConfigVocabulary;
import java.nio.file.Path;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** Lets a command read a configuration where its secrets are absent, as in CI. */
public final class SyntaxOnlyOption {

    @Option(
            names = "--syntax-only",
            description = "Do not read the files with secrets, keys or certificates that the configuration names")
    private boolean set;

    public boolean isSet() {
        return set;
    }

    public AgentConfig load(Path file, ConfigVocabulary vocabulary) throws InvalidConfigException {
        return load(file, vocabulary, warning -> {});
    }

    public AgentConfig load(Path file, ConfigVocabulary vocabulary, Consumer<ConfigProblem> warnings)
            throws InvalidConfigException {
        return set
                ? ConfigLoader.loadSyntaxOnly(file, vocabulary, warnings)
                : ConfigLoader.load(file, vocabulary, path -> {}, warnings, ListenAddress.DEFAULT);
    }
}
