package io.quorumwatch.config.template;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The built-in templates. Each has the resource {@code KEY.mustache} in this package. */
public enum Preset {
    DISCORD(true),
    GOOGLE_CHAT(true),
    MATTERMOST(true),
    /** It is no chat, because its priority can wake people. */
    NTFY(false),
    TEAMS(true),
    TELEGRAM(true);

    private final boolean chat;

    Preset(boolean chat) {
        this.chat = chat;
    }

    /** Returns the preset with this key, or nothing for the name of a user's file. */
    public static Optional<Preset> named(String name) {
        return Stream.of(values()).filter(each -> each.key().equals(name)).findAny();
    }

    /** Its name in the configuration. */
    public String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether its messages are known to wake nobody. */
    public boolean isChat() {
        return chat;
    }
}
