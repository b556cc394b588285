package io.quorumwatch.config;

import io.quorumwatch.config.MemberConfig.Access;
import java.net.URI;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The URL and HTTP client settings of a receiver or journal gateway. The readers return null after reporting a problem. */
record EndpointSetting(URI url, @Nullable Path urlFile, Access access) {

    /** Reads an endpoint that is written as a plain URL. */
    static @Nullable EndpointSetting ofUrl(Setting setting, String defaultPath) {
        UrlWithLogin parsed = UrlWithLogin.read(setting, defaultPath);
        if (parsed == null) {
            return null;
        }
        Access access = AccessReader.of(parsed.login());
        return new EndpointSetting(
                parsed.url(),
                null,
                HttpAddress.isSchemeAssumed(setting, parsed.url()) ? access.withSchemeAssumed() : access);
    }

    /** Reads a mapping with {@code url} or {@code url-file} and the client settings. */
    static @Nullable EndpointSetting require(Section keys, FilePaths files, String defaultPath, String expected) {
        Setting inline = keys.find("url");
        Setting file = keys.find("url-file");
        EndpointSetting endpoint = null;
        if (inline != null && file != null) {
            file.refuse("both url and url-file are set", "only one of them", null);
        } else if (inline != null) {
            endpoint = ofUrl(inline, defaultPath);
        } else if (file != null) {
            URI url = new UrlSetting(file, true).read(files, defaultPath);
            endpoint = url == null ? null : new EndpointSetting(url, files.any(file), Access.PLAIN);
        } else {
            keys.missing("url", expected + ", or url-file");
        }
        Access access = access(keys, files, endpoint);
        return endpoint == null ? null : new EndpointSetting(endpoint.url, endpoint.urlFile, access);
    }

    /** Like {@link #require}, for a service with a well-known URL. */
    static @Nullable EndpointSetting withDefault(Section keys, FilePaths files, URI url) {
        if (hasUrl(keys)) {
            return require(keys, files, url.getPath(), "a URL");
        }
        return new EndpointSetting(url, null, access(keys, files, null));
    }

    static boolean hasUrl(Section keys) {
        return keys.find("url") != null || keys.find("url-file") != null;
    }

    /** Alertmanager nests the client settings under {@code http_config}; Prometheus does not. */
    private static Access access(Section keys, FilePaths files, @Nullable EndpointSetting endpoint) {
        AccessReader reader = new AccessReader(files);
        URI url = endpoint == null ? null : endpoint.url;
        Access access = endpoint == null ? Access.PLAIN : endpoint.access;
        Setting nested = AccessReader.findUnlisted(keys, "http-config");
        if (nested != null) {
            Section section = nested.section();
            access = reader.read(section, access, url);
            section.close();
        }
        return reader.read(keys, access, url);
    }
}
