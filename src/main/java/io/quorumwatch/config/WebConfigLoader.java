package io.quorumwatch.config;

import io.quorumwatch.config.server.WebConfig;
import io.quorumwatch.config.server.WebConfig.ClientAuth;
import io.quorumwatch.config.server.WebConfig.ServerTls;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Loads web configuration files. The toolkit knows more keys than the agent honours; the others are refused and not ignored, since
 * somebody who wrote them relies on them. Relative paths start from the file's directory, as in the toolkit.
 *
 * @hidden
 */
public final class WebConfigLoader {

    private static final Map<String, ClientAuth> CLIENT_AUTH = Map.of(
            "NoClientCert", ClientAuth.NONE,
            "VerifyClientCertIfGiven", ClientAuth.VERIFY_IF_GIVEN,
            "RequireAndVerifyClientCert", ClientAuth.REQUIRE);
    private static final List<String> VERSIONS = List.of("TLS13", "TLS12");
    private static final List<String> PROTOCOLS = List.of("TLSv1.3", "TLSv1.2");
    private static final Pattern BCRYPT = Pattern.compile("\\$2[aby]\\$(0[4-9]|1\\d|2\\d|3[01])\\$[./A-Za-z0-9]{53}");

    private WebConfigLoader() {}

    /** Reads and checks the file, and reads the certificates and the key that it names. Blocks. */
    public static WebConfig load(Path file) throws InvalidConfigException {
        return load(file, path -> {});
    }

    /** Also passes the file, and each file that it requires, to {@code beforeRead}, whether or not it exists. */
    public static WebConfig load(Path file, Consumer<Path> beforeRead) throws InvalidConfigException {
        beforeRead.accept(file);
        return parse(ConfigFile.read(file, new Problems(file.toString())), file, beforeRead);
    }

    /** As {@link #load}, of a text that is at hand. */
    public static WebConfig parse(String text, Path file) throws InvalidConfigException {
        return parse(text, file, path -> {});
    }

    private static WebConfig parse(String text, Path file, Consumer<Path> beforeRead) throws InvalidConfigException {
        Problems problems = new Problems(file.toString());
        Section root = ConfigFile.parse(text, problems, Environment.NONE);
        FilePaths files = new FilePaths(file, beforeRead);
        Setting tls = root.find("tls_server_config");
        ServerTls server = tls == null || tls.isNothing() ? null : tls(tls.section(), files);
        Map<String, String> users = users(root.section("basic_auth_users"));
        changesNothing(root.section("http_server_config"), "http2");
        root.close();
        problems.throwIfAny();
        return new WebConfig(server, users);
    }

    private static @Nullable ServerTls tls(Section section, FilePaths files) {
        Pem pem = new Pem(files);
        Path certificate = pem.certificates(section.require("cert_file", "the path of a PEM certificate"));
        Path key = pem.keyOf(certificate, section.require("key_file", "the path of a PEM private key"));
        Setting policy = section.find("client_auth_type");
        Setting authority = section.find("client_ca_file");
        Setting oldest = section.find("min_version");
        Setting newest = section.find("max_version");
        changesNothing(section, "prefer_server_cipher_suites");
        String policyWord = policy == null ? "NoClientCert" : policy.oneOf(CLIENT_AUTH.keySet());
        List<String> protocols = protocols(oldest, newest);
        Path trusted = pem.certificates(authority);
        ClientAuth clientAuth = policyWord == null ? null : CLIENT_AUTH.get(policyWord);
        if (authority == null && policy != null && clientAuth != null && clientAuth != ClientAuth.NONE) {
            policy.refuse(
                    OneLine.quoted(String.valueOf(policyWord)) + " without client_ca_file", "both or neither", null);
        }
        if (authority != null && clientAuth == ClientAuth.NONE) {
            authority.refuse("client_ca_file without client_auth_type", "both or neither", null);
        }
        if (certificate == null || key == null || clientAuth == null || protocols.isEmpty()) {
            return null;
        }
        return new ServerTls(certificate, key, clientAuth, trusted, protocols);
    }

    /** What is offered between the two, the newest first; none when they say nothing that can be. */
    private static List<String> protocols(@Nullable Setting oldest, @Nullable Setting newest) {
        String from = oldest == null ? "TLS12" : oldest.oneOf(VERSIONS);
        String to = newest == null ? "TLS13" : newest.oneOf(VERSIONS);
        if (from == null || to == null) {
            return List.of();
        }
        int first = VERSIONS.indexOf(to);
        int last = VERSIONS.indexOf(from);
        if (newest != null && first > last) {
            newest.refuse("max_version " + to + " below min_version " + from, "at least min_version", null);
        }
        return first > last ? List.of() : PROTOCOLS.subList(first, last + 1);
    }

    /**
     * Takes a switch that makes no difference here: the server speaks HTTP/1.1, which every client does, and the toolkit itself ignores who
     * prefers which cipher.
     */
    private static void changesNothing(Section section, String key) {
        var unused = section.flag(key, false);
        section.close();
    }

    private static Map<String, String> users(Section section) {
        Map<String, String> users = new TreeMap<>();
        for (String name : section.keys()) {
            Setting setting = section.find(name);
            if (setting == null) {
                continue;
            }
            String hash = setting.characters();
            if (!BCRYPT.matcher(hash).matches()) {
                // Whatever stands here may be the password itself, so it is not shown.
                setting.refuse("not a bcrypt hash", "the output of: htpasswd -nB USER", null);
            } else if (name.isEmpty() || name.indexOf(':') >= 0) {
                setting.refuse("invalid user name", "a user name without a colon", null);
            } else {
                users.put(name, hash);
            }
        }
        return users;
    }
}
