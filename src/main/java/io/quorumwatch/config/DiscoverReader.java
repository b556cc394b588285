package io.quorumwatch.config;

import io.quorumwatch.config.MemberConfig.Access;
import io.quorumwatch.config.discovery.DiscoverConfig;
import io.quorumwatch.config.discovery.KubernetesConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads where further members come from. Whether the files and names exist is seen while running: they may come and go. */
final class DiscoverReader {

    private static final String PATTERN_ALLOWED =
            "a path that ends in .json, .yml or .yaml, with * in its last part only";
    private static final Pattern FILE_PATTERN = Pattern.compile("([^*]*/)?[^/]*\\.(?i:json|yml|yaml)");
    private static final String NAME_ALLOWED = "a DNS name";
    private static final Pattern DNS_NAME = Pattern.compile("[A-Za-z0-9_]([A-Za-z0-9_.-]{0,251}[A-Za-z0-9_.])?");

    private static final String HOST_ALLOWED =
            "an IP address, a range such as 10.0.0.0/24, a host name or \"*.DOMAIN\"";

    private final FilePaths files;

    DiscoverReader(FilePaths files) {
        this.files = files;
    }

    @Nullable
    DiscoverConfig read(@Nullable Setting setting, Access access, boolean listsMembers) {
        if (setting == null || setting.isNothing()) {
            return null;
        }
        Section section = setting.section();
        List<String> patterns = new ArrayList<>();
        for (Setting pattern : section.items("file-sd")) {
            String text = pattern.pathText(PATTERN_ALLOWED);
            if (text != null && !FILE_PATTERN.matcher(text).matches()) {
                pattern.refuse(PATTERN_ALLOWED);
            } else if (text != null) {
                patterns.add(text);
            }
        }
        Setting dns = section.find("dns");
        boolean ignoreRole = section.flag("ignore-role-label", false);
        AllowedHosts allowed = allowedHosts(section.find("member-list"), listsMembers);
        Setting kubernetes = section.find("kubernetes");
        KubernetesConfig pods = KubernetesReader.pods(kubernetes, files);
        if (kubernetes != null && (!patterns.isEmpty() || dns != null || allowed != null)) {
            kubernetes.refuse(
                    "kubernetes is set with another source",
                    "kubernetes alone; list other members under members",
                    null);
        }
        section.close();
        if (dns == null) {
            return new DiscoverConfig(patterns, files.directory(), null, "SRV", 0, access, ignoreRole, allowed, pods);
        }
        Section keys = dns.section();
        Setting name = keys.require("name", NAME_ALLOWED);
        Setting type = keys.find("type");
        Setting port = keys.find("port");
        String typeWord = type == null ? "SRV" : type.oneOf(List.of("SRV", "A", "AAAA"));
        Long number = port == null ? null : port.wholeNumber(1, 65_535);
        if (port != null && "SRV".equals(typeWord)) {
            port.refuse("port is set with type SRV", "no port, because SRV records include it", null);
        }
        if (port == null && typeWord != null && !typeWord.equals("SRV")) {
            keys.missing("port", "the members' port, since " + typeWord + " records do not include one");
        }
        keys.close();
        return new DiscoverConfig(
                patterns,
                files.directory(),
                dnsName(name),
                typeWord == null ? "SRV" : typeWord,
                number == null ? 0 : number.intValue(),
                access,
                ignoreRole,
                allowed,
                pods);
    }

    private static @Nullable AllowedHosts allowedHosts(@Nullable Setting memberList, boolean listsMembers) {
        if (memberList == null) {
            return null;
        }
        if (!listsMembers) {
            memberList.refuse(
                    "member-list is set, but this cluster's member list is not read",
                    "a profile that has one and probe-every not off, or file-sd or dns",
                    null);
        }
        Section keys = memberList.section("{allow: [10.0.0.0/24]}");
        Setting allow = keys.find("allow");
        if (allow == null
                || ((allow.isList() || allow.isNothing()) && allow.items().isEmpty())) {
            keys.missing("allow", "a list of the hosts that may be contacted, each " + HOST_ALLOWED);
        }
        List<String> patterns = new ArrayList<>();
        for (Setting item : allow == null ? List.<Setting>of() : allow.items()) {
            String text = item.text(HOST_ALLOWED);
            if (text != null && AllowedHosts.isValid(text)) {
                patterns.add(text);
            } else if (text != null) {
                item.refuse(HOST_ALLOWED);
            }
        }
        keys.close();
        return new AllowedHosts(patterns);
    }

    private static @Nullable String dnsName(@Nullable Setting setting) {
        String name = setting == null ? null : setting.text(NAME_ALLOWED);
        if (setting != null && name != null && !DNS_NAME.matcher(name).matches()) {
            setting.refuse(NAME_ALLOWED);
        }
        return name;
    }
}
