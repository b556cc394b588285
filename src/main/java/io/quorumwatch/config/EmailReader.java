package io.quorumwatch.config;

import io.quorumwatch.config.MemberConfig.Access;
import io.quorumwatch.config.ReceiverConfig.Email;
import io.quorumwatch.config.ReceiverConfig.Kind;
import io.quorumwatch.config.ReceiverConfig.TlsMode;
import io.quorumwatch.config.access.Secret;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the server, login and addresses of one entry of {@code notify.email}. */
final class EmailReader {

    private static final int IMPLICIT_TLS_PORT = 465;
    private static final int MAX_RECIPIENTS = 20;
    private static final String SERVER = "HOST:PORT, such as smtp.example.org:587";
    private static final String ADDRESS =
            "an ASCII address with an optional name, such as ops@example.org or Ops <ops@example.org>";
    private static final String MAILBOX = "[\\w.!#$%&'*+/=?^`{|}~-]{1,64}@[A-Za-z0-9.-]{1,253}";
    private static final Pattern NAMED =
            Pattern.compile("(?:\"?(?<name>[^\"<>@\\\\]{0,64}?)\"? *<(?=.*>$)|(?!.*>$))(?<mailbox>" + MAILBOX + ")>?");

    /** A comma outside of a quoted name. */
    private static final Pattern SEPARATOR = Pattern.compile("[,;](?=(?:[^\"]*+\"[^\"]*+\")*+[^\"]*+$)");

    private EmailReader() {}

    /** Returns one receiver for each recipient, so that a full or deleted mailbox holds up nobody else. */
    static List<ReceiverConfig> read(Section keys, FilePaths files) {
        ListenAddress server = server(keys.require("smtp", SERVER));
        Setting from = keys.require("from", ADDRESS);
        String sender = from == null ? null : sender(from);
        List<String> recipients = recipients(keys.require("to", "a list of addresses"));
        TlsMode mode = mode(keys.find("tls-mode"), server);
        Access tls = tls(keys, files, mode);
        Setting user = keys.find("username");
        String username = user == null ? null : user.text("a user name");
        Secret password = user == null
                ? SecretSetting.find(keys, "password", files)
                : SecretSetting.require(keys, "password", files);
        if (user == null && password != null) {
            keys.missing("username", "the user name for the password");
        }
        if (user != null && mode == TlsMode.NONE) {
            user.refuseKey("a password is never sent without TLS", "tls-mode starttls or implicit, or no login", null);
        }
        String hello = hello(keys.find("hello"), sender);
        if (server == null || sender == null) {
            return List.of();
        }
        return recipients.stream()
                .map(recipient -> new ReceiverConfig(
                                Kind.EMAIL,
                                "smtp://" + server + "/" + URLEncoder.encode(recipient, StandardCharsets.UTF_8),
                                null,
                                tls,
                                password,
                                Kind.EMAIL.defaultSeverity())
                        .withEmail(new Email(
                                server.host(), server.port(), mode, username, hello, sender, recipient, recipients)))
                .toList();
    }

    private static @Nullable ListenAddress server(@Nullable Setting setting) {
        String text = setting == null ? null : setting.text(SERVER);
        if (setting == null || text == null) {
            return null;
        }
        ListenAddress server = text.strip().startsWith(":") ? null : ListenAddress.parse(text.strip());
        if (server == null || server.port() == 0) {
            if (text.contains("@")) {
                SecretSetting.refuse(setting, SERVER);
            } else {
                setting.refuse(SERVER);
            }
            return null;
        }
        return server;
    }

    private static @Nullable String sender(Setting setting) {
        String text = setting.text(ADDRESS);
        Matcher address = text == null ? null : parse(setting, text);
        if (address == null) {
            return null;
        }
        String name = Objects.requireNonNullElse(address.group("name"), "").strip();
        return name.isEmpty() ? address.group("mailbox") : '"' + name + "\" <" + address.group("mailbox") + ">";
    }

    /** Takes a list, or addresses that are separated by commas, as Alertmanager does. */
    private static List<String> recipients(@Nullable Setting setting) {
        if (setting == null) {
            return List.of();
        }
        Set<String> recipients = new LinkedHashSet<>();
        List<Setting> items = setting.isList() ? setting.items() : List.of(setting);
        for (Setting item : items) {
            String text = item.text(ADDRESS);
            for (String part : text == null ? new String[0] : SEPARATOR.split(text.replaceFirst("[,;] *$", ""), -1)) {
                Matcher address = parse(item, part);
                if (address != null) {
                    recipients.add(address.group("mailbox"));
                }
            }
        }
        if (items.isEmpty() || recipients.size() > MAX_RECIPIENTS) {
            setting.refuseKey(
                    recipients.size() + " addresses",
                    "1 to " + MAX_RECIPIENTS + " addresses; use a mailing list for more",
                    null);
        }
        return List.copyOf(recipients);
    }

    private static @Nullable Matcher parse(Setting setting, String text) {
        Matcher address = NAMED.matcher(text.strip());
        if (address.matches()) {
            return address;
        }
        setting.refuse(OneLine.quoted(text.strip()), ADDRESS, null);
        return null;
    }

    private static TlsMode mode(@Nullable Setting setting, @Nullable ListenAddress server) {
        String word = setting == null ? null : setting.oneOf(List.of("starttls", "implicit", "none"));
        if (word != null) {
            return TlsMode.valueOf(word.toUpperCase(Locale.ROOT));
        }
        return server != null && server.port() == IMPLICIT_TLS_PORT ? TlsMode.IMPLICIT : TlsMode.STARTTLS;
    }

    private static Access tls(Section keys, FilePaths files, TlsMode mode) {
        Access tls = new AccessReader(files).tls(keys, Access.PLAIN, null);
        Setting setting = keys.find("tls", "tls-config");
        if (setting != null && mode == TlsMode.NONE && tls.speaksTls()) {
            setting.refuseKey("tls is set with tls-mode none", "only one of them", null);
        } else if (setting != null && tls.serverName() != null) {
            setting.refuseKey(
                    "server-name is not supported for email", "the certificate's name as the host in smtp", null);
        }
        return tls;
    }

    private static String hello(@Nullable Setting setting, @Nullable String sender) {
        String name = setting == null ? null : setting.text("a host name");
        if (setting != null && name != null && !name.matches("[A-Za-z0-9._-]{1,253}")) {
            setting.refuse("a host name");
        }
        return name == null ? qualified(HostName.find(), sender) : name;
    }

    /** Strict servers refuse a name without a domain, which is all that a container has. */
    static String qualified(String host, @Nullable String sender) {
        return host.contains(".") || sender == null
                ? host
                : host + "." + sender.substring(sender.lastIndexOf('@') + 1).replace(">", "");
    }
}
