package io.quorumwatch.catalogue.runbook;

import static io.quorumwatch.catalogue.runbook.ShellText.quote;

import io.quorumwatch.config.EventBusAddress;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.Urls;
import io.quorumwatch.config.access.UrlHost;
import java.net.URI;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Instructions about one member, as lower-case clauses. Text in backticks can be pasted into a POSIX shell. */
final class MemberCommands {

    /** How a process, systemd or the kernel reports an exit. Lower case, because {@code journalctl} then ignores case. */
    static final String EXIT_PATTERN =
            "panic|fatal|critical|error|shutting down|killed|code=exited|exit-code|oom-kill|out of memory|memory allocation|scheduled restart";

    /** Prints the names and dates of every certificate in its input. {@code openssl x509} would print only the first. */
    private static final String PRINT_CHAIN =
            "openssl crl2pkcs7 -nocrl -certfile /dev/stdin | openssl pkcs7 -print_certs -text -noout"
                    + " | grep -E 'Subject:|Issuer:|Not|DNS:|Address:'";

    private final String name;
    private final String host;
    private final Supplier<String> url;
    private final @Nullable String authority;
    private final @Nullable String port;
    private final @Nullable String unit;
    private final @Nullable String logFile;
    private final boolean scraped;
    private final boolean onEventBus;

    /** The arguments of {@code kubectl} that name the member's pod; null if it is not one. */
    private final @Nullable String pod;

    MemberCommands(MemberConfig member) {
        this(member, member::displayUrl);
    }

    MemberCommands(MemberConfig member, Supplier<@Nullable String> shownUrl) {
        URI address = member.metrics();
        String hostName = address == null ? null : UrlHost.host(address);
        name = member.name();
        host = Objects.requireNonNullElse(hostName, "the host of " + name);
        // Redaction is costly, and few steps show the URL.
        url = () -> Objects.requireNonNullElse(shownUrl.get(), "URL");
        port = address == null || UrlHost.port(address) < 0 ? null : String.valueOf(UrlHost.port(address));
        authority = hostName == null ? null : hostName + ":" + Objects.requireNonNullElse(port, "443");
        unit = logSetting(member, "unit");
        logFile = logSetting(member, "path");
        onEventBus = EventBusAddress.of(member) != null;
        scraped = address != null && !onEventBus;
        pod = member.pod() == null ? null : "-n " + quote(member.pod().namespace()) + " " + quote(name);
    }

    /** Instructions for any member, which is called {@code noun}. Commands have arguments in capitals. */
    MemberCommands(String noun) {
        name = "the " + noun;
        host = "its host";
        url = () -> "URL";
        port = "PORT";
        authority = "HOST:PORT";
        unit = null;
        logFile = null;
        scraped = true;
        onEventBus = false;
        pod = null;
    }

    private static @Nullable String logSetting(MemberConfig member, String key) {
        String value = member.logs() == null ? null : member.logs().settings().get(key);
        return value == null ? null : quote(value);
    }

    String host() {
        return host;
    }

    /** Empty for a member that is named after its host. */
    String onHost() {
        return pod != null || onEventBus || name.equals(host) || name.startsWith(host + ":") ? "" : " on " + host;
    }

    /** The scrape URL without its secrets. */
    String url() {
        return url.get();
    }

    /** A redacted URL would request something else, so a command has a placeholder in its place. */
    String urlArgument() {
        String shown = url();
        return shown.contains(Urls.REDACTED) ? "URL" : shown;
    }

    String restart() {
        if (pod != null) {
            return "restart " + name + " with `kubectl delete pod " + pod + "`";
        }
        return "restart " + name + onHost() + (unit == null ? "" : " with `systemctl restart " + unit + "`");
    }

    String start() {
        if (pod != null) {
            return "find out why " + name + " is not running with `kubectl describe pod " + pod
                    + "` and `kubectl logs --previous " + pod
                    + "`. If the pod does not exist, check the events of its StatefulSet";
        }
        String why = "find out why " + name + " is not running" + onHost();
        return unit == null
                ? why + ", then start it"
                : why + " with `systemctl status --no-pager " + unit + "; journalctl -u " + unit
                        + " -n 50 --no-pager`, then start it with `systemctl start " + unit + "`";
    }

    String processState() {
        if (pod != null) {
            return "check the pod of " + name + " and its node with `kubectl describe pod " + pod + "`";
        }
        String selector = unit != null
                ? "-p $(systemctl show -p MainPID --value " + unit + ")"
                : port == null ? "-e" : "-p $(fuser " + port + "/tcp)";
        return "check the process of " + name + onHost() + " with `ps -o pid,stat,wchan,args " + selector
                + "` (state T is stopped, D is waiting for disk)";
    }

    String exitLog() {
        return pod == null
                ? log(EXIT_PATTERN)
                : "run `kubectl describe pod " + pod + "` and `kubectl logs --previous --tail=50 " + pod + "`";
    }

    /** With {@code crashed}, the log of a pod's previous container. */
    String logTail(boolean crashed) {
        String read = "read the end of the log of " + name;
        if (pod != null) {
            return read + " with `kubectl logs " + (crashed ? "--previous " : "") + "--tail=100 " + pod + "`";
        }
        if (unit != null) {
            return read + onHost() + " with `journalctl -u " + unit + " -n 100`";
        }
        return logFile != null ? read + " with `tail -n 100 " + logFile + "`" : read + onHost();
    }

    String log(String pattern) {
        String search = "search the log of " + name;
        if (pod != null) {
            return search + " with `kubectl logs --all-containers " + pod + " | grep -iE " + quote(pattern) + "`";
        }
        if (unit != null) {
            return search + onHost() + " with `journalctl -u " + unit + " --grep=" + quote(pattern) + "`";
        }
        return logFile != null
                ? search + " with `grep -iE " + quote(pattern) + " " + logFile + "`"
                : search + onHost() + " for \"" + pattern + "\"";
    }

    String metric(String metric) {
        return scraped
                ? "run `curl -s " + quote(urlArgument()) + " | grep " + quote(metric) + "`"
                : "check " + metric + " on " + name;
    }

    String inspect(String profile) {
        return "run `quorumwatch inspect " + quote(urlArgument()) + " --profile " + quote(profile) + "`";
    }

    String certificate() {
        String check = "check the certificate of " + name;
        return authority == null
                ? check
                : check + " with `openssl s_client -showcerts -connect " + quote(authority) + " </dev/null | "
                        + PRINT_CHAIN + "`";
    }
}
