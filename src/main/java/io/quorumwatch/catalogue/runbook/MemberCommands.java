package io.quorumwatch.catalogue.runbook;

import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.UrlHost;
import java.net.URI;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Instructions about one member, as lower-case clauses. Text in backticks can be pasted into a POSIX shell. */
final class MemberCommands {

    /** How a process, systemd or the kernel reports an exit. Lower case, because {@code journalctl} then ignores case. */
    static final String EXIT_PATTERN =
            "panic|fatal|error|shutting down|killed|code=exited|exit-code|oom-kill|out of memory|memory allocation|scheduled restart";

    private static final Pattern SHELL_SAFE = Pattern.compile("[A-Za-z0-9_@%+=:,./-]+");

    private final MemberConfig member;
    private final @Nullable URI address;
    private final @Nullable String unit;

    MemberCommands(MemberConfig member) {
        this.member = member;
        address = member.metrics();
        unit = logSetting(member, "unit");
    }

    static String quote(String text) {
        return SHELL_SAFE.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    private static @Nullable String logSetting(MemberConfig member, String key) {
        String value = member.logs() == null ? null : member.logs().settings().get(key);
        return value == null ? null : quote(value);
    }

    String host() {
        return Objects.requireNonNullElse(
                address == null ? null : UrlHost.host(address), "the host of " + member.name());
    }

    /** The scrape URL without its secrets. */
    String url() {
        return Objects.requireNonNullElse(member.displayUrl(), "URL");
    }

    String restart() {
        return "restart " + member.name() + " on " + host()
                + (unit == null ? "" : " with `systemctl restart " + unit + "`");
    }

    String start() {
        String why = "find out why " + member.name() + " is not running on " + host();
        return unit == null
                ? why + ", then start it"
                : why + " with `systemctl status --no-pager " + unit + "; journalctl -u " + unit
                        + " -n 50 --no-pager`, then start it with `systemctl start " + unit + "`";
    }

    String processState() {
        String selector = unit != null
                ? "-p $(systemctl show -p MainPID --value " + unit + ")"
                : address == null || UrlHost.port(address) < 0 ? "-e" : "-p $(fuser " + UrlHost.port(address) + "/tcp)";
        return "check the process of " + member.name() + " on " + host() + " with `ps -o pid,stat,wchan,args "
                + selector + "` (state T is stopped, D is waiting for disk)";
    }

    String log(String pattern) {
        String path = logSetting(member, "path");
        String search = "search the log of " + member.name();
        if (unit != null) {
            return search + " on " + host() + " with `journalctl -u " + unit + " --grep=" + quote(pattern) + "`";
        }
        return path != null
                ? search + " with `grep -iE " + quote(pattern) + " " + path + "`"
                : search + " on " + host() + " for \"" + pattern + "\"";
    }

    String metric(String name) {
        return address == null
                ? "check " + name + " on " + member.name()
                : "run `curl -s " + quote(url()) + " | grep " + quote(name) + "`";
    }

    String inspect(String profile) {
        return "run `quorumwatch inspect " + quote(url()) + " --profile " + quote(profile) + "`";
    }

    String certificate() {
        String check = "check the certificate of " + member.name();
        return address == null || UrlHost.host(address) == null
                ? check
                : check + " with `openssl s_client -connect "
                        + quote(UrlHost.host(address) + ":" + (UrlHost.port(address) < 0 ? 443 : UrlHost.port(address)))
                        + " </dev/null | openssl x509 -noout -dates -subject -issuer -ext subjectAltName`";
    }
}
