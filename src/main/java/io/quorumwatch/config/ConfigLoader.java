package io.quorumwatch.config;

import io.quorumwatch.config.profile.ConfigVocabulary;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Loads configuration files. Either the whole file is right and everything that was left out has its default, or nothing is loaded
 * and every problem is named.
 *
 * @hidden
 */
public final class ConfigLoader {

    private ConfigLoader() {}

    /** Reads and checks the file, and looks whether the files that it names can be read. Blocks. */
    public static AgentConfig load(Path file, ConfigVocabulary vocabulary) throws InvalidConfigException {
        return load(file, vocabulary, path -> {});
    }

    /** Also passes the file, and each file that it requires, to {@code beforeRead}, whether or not it exists. */
    public static AgentConfig load(Path file, ConfigVocabulary vocabulary, Consumer<Path> beforeRead)
            throws InvalidConfigException {
        return load(file, vocabulary, beforeRead, warning -> {}, ListenAddress.DEFAULT);
    }

    /**
     * Internal: also passes on the mistakes that do not prevent loading.
     *
     * @param defaultListen applies if the file has neither {@code http.listen} nor {@code http.health-listen}
     */
    public static AgentConfig load(
            Path file,
            ConfigVocabulary vocabulary,
            Consumer<Path> beforeRead,
            Consumer<ConfigProblem> warnings,
            ListenAddress defaultListen)
            throws InvalidConfigException {
        beforeRead.accept(file);
        String text = ConfigFile.read(file, new Problems(file.toString()));
        return read(
                text,
                file,
                vocabulary,
                new Environment(System.getenv()),
                new FilePaths(file, beforeRead),
                false,
                warnings,
                defaultListen);
    }

    /**
     * As {@link #load}, of a text that is at hand.
     *
     * @param file what the text is called in problems; its directory is where relative paths start
     */
    public static AgentConfig parse(String text, Path file, ConfigVocabulary vocabulary) throws InvalidConfigException {
        return parse(text, file, vocabulary, new Environment(System.getenv()), path -> {});
    }

    /** Like {@link #load}, without expanding variables or {@code ~}: a file from someone else must not read the environment. */
    public static AgentConfig loadLiteral(Path file, ConfigVocabulary vocabulary) throws InvalidConfigException {
        return parse(
                ConfigFile.read(file, new Problems(file.toString())), file, vocabulary, Environment.NONE, path -> {});
    }

    /** Like {@link #load}, without the files that hold secrets, keys or certificates. An agent cannot run with the result. */
    public static AgentConfig loadSyntaxOnly(Path file, ConfigVocabulary vocabulary, Consumer<ConfigProblem> warnings)
            throws InvalidConfigException {
        String text = ConfigFile.read(file, new Problems(file.toString()));
        return read(
                text,
                file,
                vocabulary,
                new Environment(System.getenv()),
                new FilePaths(file, path -> {}, false),
                false,
                warnings,
                ListenAddress.DEFAULT);
    }

    /** Internal: like {@link #load}, for an embedded agent, whose list of clusters may be empty. */
    public static AgentConfig loadEmbedded(Path file, ConfigVocabulary vocabulary) throws InvalidConfigException {
        return parseEmbedded(ConfigFile.read(file, new Problems(file.toString())), file, vocabulary);
    }

    /** Internal: like {@link #loadEmbedded}, for a text. */
    public static AgentConfig parseEmbedded(String text, Path file, ConfigVocabulary vocabulary)
            throws InvalidConfigException {
        return read(
                text,
                file,
                vocabulary,
                new Environment(System.getenv()),
                new FilePaths(file, path -> {}),
                true,
                warning -> {},
                ListenAddress.DEFAULT);
    }

    static AgentConfig parse(
            String text, Path file, ConfigVocabulary vocabulary, Environment environment, Consumer<Path> beforeRead)
            throws InvalidConfigException {
        return read(
                text,
                file,
                vocabulary,
                environment,
                new FilePaths(file, beforeRead),
                false,
                warning -> {},
                ListenAddress.DEFAULT);
    }

    private static AgentConfig read(
            String text,
            Path file,
            ConfigVocabulary vocabulary,
            Environment environment,
            FilePaths files,
            boolean embedded,
            Consumer<ConfigProblem> warnings,
            ListenAddress defaultListen)
            throws InvalidConfigException {
        Problems problems = new Problems(file.toString());
        Section root = ConfigFile.parse(text, problems, environment);
        AgentConfig config = new AgentReader(ProfileFiles.load(root, files, vocabulary, problems), files, defaultListen)
                .read(root, embedded);
        problems.throwIfAny();
        problems.warnings().forEach(warnings);
        return config;
    }
}
