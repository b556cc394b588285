package io.quorumwatch.config;

import io.quorumwatch.config.discovery.KubernetesConfig;
import io.quorumwatch.config.server.GuardConfig;
import io.quorumwatch.config.server.WebConfig.ClientAuth;
import io.quorumwatch.config.server.WebConfig.ServerTls;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads {@code discover.kubernetes} and {@code guard}.  Each method returns null if its section is absent. */
final class KubernetesReader {

    private static final String SELECTOR = "a label selector such as app=kv, or a mapping of labels";
    private static final String PORT = "the number or name of a container port";
    private static final String PORT_NAME = "(?=.*[a-z])[a-z0-9-]{1,15}";
    private static final int GUARD_PORT = 9746;

    private KubernetesReader() {}

    static @Nullable KubernetesConfig pods(@Nullable Setting setting, FilePaths files) {
        if (setting == null) {
            return null;
        }
        Section keys = setting.section("{namespace: storage, selector: app=kv, port: 2379}");
        String namespace = matching(keys.require("namespace", "a namespace"), "[a-z0-9-]{1,63}", "a namespace");
        String selector = selector(keys.require("selector", SELECTOR));
        String port = port(keys.require("port", PORT));
        String host = matching(
                keys.find("host"),
                "\\{ip}|\\{svc}[\\w.-]*|[\\w.-]*\\{pod}[\\w.-]*",
                "\"{ip}\", \"{svc}.DOMAIN\", or a host name with {pod}, such as \"{pod}.internal\"");
        Setting scheme = keys.find("scheme");
        String path = matching(keys.find("path"), "/[^?#]*", "a path without a query, such as /metrics");
        Setting kubeconfig = keys.find("kubeconfig");
        Setting context = keys.find("context");
        if (context != null && kubeconfig == null) {
            keys.missing("kubeconfig", "the file that defines the context");
        }
        keys.close();
        return new KubernetesConfig(
                Objects.requireNonNullElse(namespace, ""),
                Objects.requireNonNullElse(selector, ""),
                Objects.requireNonNullElse(port, ""),
                host,
                scheme == null ? null : scheme.oneOf(List.of("http", "https")),
                path,
                files.credentials(kubeconfig),
                context == null ? null : context.text("the name of a context"));
    }

    private static @Nullable String selector(@Nullable Setting setting) {
        if (setting == null || !setting.isMapping()) {
            return matching(setting, "[\\w!][\\w./=!,() -]*", SELECTOR);
        }
        Section section = setting.section();
        Map<String, String> labels = new TreeMap<>();
        section.keys().forEach(key -> labels.put(key, "" + matching(section.find(key), "[\\w.-]+", "a label value")));
        if (labels.isEmpty()) {
            setting.refuse("no labels", SELECTOR, null);
        }
        return labels.entrySet().stream().map(Object::toString).collect(Collectors.joining(","));
    }

    private static @Nullable String port(@Nullable Setting setting) {
        if (setting == null || !setting.characters().matches("\\d+")) {
            return matching(setting, PORT_NAME, PORT);
        }
        return Objects.toString(setting.wholeNumber(1, 65_535), null);
    }

    private static @Nullable String matching(@Nullable Setting setting, String pattern, String allowed) {
        String text = setting == null ? null : setting.text(allowed);
        if (setting != null && text != null && !text.matches(pattern)) {
            setting.refuse(allowed);
        }
        return text;
    }

    static @Nullable GuardConfig guard(
            @Nullable Setting setting, FilePaths files, List<ClusterConfig> clusters, boolean hasJournal) {
        if (setting == null || setting.isNothing()) {
            return null;
        }
        Section keys = setting.section("{cert-file: FILE, key-file: FILE, token-file: FILE}");
        boolean othersValid = keys.problemCount() == 0;
        ListenAddress listen = FleetAddresses.read(keys.find("listen"), GUARD_PORT);
        Pem pem = new Pem(files);
        Path certificate = pem.certificates(keys.require("cert-file", "the path of the webhook's certificate"));
        Path key = pem.keyOf(certificate, keys.require("key-file", "the path of the webhook's private key"));
        Path clientCa = pem.certificates(keys.find("client-ca-file"));
        Path token = files.secret(keys.require("token-file", "a file with the secret part of the webhook's path"));
        Setting mode = keys.find("mode");
        boolean warnOnly = mode != null && "warn".equals(mode.oneOf(List.of("enforce", "warn")));
        Setting length = keys.find("reserve-for");
        Duration reserveFor = length == null ? null : length.duration(Duration.ofMinutes(1), Duration.ofHours(24));
        List<Setting> chosen = keys.items("clusters");
        keys.close();

        Map<String, KubernetesConfig> guarded = new HashMap<>();
        for (ClusterConfig cluster : clusters) {
            if (cluster.discover() != null && cluster.discover().kubernetes() != null) {
                guarded.put(cluster.name(), cluster.discover().kubernetes());
            }
        }
        if (!hasJournal) {
            setting.refuse("guard is set without a journal", "agent.journal-directory, to store reservations", null);
        } else if (othersValid && guarded.isEmpty()) {
            setting.refuse("nothing to guard", "a cluster with discover.kubernetes", null);
        } else if (othersValid && !chosen.isEmpty()) {
            List<String> names = guarded.keySet().stream().sorted().toList();
            guarded.keySet()
                    .retainAll(chosen.stream().map(each -> each.oneOf(names)).toList());
        } else if (guarded.values().stream().anyMatch(pods -> pods.kubeconfig() == null)) {
            // A review does not say which Kubernetes cluster sent it, so it would also match a remote pod of that name.
            guarded.values().removeIf(pods -> pods.kubeconfig() != null);
        }
        if (certificate == null || key == null || token == null) {
            return null;
        }
        ClientAuth clientAuth = clientCa == null ? ClientAuth.NONE : ClientAuth.REQUIRE;
        return new GuardConfig(
                Objects.requireNonNullElse(listen, new ListenAddress("127.0.0.1", GUARD_PORT)),
                new ServerTls(certificate, key, clientAuth, clientCa, List.of("TLSv1.3", "TLSv1.2")),
                token,
                warnOnly,
                Objects.requireNonNullElse(reserveFor, Duration.ofMinutes(10)),
                guarded);
    }
}
