package io.quorumwatch.config;

import io.quorumwatch.config.MemberConfig.Access;
import io.quorumwatch.config.MemberConfig.LogSource;
import io.quorumwatch.config.access.UrlHost;
import io.quorumwatch.config.profile.ConfigVocabulary.ProfileTerms;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the members of one cluster. */
final class MemberReader {

    private static final String HOST = "a host name or IP address without a port, such as db-1";

    private final @Nullable ProfileTerms terms;
    private final String path;
    private final FilePaths files;
    private final AccessReader access;
    private final LogSourceReader logs;
    private final Names names = new Names(Set.of());
    private final Map<String, String> addresses = new HashMap<>();

    /**
     * Without terms (the profile is unknown, and that is being complained about) every role passes.
     *
     * @param path that of addresses that have none
     */
    MemberReader(@Nullable ProfileTerms terms, String path, FilePaths files) {
        this.terms = terms;
        this.path = path;
        this.files = files;
        this.access = new AccessReader(files);
        this.logs = new LogSourceReader(files);
    }

    List<MemberConfig> readAll(List<Setting> settings, Access inherited) {
        List<MemberConfig> members = new ArrayList<>();
        for (Setting setting : settings) {
            MemberConfig member = read(setting, inherited);
            if (member != null) {
                members.add(member);
            }
        }
        return members;
    }

    private @Nullable MemberConfig read(Setting setting, Access inherited) {
        Section section = setting.isScalar() ? setting.emptySection() : setting.section("{name: m1, metrics: URL}");
        Setting nameSetting = section.find("name");
        Setting role = section.find("role");
        String host = host(section.find("host"));
        UrlSetting url = setting.isScalar() ? new UrlSetting(setting, false) : UrlSetting.find(section, "metrics");
        Setting address = url == null ? null : url.setting();
        Setting log = section.find("logs");
        boolean onEventBus = url != null && !url.inFile() && EventBusAddress.isMeant(url.setting());
        URI metrics = url == null ? null : onEventBus ? EventBusAddress.read(url.setting()) : url.read(files, path);
        if (onEventBus) {
            EventBusAddress.refuseHttpSettings(section);
        } else if (metrics != null && url != null && !url.inFile() && (inherited.speaksTls() || hasTls(section))) {
            metrics = HttpAddress.parseValid(UrlHost.withScheme(url.setting().characters(), true), path);
        }
        Access own = onEventBus ? Access.PLAIN : access.read(section, inherited, metrics);
        if (!onEventBus
                && metrics != null
                && url != null
                && !url.inFile()
                && HttpAddress.isSchemeAssumed(url.setting(), metrics)) {
            own = own.withSchemeAssumed();
        }
        LogSource logSource = log == null ? null : logs.read(log);
        String name = nameSetting == null ? nameOf(metrics, address, section) : names.read(nameSetting);
        if (address == null && log == null) {
            section.missing("metrics", "a metrics URL, unless url-file or logs is set");
        }
        section.close();
        if (name == null) {
            return null;
        }
        if (address != null && metrics != null) {
            String earlier = addresses.putIfAbsent(HttpAddress.identity(metrics), name);
            if (earlier != null) {
                address.refuse(
                        "same URL as member " + OneLine.quoted(earlier), "a different URL for each member", null);
            }
        }
        return new MemberConfig(name, role(role), metrics, own, logSource).withHost(host);
    }

    private static @Nullable String host(@Nullable Setting setting) {
        String host = setting == null ? null : setting.text(HOST);
        if (setting != null && host != null && !UrlHost.isHostName(host)) {
            setting.refuse(HOST);
            return null;
        }
        return host;
    }

    private static boolean hasTls(Section section) {
        return section.keys().stream().anyMatch(key -> key.matches("tls([-_]config)?"));
    }

    /** A member without a name is called by its address, {@code host:port}. */
    private @Nullable String nameOf(@Nullable URI metrics, @Nullable Setting address, Section section) {
        if (address == null) {
            section.missing("name", "a name, because the member has no metrics URL");
        }
        if (metrics == null || address == null) {
            return null;
        }
        return names.unique(
                EventBusAddress.is(metrics) ? EventBusAddress.memberName(metrics) : UrlHost.memberName(metrics),
                address);
    }

    private String role(@Nullable Setting setting) {
        if (terms == null) {
            return "";
        }
        String role = setting == null ? null : setting.oneOf(terms.roles());
        return role == null ? terms.defaultRole() : role;
    }
}
