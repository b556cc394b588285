package io.quorumwatch.config;

import io.quorumwatch.config.access.Secret;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Reads settings that may contain a secret. Error messages never quote their values. */
final class SecretSetting {

    private SecretSetting() {}

    /** Reads {@code key} or {@code key-file}; returns null if both are absent or after reporting a problem. */
    static @Nullable Secret find(Section section, String key, FilePaths files) {
        Setting inline = section.find(key);
        Setting file = section.find(key + "-file");
        if (inline != null && file != null) {
            file.refuse("both " + key + " and " + key + "-file are set", "only one of them", null);
        }
        return inline != null ? inline(inline) : inFile(file, files);
    }

    static @Nullable Secret require(Section section, String key, FilePaths files) {
        if (section.find(key) == null && section.find(key + "-file") == null) {
            section.missing(key + "-file", "the path of a file with the " + key.replace('-', ' '));
        }
        return find(section, key, files);
    }

    static @Nullable Secret inline(Setting setting) {
        String text = text(setting);
        return text == null ? null : new Secret.Inline(text);
    }

    static @Nullable Secret inFile(@Nullable Setting setting, FilePaths files) {
        Path file = files.secret(setting);
        return file == null ? null : new Secret.InFile(file);
    }

    /** Returns the secret's file, or null if it has none. */
    static @Nullable Path file(@Nullable Secret secret) {
        return secret instanceof Secret.InFile inFile ? inFile.file() : null;
    }

    /** Ignores surrounding whitespace, as for a secret file. Returns null after reporting a problem. */
    static @Nullable String text(Setting setting) {
        String raw = setting.characters();
        if (raw.codePoints().allMatch(OneLine::isPrintable)) {
            String text = setting.text();
            return text == null ? null : SecretText.strip(text);
        }
        String text = SecretText.strip(raw);
        if (text.isEmpty() || text.length() > Setting.LONGEST_TEXT || !SecretText.isOneLine(text)) {
            refuse(setting, "a single line of text");
            return null;
        }
        return text;
    }

    /** Returns the keys of a mapping, or null after reporting a problem. */
    static @Nullable Section mapping(Setting setting, String example) {
        if (setting.isScalar()) {
            refuse(setting, "a mapping, such as " + example);
            return null;
        }
        return setting.section(example);
    }

    static void refuse(Setting setting, String expected) {
        setting.refuse("invalid value " + Disclosure.HIDDEN, expected, null);
    }
}
