package io.quorumwatch.config;

import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.config.text.TimeText;
import java.time.Duration;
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
        Setting untilSetting = section.find("until");
        Setting forSetting = section.find("for");
        Instant from = time(fromSetting);
        Instant until = time(untilSetting);
        if (forSetting == null) {
            if (untilSetting == null) {
                section.missing("until", "the end of the maintenance window");
            }
        } else if (untilSetting != null) {
            forSetting.refuse("both \"for\" and \"until\" are set", "only one of them", null);
        } else if (fromSetting == null) {
            forSetting.refuse(
                    "without \"from\", the window would start again at every restart",
                    "\"from\" with \"for\", or \"until\" (to start now, run: quorumwatch maintenance add)",
                    null);
        } else {
            Duration length = forSetting.duration(Duration.ofSeconds(1));
            until = from == null || length == null ? null : from.plus(length);
        }
        boolean outage = section.flag("outage", false);
        Setting reasonSetting = section.find("reason");
        String reason = reasonSetting == null ? null : reasonSetting.literal().text("a short description");
        section.close();
        if (until == null) {
            return null;
        }
        if (untilSetting != null && from != null && !from.isBefore(until)) {
            untilSetting.refuse("the window does not end after it starts", "a time later than \"from\"", null);
        }
        return new Maintenance(clusters, members, from, until, outage, reason);
    }

    private static @Nullable Instant time(@Nullable Setting setting) {
        String text = setting == null ? null : setting.text(TimeText.ALLOWED);
        if (setting == null || text == null) {
            return null;
        }
        Instant time = TimeText.parse(text);
        if (time == null) {
            // The author's time zone is unknown, so UTC is only suggested.
            String utc = text.replace(' ', 'T') + "Z";
            setting.refuse(OneLine.quoted(text), TimeText.ALLOWED, TimeText.parse(utc) == null ? null : utc);
        }
        return time;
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
