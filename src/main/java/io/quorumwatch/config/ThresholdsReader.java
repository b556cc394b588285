package io.quorumwatch.config;

import io.quorumwatch.config.ClusterOptions.Backup;
import io.quorumwatch.config.profile.ConfigVocabulary;
import io.quorumwatch.config.profile.ThresholdOverride;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Reads what the operator overrides of the catalogue of conditions. */
final class ThresholdsReader {

    private final ProfileKeys keys;

    ThresholdsReader(ConfigVocabulary vocabulary, ProfileKeys profile) {
        this.keys = profile.plus(vocabulary.conditions(), vocabulary.limits());
    }

    Map<String, ThresholdOverride> read(Section section) {
        Map<String, ThresholdOverride> overrides = new TreeMap<>();
        for (Map.Entry<String, NumberRange> range : new TreeMap<>(keys.limits()).entrySet()) {
            String key = range.getKey();
            Setting setting = section.find(key);
            Double limit = setting == null ? null : setting.number(range.getValue());
            if (limit != null) {
                overrides.put(key, new ThresholdOverride(true, null, null, null, limit));
            }
        }
        for (String key : new TreeSet<>(keys.conditions())) {
            Setting setting = section.find(key);
            ThresholdOverride override = setting == null ? null : condition(key, setting);
            if (override != null) {
                overrides.put(key, override);
            }
        }
        Setting backup = section.keys().contains(Backup.CONDITION) ? section.find(Backup.CONDITION) : null;
        if (backup != null && !keys.conditions().contains(Backup.CONDITION)) {
            backup.refuseKey("not a threshold", "max-age or severity under the cluster's backup", null);
        }
        section.close();
        return overrides;
    }

    private @Nullable ThresholdOverride condition(String key, Setting setting) {
        if (setting.isMapping()) {
            return holds(key, setting.section());
        }
        if (setting.characters().matches("(?i)off|false|no")) {
            return new ThresholdOverride(false, null, null, null, null);
        }
        if (setting.characters().matches("(?i)on|true|yes")) {
            return new ThresholdOverride(true, null, null, null, null);
        }
        if (!setting.isScalar()) {
            setting.refuse("on, off, a duration, or a mapping such as {warning: 20s, page: 1m}");
            return null;
        }
        String comparison = keys.comparisons().get(key);
        String text = setting.characters();
        if (comparison != null && DurationText.parse(text) == null && ProfileKeys.parseThreshold(text) != null) {
            setting.refuse(
                    OneLine.quoted(text),
                    "a mapping for the rule's threshold, or a duration for its pending period",
                    "{" + comparison + ": " + text + "}");
            return null;
        }
        Duration hold = setting.duration(Duration.ZERO);
        return hold == null ? null : new ThresholdOverride(true, hold, null, null, null, null);
    }

    private ThresholdOverride holds(String key, Section section) {
        Double threshold = keys.readThreshold(key, section);
        Setting pageSetting = section.find("page");
        Duration warning = section.duration("warning", Duration.ZERO);
        Duration page = section.duration("page", Duration.ZERO);
        Duration clearAfter = section.duration("clear-after", Duration.ZERO);
        section.close();
        if (pageSetting != null && warning != null && page != null && page.compareTo(warning) < 0) {
            pageSetting.refuse(
                    "pages after " + DurationText.format(page) + " but warns after " + DurationText.format(warning),
                    "a pending period at least as long as the warning's",
                    null);
        }
        return new ThresholdOverride(true, warning, page, clearAfter, threshold);
    }
}
