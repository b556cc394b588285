package io.quorumwatch.config;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A URL that is written inline or, because it contains a secret, in the file named by {@code url-file}. */
record UrlSetting(Setting setting, boolean inFile) {

    /** Returns null if neither the inline key nor {@code url-file} is present. */
    static @Nullable UrlSetting find(Section section, String inlineKey) {
        Setting inline = section.find(inlineKey);
        Setting file = section.find("url-file");
        if (inline == null) {
            return file == null ? null : new UrlSetting(file, true);
        }
        if (file != null) {
            file.refuse("both " + inlineKey + " and url-file are set", "only one of them", null);
        }
        return new UrlSetting(inline, false);
    }

    /** Returns null after reporting a problem. The content of a file is never quoted: it may be a bare key. */
    @Nullable
    URI read(FilePaths files, String defaultPath) {
        if (!inFile) {
            return HttpAddress.read(setting, defaultPath);
        }
        Path file = files.secret(setting);
        if (file == null) {
            return null;
        }
        if (!files.readsSecrets()) {
            return HttpAddress.parseValid(Urls.unread(file), defaultPath);
        }
        String name = OneLine.of(file.toString());
        try {
            String text = SecretText.of(FilePaths.content(file));
            URI url = HttpAddress.parseValid(text, defaultPath);
            if (url == null && text.matches("['\"`\\p{Pi}].*|.*['\"`\\p{Pf}]")) {
                setting.refuse("quotes around the URL in " + name, "the URL alone", null);
            } else if (url == null) {
                setting.refuse(
                        "invalid URL in " + name,
                        "one http:// or https:// URL without user:password@ or #fragment",
                        null);
            }
            return url;
        } catch (IOException e) {
            setting.refuse("cannot read " + name, "a readable file", null);
            return null;
        }
    }
}
