package io.quorumwatch.config;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads which work is declared. That it is over already, or on clusters and members that are not there any more, is no mistake: the file
 * may be read again long after.
 */
final class MaintenanceReader {

    private MaintenanceReader() {}

    static List<Maintenance> readAll(List<Setting> items) {
        List<Maintenance> read = new ArrayList<>();
        for (Setting item : items) {
            Maintenance maintenance = read(item.section());
            if (maintenance != null) {
                read.add(maintenance);
            }
        }
        return read;
    }

    private static @Nullable Maintenance read(Section section) {
        Set<String> clusters = names(section.items("clusters"));
        Set<String> members = names(section.items("members"));
        Setting fromSetting = section.find("from");
        Setting untilSetting = section.require("until", "the end of the maintenance window");
        Instant from = fromSetting == null ? null : fromSetting.time();
        Instant until = untilSetting == null ? null : untilSetting.time();
        boolean outage = section.flag("outage", false);
        Setting reasonSetting = section.find("reason");
        String reason = reasonSetting == null ? null : reasonSetting.text("a short description");
        section.close();
        if (untilSetting == null || until == null) {
            return null;
        }
        if (from != null && !from.isBefore(until)) {
            untilSetting.refuse("the window does not end after it starts", "a time later than \"from\"", null);
        }
        return new Maintenance(clusters, members, from, until, outage, reason);
    }

    private static Set<String> names(List<Setting> items) {
        Set<String> names = new LinkedHashSet<>();
        for (Setting item : items) {
            String name = Names.one(item);
            if (name != null) {
                names.add(name);
            }
        }
        return names;
    }
}
