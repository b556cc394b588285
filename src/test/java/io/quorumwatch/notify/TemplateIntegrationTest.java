package io.quorumwatch.notify;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.config.template.BodyTemplate;
import io.quorumwatch.incident.summary.Message;
import io.quorumwatch.notify.Transport.Destination;
import io.quorumwatch.notify.message.MessageText;
import io.quorumwatch.notify.message.TemplateIntegration;
import io.quorumwatch.testing.Seeds;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Checks the presets against the documented formats and limits of their services. */
class TemplateIntegrationTest {

    static final List<String> PRESETS = BodyTemplate.PRESETS;
    private static final String CODE_SPAN = "`[\\w./:-]+`";
    private static final String LINK = "https://watch.test/#/incidents/kv-1";
    private static final List<String> MARKUP = List.of(
            "@everyone",
            "<@1>",
            "<!channel>",
            "<users/all>",
            "<at>x</at>",
            "[x](y)",
            "https://evil.test",
            " evil.test",
            "</pre>",
            "<a href=\"x\">",
            "```",
            "`",
            "**x**",
            " __x__ ",
            "~x",
            "&lt;",
            "\\",
            "\"",
            "\n",
            "\n# ",
            "\r\n",
            "{{title}}",
            "\u202e",
            "\ud83d\ude00",
            "\ud83d");

    private final Alert alert = ExampleAlerts.page("kv-1", "refused");

    private static TemplateIntegration integration(String source) throws Exception {
        return new TemplateIntegration(BodyTemplate.of("test", source, Map.of("chat_id", "-100", "topic", "clusters")));
    }

    private String render(TemplateIntegration integration, String foreign) {
        return integration.render(
                alert,
                new MessageText(
                        "Firing (page)",
                        new Message(foreign, List.of(foreign), foreign, "n".repeat(110)),
                        foreign,
                        LINK,
                        LINK),
                Map.of("summary", foreign));
    }

    @ParameterizedTest
    @FieldSource("PRESETS")
    @Tag("simulation")
    void staysWithinItsLimitsAndKeepsForeignTextOutOfMarkup(String preset) throws Exception {
        TemplateIntegration integration = preset(preset);
        for (String piece : MARKUP) {
            verify(preset, render(integration, "x" + piece.repeat(3000)));
        }
        for (int seed : Seeds.first(50).toArray()) {
            String mixed = new Random(seed)
                    .ints(seed * seed % 900 + 1, 0, MARKUP.size())
                    .mapToObj(MARKUP::get)
                    .collect(Collectors.joining());
            verify(preset, render(integration, "x" + mixed));
        }
    }

    private static void verify(String preset, String body) throws Exception {
        JsonNode json = new ObjectMapper().readTree(body);
        String text = json.path("text").asText();
        switch (preset) {
            case "teams" -> {
                assertThat(body.getBytes(UTF_16LE).length).isLessThan(28 * 1024);
                assertThat(json.findParents("type"))
                        .filteredOn(element -> element.path("type").asText().equals("TextBlock"))
                        .extracting(element -> element.path("text").asText())
                        .containsExactly("Next");
            }
            case "discord" -> {
                String content = json.path("content").asText();
                String description = json.at("/embeds/0/description").asText();
                assertThat(content).hasSizeLessThan(2000);
                assertThat(description).hasSizeLessThan(4096);
                assertThat(json.path("allowed_mentions")).hasToString("{\"parse\":[]}");
                assertNoMarkup(withoutOwnMarkdown(content + description));
            }
            case "mattermost" -> {
                assertThat(text).hasSizeLessThan(16_383);
                assertNoMarkup(withoutOwnMarkdown(text));
            }
            case "telegram" -> {
                assertThat(text.replaceAll("<[^>]*>", "").replaceAll("&\\w+;", "&"))
                        .hasSizeLessThan(4096);
                assertNoMarkup(text.replaceFirst("<pre>[^<>]*</pre>", "")
                        .replaceAll("<code>[\\w./:-]+</code>|<b>Next</b>|(Incident|Runbook): " + LINK, "")
                        .replaceFirst("^<b>([^<]*)</b>", "$1"));
            }
            case "google-chat" -> {
                assertThat(body.getBytes(UTF_8).length).isLessThan(32_000);
                assertNoMarkup(text.replaceFirst("^\\*([^*]*)\\*", "$1")
                        .replaceAll(CODE_SPAN + "|<" + LINK + "\\|[\\w ]+>", ""));
                assertThat(json.path("cardsV2").findValuesAsText("text"))
                        .hasSize(3)
                        .noneMatch(each -> each.replace("<br>", "").contains("<"));
            }
            case "ntfy" -> {
                assertThat(body.getBytes(UTF_8).length).isLessThan(8192);
                assertThat(json.path("message").asText().getBytes(UTF_8).length).isLessThan(4096);
                assertThat(json.fieldNames())
                        .toIterable()
                        .containsExactly("topic", "title", "priority", "tags", "click", "message");
            }
            default -> throw new AssertionError("no limits for " + preset);
        }
    }

