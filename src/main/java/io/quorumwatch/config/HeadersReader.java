package io.quorumwatch.config;

import io.quorumwatch.config.access.ClientOptions.Header;
import io.quorumwatch.config.access.Secret;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads request headers, written as {@code NAME: VALUE} or with Prometheus's {@code values}, {@code secrets} and {@code files}. */
final class HeadersReader {

    static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9!#$%&'*+.^_`|~-]+");

    /** These control framing and encoding, which the client must choose itself. */
    private static final Set<String> RESERVED = Set.of(
            "accept-encoding",
            "connection",
            "content-encoding",
            "content-length",
            "expect",
            "range",
            "te",
            "transfer-encoding",
            "upgrade");

    private HeadersReader() {}

    static List<Header> read(Setting setting, FilePaths files) {
        Section section = SecretSetting.mapping(setting, "{X-Scope-OrgID: tenant}");
        if (section == null) {
            return List.of();
        }
        List<Header> headers = new ArrayList<>();
        for (String name : section.keys()) {
            Setting value = Objects.requireNonNull(section.find(name));
            if (!TOKEN.matcher(name).matches()) {
                // Without a space after the colon, YAML makes the value part of the name.
                SecretSetting.refuse(setting, "header names of letters, digits and hyphens, each followed by \": \"");
            } else if (RESERVED.contains(name.toLowerCase(Locale.ROOT))) {
                value.refuse("reserved header", "a header that the agent does not set itself", null);
            } else {
                values(value, files).forEach(secret -> headers.add(new Header(name, secret)));
            }
        }
        return headers;
    }

    private static List<Secret> values(Setting value, FilePaths files) {
        if (!value.isMapping()) {
            return items(value)
                    .flatMap(item -> Stream.ofNullable(SecretSetting.inline(item)))
                    .toList();
        }
        Section keys = value.section();
        Stream<Secret> inline = Stream.of("values", "secrets")
                .flatMap(key -> Stream.ofNullable(keys.find(key)))
                .flatMap(HeadersReader::items)
                .flatMap(item -> Stream.ofNullable(SecretSetting.inline(item)));
        Stream<Secret> inFiles = Stream.ofNullable(keys.find("file"))
                .flatMap(HeadersReader::items)
                .flatMap(item -> Stream.ofNullable(SecretSetting.inFile(item, files)));
        List<Secret> values = Stream.concat(inline, inFiles).toList();
        if (keys.keys().isEmpty()) {
            keys.missing("file", "the path of a file with the header's value");
        }
        keys.close();
        return values;
    }

    /** Unlike {@link Setting#items}, keeps an empty value so that it is reported. */
    private static Stream<Setting> items(Setting setting) {
        return setting.isList() ? setting.items().stream() : Stream.of(setting);
    }
}
