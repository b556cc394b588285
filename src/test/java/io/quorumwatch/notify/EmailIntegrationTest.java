package io.quorumwatch.notify;

import static io.quorumwatch.notify.ExampleAlerts.CONTEXT;
import static io.quorumwatch.notify.ExampleAlerts.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Outage;
import io.quorumwatch.bus.Resolution;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.incident.summary.Message;
import io.quorumwatch.notify.Integration.Occasion;
import io.quorumwatch.notify.message.MailBody;
import io.quorumwatch.notify.message.MessageText;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.mail.MailMessage;
import io.vertx.ext.mail.mailencoder.MailEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EmailIntegrationTest {

    private static final String SERVER = "smtp: 'mail.test:587', from: watch@example.org, ";

    private final Alert alert = ExampleAlerts.page("kv-1", "refused");

    private static MailMessage mail(String agent, Alert alert, Occasion occasion, int second)
            throws InvalidConfigException {
        Receiver receiver = ExampleAlerts.receivers(
                        "email: {" + SERVER + "to: [ops@example.org, dba@example.org], hello: " + agent + "}")
                .keySet()
                .iterator()
                .next();
        return new MailMessage(
                new JsonObject(receiver.integration().render(alert, occasion, CONTEXT, NOW.plusSeconds(second))));
    }

    @Test
    void theMailsOfOneIncidentShareAThreadWhicheverAgentSendsThem() throws InvalidConfigException {
        List<MailMessage> mails = List.of(
                mail("a", alert, Occasion.FIRST, 0),
                mail("b", alert.revised(NOW.plusSeconds(10)), Occasion.UPDATE, 10),
                mail("a", alert, Occasion.REMINDER, 60),
                mail("a", alert, Occasion.REMINDER, 120),
                mail(
                        "b",
                        alert.resolve(
                                NOW.plusSeconds(130),
                                Resolution.RECOVERED,
                                alert.content().causes()),
                        Occasion.UPDATE,
                        130));
        String other = mail("a", ExampleAlerts.page("kv-2", "refused"), Occasion.FIRST, 0)
                .getHeaders()
                .get("References");

        assertThat(mails.stream()
                        .map(mail -> mail.getHeaders().get("References"))
                        .distinct())
                .hasSize(1)
                .doesNotContain(other);
        assertThat(mails)
                .extracting(mail -> mail.getHeaders().get("Message-ID"))
                .doesNotHaveDuplicates();
    }

    @Test
    void anOutageStartsANewThread() throws InvalidConfigException {
        Alert outage =
                Alert.assumed(CONTEXT, Channel.ON_CALL, alert.content().withOutage(Outage.starting(NOW, true)), NOW);

        assertThat(mail("a", outage, Occasion.UPDATE, 0).getHeaders().get("References"))
                .isNotEqualTo(mail("a", alert, Occasion.FIRST, 0).getHeaders().get("References"));
    }

    @Test
    void theTitleIsTheSubjectAndTheHeading() throws InvalidConfigException {
        MailMessage mail = mail("a", alert, Occasion.FIRST, 0);

        assertThat(mail.getSubject()).isEqualTo("[Firing (page)] kv: member-down (m0)");
        assertThat(mail.getHtml()).contains(">kv: member-down (m0)</h2>");
    }

    @Test
    void theSubjectKeepsCharactersOutsideTheBasicPlane() throws InvalidConfigException {
        String text = "🔥 𠮷田 ".repeat(6).strip();
        String header = mail("a", ExampleAlerts.page("kv-1", "refused", text), Occasion.FIRST, 0)
                .getHeaders()
                .get("Subject");

        assertThat(Stream.of(header.split(" ", -1))
                        .map(word ->
                                Base64.getDecoder().decode(word.substring("=?UTF-8?B?".length(), word.length() - 2)))
                        .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                        .collect(Collectors.joining()))
                .contains(text);
    }

    @Test
    void commandsAreCode() {
        String command = "journalctl -u etcd --since today --no-pager --output cat | grep $HOSTNAME";
        Message message = new Message("kv is down", List.of(), "Run `df`, then `" + command + "`.", "");

        assertThat(new MailBody(new MessageText("Firing (page)", message, "", "", "")).html())
                .contains(">df</code>,", ">" + command + "</pre>")
                .doesNotContain("`");
    }

    @Test
    void aRetryByAnotherAgentIsTheSameMail() throws InvalidConfigException {
        assertThat(mail("b", alert, Occasion.FIRST, 30).toJson())
                .isEqualTo(mail("a", alert, Occasion.FIRST, 0).toJson());
    }

    @Test
    void textFromAMemberIsNeitherAHeaderNorHtml() throws InvalidConfigException {
        MailMessage mail =
                mail("a", ExampleAlerts.page("kv-1", "x\r\nBcc: all@example.org\r\n<img src=x>"), Occasion.FIRST, 0);

        assertThat(mail.getSubject() + mail.getHeaders()).doesNotContain("Bcc", "img");
        assertThat(mail.getText()).contains("<img src=x>").doesNotContain("\r");
        assertThat(mail.getHtml()).contains("&lt;img src=x&gt;").doesNotContain("<img");
    }

    @Test
    void aRecipientKeepsItsDeliveriesWhenTheListChanges() throws InvalidConfigException {
        var one = ExampleAlerts.receivers("email: {" + SERVER + "to: b@example.org}");
        var two = ExampleAlerts.receivers("email: {" + SERVER + "to: [a@example.org, b@example.org]}");

        assertThat(two.values())
                .containsExactly("mail.test:587 (email a@example.org)", "mail.test:587 (email b@example.org)");
        assertThat(two.keySet())
                .extracting(Receiver::id)
                .doesNotHaveDuplicates()
                .endsWith(one.keySet().iterator().next().id());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a@h                      | a@h
            Quorumwatch (prod) <a@h> | "Quorumwatch (prod)" <a@h>
            "[ops] R&D" <a@h>        | "[ops] R&D" <a@h>
            Jörg <a@h>               | =?UTF-8?B?SsO2cmc=?= <a@h>
            """)
    void encodesTheSendersName(String from, String header) throws InvalidConfigException {
        Receiver receiver = ExampleAlerts.receivers("email: {smtp: 'h:25', to: b@h, from: '" + from + "'}")
                .keySet()
                .iterator()
                .next();
        MailMessage mail =
                new MailMessage(new JsonObject(receiver.integration().render(alert, Occasion.FIRST, CONTEXT, NOW)));

        assertThat(new MailEncoder(mail, "h").encode().lines())
                .filteredOn(line -> line.startsWith("From:"))
                .containsExactly("From: " + header);
    }
}
