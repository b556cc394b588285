package io.quorumwatch.config;

import io.quorumwatch.config.text.FileText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;

/** One YAML file from the disk to its top-level keys; shared by the two kinds of files that operators write. */
final class ConfigFile {

    private ConfigFile() {}

    /** The file's text. Blocks. */
    static String read(Path file, Problems problems) throws InvalidConfigException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(YamlText.LARGEST + 1);
            if (bytes.length <= YamlText.LARGEST) {
                return decode(bytes, problems);
            }
            problems.add(0, "", "file too large", "a configuration file of at most 4 MiB", null);
        } catch (IOException unreadable) {
            problems.add(0, "", reason(file), "a readable file", null);
        }
        throw problems.toException();
    }

    private static String decode(byte[] bytes, Problems problems) throws InvalidConfigException {
        try {
            return FileText.decode(bytes);
        } catch (IOException invalid) {
            String valid = new String(bytes, StandardCharsets.UTF_8).split("\uFFFD", 2)[0];
            problems.add(valid.split("\\R", -1).length, "", "invalid encoding", "UTF-8 text", null);
            throw problems.toException();
        }
    }

    /** The top-level keys of the text; none when every line is a comment. */
    static Section parse(String text, Problems problems, Environment environment) throws InvalidConfigException {
        @Nullable Node root = YamlText.compose(text, problems);
        problems.throwIfAny();
        if (root != null && !(root instanceof MappingNode)) {
            Setting whole = new Setting(root, root.getStartMark().getLine() + 1, "", problems, environment);
            if (!whole.isNothing()) {
                whole.refuse("a mapping");
                throw problems.toException();
            }
        }
        return new Section(root, 1, "", problems, environment);
    }

    private static String reason(Path file) {
        if (file.toString().isEmpty()) {
            // What a script makes of a variable that nobody has set; for Java it is the working directory.
            return "empty file name";
        }
        if (!Files.exists(file)) {
            return "file not found";
        }
        return Files.isDirectory(file) ? "is a directory" : "cannot read file";
    }
}