    /** The code block ends at the first three backticks, wherever they are. */
    private static String withoutOwnMarkdown(String text) {
        return text.replaceFirst("(?s)```.*?```", "")
                .replaceFirst("^\\*\\*([^*]*)\\*\\*", "$1")
                .replaceAll(CODE_SPAN + "|\\*\\*Next\\*\\*|\\[[\\w ]+]\\(<?" + LINK + ">?\\)", "");
    }

    private static void assertNoMarkup(String text) {
        assertThat(text).doesNotContainPattern("[<>@\\[\\]*_`~#&\\\\\u202e]|://|evil\\.test");
    }

    @ParameterizedTest
    @FieldSource("PRESETS")
    void aStepKeepsItsCommandsAndLines(String preset) throws Exception {
        String command = "1. Run `etcdctl --endpoints=https://m0.test:2379 member list | grep _m0`";
        MessageText text = new MessageText(
                "Firing (page)", new Message("kv is down", List.of(), command + "\n2. Start m0.", ""), "kv-1", "", "");

        String body = integration(BodyTemplate.preset(preset)).render(alert, text, Map.of());

        assertThat(body).contains(command).containsPattern("_m0`(\\\\n|<br>|\"}]},\\s+\\{.*\")2\\. Start m0\\.");
    }

    @ParameterizedTest
    @FieldSource("PRESETS")
    void namesAndAddressesCanBePasted(String preset) throws Exception {
        Message message =
                new Message("kv is down: etcd-1.example.org has stopped", List.of("See 10.0.0.1:2379."), "", "");

        String body = preset(preset).render(alert, new MessageText("Firing (page)", message, "kv-1", "", ""), Map.of());

        assertThat(body).contains("kv is down: ", "etcd-1.example.org", "10.0.0.1:2379");
    }

    @Test
    void releasedVariablesKeepTheirValues() throws Exception {
        String body = integration("[\"{{title}}|{{next}}|{{evidence}}\"]")
                .render(alert, Integration.Occasion.FIRST, ExampleAlerts.CONTEXT, ExampleAlerts.NOW);

        assertThat(body).contains("Firing (page): kv|Start m0.|refused");
    }

    @Test
    void anOwnTemplateIsSafeByDefaultEvenInTripleBraces() throws Exception {
        String body = render(integration("[\"{{summary}}\", \"{{{plain.summary}}}\"]"), "\"@all\" db_1, 1.5 s");

        assertThat(new ObjectMapper().readValue(body, String[].class))
                .containsExactly("\"＠all\" db_1, 1.5 s", "\"@all\" db_1, 1.5 s");
    }

    @Test
    void twoChatsOfOneBotAreTwoReceivers() throws Exception {
        String bot = "{url: 'https://telegram.test/botKEY/sendMessage', template: telegram, variables: {chat_id: %d}}";

        var receivers = ExampleAlerts.receivers("webhooks: [" + bot.formatted(1) + ", " + bot.formatted(2) + "]")
                .keySet();

        assertThat(receivers).extracting(Receiver::id).hasSize(2).doesNotHaveDuplicates();
        assertThat(receivers)
                .extracting(
                        each -> new Destination(each, URI.create(each.config().url()), "").fingerprint())
                .doesNotHaveDuplicates();
    }

    private static TemplateIntegration preset(String name) throws Exception {
        return TemplateIntegration.of(
                BodyTemplate.of(name, BodyTemplate.preset(name), Map.of("chat_id", "-100", "topic", "clusters")));
    }

    @Test
    void discordIsNeitherSilencedNorFlooded() throws Exception {
        assertThat(preset("discord").retryAfter(Duration.ofSeconds(2390))).hasMinutes(1);
        assertThat(preset("discord").rejectionDelay(3)).hasMinutes(10);
    }
}
