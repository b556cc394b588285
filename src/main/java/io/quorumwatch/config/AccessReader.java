package io.quorumwatch.config;

import io.quorumwatch.config.MemberConfig.Access;
import io.quorumwatch.config.MemberConfig.Access.Identity;
import io.quorumwatch.config.access.ClientOptions;
import io.quorumwatch.config.access.ClientOptions.Authorization;
import io.quorumwatch.config.access.ClientOptions.Login;
import io.quorumwatch.config.access.Secret;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the HTTP client settings of a cluster, member, gateway or receiver. Credentials, TLS, headers and proxy are each inherited or
 * replaced as a whole.
 */
final class AccessReader {

    static final String EXPECTED_TLS = "settings such as ca-file indented below the key, or https:// URLs without tls";

    private final FilePaths files;

    AccessReader(FilePaths files) {
        this.files = files;
    }

    Access read(Section section, Access inherited, @Nullable URI metrics) {
        Access credentials = credentials(section, inherited);
        Access tls = tls(section, inherited, metrics);
        Setting headers = section.find("headers");
        Setting proxy = section.find("proxy-url");
        ClientOptions client = new ClientOptions(
                credentials.client().basicPassword(),
                credentials.client().authorization(),
                headers == null ? inherited.client().headers() : HeadersReader.read(headers, files),
                proxy == null ? inherited.client().proxy() : UrlWithLogin.readProxy(proxy),
                inherited.client().schemeAssumed(),
                inherited.client().passwordOnDemand());
        if (headers != null
                && hasCredentials(credentials)
                && client.headers().stream().anyMatch(header -> header.name().equalsIgnoreCase("Authorization"))) {
            headers.refuse("both an Authorization header and credentials are set", "only one of them", null);
        }
        return new Access(
                credentials.bearerTokenFile(),
                credentials.basicUser(),
                credentials.basicPasswordFile(),
                tls.caFile(),
                tls.serverName(),
                tls.insecureSkipVerify(),
                tls.identity(),
                client);
    }

    /** Returns settings with basic authentication only. */
    static Access of(@Nullable Login login) {
        if (login == null) {
            return Access.PLAIN;
        }
        Path file = SecretSetting.file(login.password());
        ClientOptions client = new ClientOptions(file == null ? login.password() : null, null, List.of(), null);
        return new Access(null, login.username(), file, null, null, false, null, client);
    }

    /** Finds a Prometheus key without adding it to the list of keys in error messages. */
    static @Nullable Setting findUnlisted(Section section, String key) {
        boolean present = section.keys().contains(key) || section.keys().contains(key.replace('-', '_'));
        return present ? section.find(key) : null;
    }

    static boolean hasCredentials(Access access) {
        return access.basicUser() != null
                || access.bearerTokenFile() != null
                || access.client().authorization() != null;
    }

    private Access credentials(Section section, Access inherited) {
        Setting tokenFile = section.find("bearer-token-file");
        Setting basic = section.find("basic-auth");
        Setting token = findUnlisted(section, "bearer-token");
        Setting authorization = findUnlisted(section, "authorization");
        List<String> present = Stream.of("basic-auth", "bearer-token-file", "bearer-token", "authorization")
                .filter(key -> findUnlisted(section, key) != null)
                .toList();
        if (present.size() > 1) {
            Objects.requireNonNull(section.find(present.get(0)))
                    .refuse("both " + present.get(0) + " and " + present.get(1) + " are set", "only one of them", null);
        }
        if (basic != null) {
            return of(login(basic));
        }
        if (tokenFile != null) {
            return new Access(files.secret(tokenFile), null, null, null, null, false);
        }
        if (token != null) {
            return authorized("Bearer", SecretSetting.inline(token));
        }
        return authorization == null ? inherited : authorization(authorization);
    }

    private @Nullable Login login(Setting basic) {
        Section keys = SecretSetting.mapping(basic, "{username: NAME, password-file: FILE}");
        if (keys == null) {
            return null;
        }
        Setting user = keys.require("username", "a user name");
        Secret password = SecretSetting.require(keys, "password", files);
        keys.close();
        String name = user == null ? null : user.text("a user name");
        if (user != null && name != null && name.indexOf(':') >= 0) {
            SecretSetting.refuse(user, "a user name without a colon");
        }
        return name == null || password == null ? null : new Login(name, password);
    }

    private Access authorization(Setting setting) {
        Section keys = SecretSetting.mapping(setting, "{type: Bearer, credentials-file: FILE}");
        if (keys == null) {
            return Access.PLAIN;
        }
        Setting type = keys.find("type");
        Secret credentials = SecretSetting.require(keys, "credentials", files);
        keys.close();
        if (type != null && !HeadersReader.TOKEN.matcher(type.characters()).matches()) {
            SecretSetting.refuse(type, "an authentication scheme such as Bearer");
        }
        return authorized(type == null ? "Bearer" : type.characters(), credentials);
    }

    private static Access authorized(String type, @Nullable Secret credentials) {
        Authorization authorization = credentials == null ? null : new Authorization(type, credentials);
        return new Access(
                null, null, null, null, null, false, null, new ClientOptions(null, authorization, List.of(), null));
    }

    Access tls(Section section, Access inherited, @Nullable URI metrics) {
        Setting tls = section.find("tls", "tls-config");
        if (tls == null) {
            return inherited;
        }
        if (metrics != null && !HttpAddress.isHttps(metrics)) {
            tls.refuse("tls is set for the HTTP URL " + OneLine.of(Urls.redact(metrics)), "an https:// URL", null);
        }
        if (tls.isNothing()) {
            tls.warn("empty value", EXPECTED_TLS);
        }
        Section keys = tls.section();
        Path authority = new Pem(files).certificates(keys.find("ca-file"));
        Identity identity = identity(keys);
        Setting serverName = keys.find("server-name");
        Setting skip = keys.find("insecure-skip-verify");
        boolean insecure = skip != null && Boolean.TRUE.equals(skip.flag());
        if (skip != null && insecure && keys.find("ca-file") != null) {
            skip.refuse("both insecure-skip-verify and ca-file are set", "only one of them", null);
        }
        keys.close();
        String expected = serverName == null ? null : Names.one(serverName);
        return new Access(null, null, null, authority, expected, insecure, identity, ClientOptions.NONE);
    }

    private @Nullable Identity identity(Section keys) {
        Setting certificate = keys.find("cert-file");
        Setting key = keys.find("key-file");
        if (certificate == null || key == null) {
            refuseHalf(certificate, "cert-file without key-file");
            refuseHalf(key, "key-file without cert-file");
            return null;
        }
        Pem pem = new Pem(files);
        Path certificateFile = pem.certificates(certificate);
        Path keyFile = pem.keyOf(certificateFile, key);
        return certificateFile == null || keyFile == null ? null : new Identity(certificateFile, keyFile);
    }

    private static void refuseHalf(@Nullable Setting half, String found) {
        if (half != null) {
            half.refuse(found, "both or neither", null);
        }
    }
}
