package io.quorumwatch.config;

import io.quorumwatch.config.access.Secret;
import java.io.IOException;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads PagerDuty's routing key, and warns of what a shell or a copy left in it. Only PagerDuty's own has a known length. */
final class RoutingKey {

    private static final String KEY = "routing-key";
    private static final Pattern INTEGRATION_KEY = Pattern.compile("[A-Za-z0-9]{32}");
    private static final Pattern STRAY = Pattern.compile("[$='\"`\\p{Pi}\\p{Pf}\\p{Z}]");

    private RoutingKey() {}

    static boolean isIntegrationKey(String key) {
        return INTEGRATION_KEY.matcher(key).matches();
    }

    static @Nullable Secret require(Section keys, FilePaths files) {
        boolean forPagerDuty = !EndpointSetting.hasUrl(keys);
        Secret secret = SecretSetting.require(keys, KEY, files);
        if (secret instanceof Secret.Inline inline) {
            check(keys.find(KEY), inline.value(), forPagerDuty, "; a variable is written ${NAME}");
        } else if (secret instanceof Secret.InFile inFile && files.readsSecrets()) {
            Setting setting = Objects.requireNonNull(keys.find(KEY + "-file"));
            try {
                check(setting, SecretText.of(FilePaths.content(inFile.file())), forPagerDuty, " in the file");
            } catch (IOException unreadable) {
                setting.refuseKey("cannot read the file", "a readable file", null);
            }
        }
        return secret;
    }

    private static void check(@Nullable Setting setting, String key, boolean forPagerDuty, String hint) {
        if (setting == null) {
            return;
        }
        Matcher stray = STRAY.matcher(key);
        if (stray.find()) {
            setting.warn(
                    "the key contains " + describe(stray.group().charAt(0)) + ", and is sent as it is",
                    "only the integration key" + hint);
        } else if (forPagerDuty && !isIntegrationKey(key)) {
            setting.warn(
                    "the key is not 32 letters or digits, and is sent as it is", "only the integration key" + hint);
        }
    }

    private static String describe(char stray) {
        if (stray == '$' || stray == '=') {
            return String.valueOf(stray);
        }
        return Character.isSpaceChar(stray) ? "a space" : "a quote";
    }
}
