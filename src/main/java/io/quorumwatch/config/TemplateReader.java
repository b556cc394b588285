package io.quorumwatch.config;

import io.quorumwatch.config.template.BodyTemplate;
import io.quorumwatch.config.template.InvalidTemplateException;
import io.quorumwatch.config.text.FileText;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads a webhook's {@code template} or {@code template-file}, and its {@code variables}. */
final class TemplateReader {

    private static final int MAX_BYTES = 64 * 1024;

    private TemplateReader() {}

    static boolean isPresent(Section keys) {
        return keys.find("template") != null || keys.find("template-file") != null;
    }

    /** Returns null if there is no template, or after reporting a problem. */
    static @Nullable BodyTemplate read(Section keys, FilePaths files) {
        Setting preset = keys.find("template");
        Setting file = keys.find("template-file");
        int problems = keys.problemCount();
        Map<String, String> variables = variables(keys.find("variables"));
        if (preset != null && file != null) {
            file.refuse("both template and template-file are set", "only one of them", null);
        }
        if (keys.problemCount() > problems) {
            return null;
        }
        if (preset != null) {
            String name = preset.oneOf(BodyTemplate.PRESETS);
            return name == null ? null : compile(preset, name, BodyTemplate.preset(name), variables);
        }
        Path path = files.readable(file);
        String source = file == null || path == null ? null : source(file, path);
        return file == null || source == null ? null : compile(file, String.valueOf(path), source, variables);
    }

    private static Map<String, String> variables(@Nullable Setting setting) {
        Section section = setting == null ? null : SecretSetting.mapping(setting, "{topic: NAME}");
        if (section == null) {
            return Map.of();
        }
        Map<String, String> variables = new HashMap<>();
        for (String name : section.keys()) {
            String value = SecretSetting.text(Objects.requireNonNull(section.find(name)));
            if (value != null) {
                // Like every other key, a name can be written in either way.
                variables.put(name, value);
                variables.putIfAbsent(name.replace('-', '_'), value);
            }
        }
        return variables;
    }

    private static @Nullable String source(Setting setting, Path path) {
        String name = OneLine.of(path.toString());
        try {
            byte[] content = FilePaths.content(path);
            if (content.length <= MAX_BYTES) {
                String text = FileText.decode(content);
                return text.replaceAll("\r\n?", "\n");
            }
            setting.refuse(name + " is too large", "at most 64 KiB", null);
        } catch (CharacterCodingException e) {
            setting.refuse(name + " is not UTF-8", "a file that is saved as UTF-8", null);
        } catch (IOException e) {
            setting.refuse("cannot read " + name, "a readable file of at most 64 KiB", null);
        }
        return null;
    }

    private static @Nullable BodyTemplate compile(
            Setting setting, String name, String source, Map<String, String> variables) {
        try {
            return BodyTemplate.of(name, source, variables);
        } catch (InvalidTemplateException invalid) {
            String place = BodyTemplate.PRESETS.contains(name) ? "" : name + ":" + invalid.line() + ": ";
            setting.refuseKey(
                    OneLine.of(place) + OneLine.of(String.valueOf(invalid.getMessage())), invalid.expected(), null);
            return null;
        }
    }
}
