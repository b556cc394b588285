package io.quorumwatch.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.config.ReceiverConfig.TlsMode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EmailAndTemplateSettingsTest {

    private static final String OWN =
            "webhooks: {url: 'http://h', template-file: body.mustache, variables: {key: s3cr3t}}";

    @TempDir
    private Path directory;

    private List<ReceiverConfig> parse(String notify) throws InvalidConfigException {
        String text = "notify: {" + notify.replace("MAIL", "smtp: 'h:587', from: a@h, to: b@h")
                + "}\nclusters: [{name: kv, profile: etcd, members: 'a:1'}]";
        return ConfigLoader.parse(text, directory.resolve("test.yaml"), new TestVocabulary())
                .notification()
                .receivers();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            email: {MAIL, username: u, password: s3cr3t, tls-mode: none}         | never sent without TLS
            email: {MAIL, password: s3cr3t}                                      | username: required key is missing
            email: {MAIL, username: u}                                           | password-file: required key is missing
            email: {MAIL, tls: {server-name: other}}                             | not supported for email
            email: {MAIL, hello: 'a b'}                                          | a host name
            email: {smtp: h, from: a@h, to: b@h}                                 | HOST:PORT
            email: {smtp: 'smtp://u:s3cr3t@h:25', from: a@h, to: b@h}            | HOST:PORT
            email: {smtp: 'h:25', from: "a@h\\nBcc: c@h", to: b@h}               | printable
            email: {smtp: 'h:25', from: 'A <a@h', to: b@h}                       | an ASCII address
            email: {smtp: 'h:25', from: a@h, to: 'b@h c@h'}                      | an ASCII address
            email: {smtp: 'h:25', from: a@h, to: []}                             | 1 to 20 addresses
            email: 'smtp://u:s3cr3t@h'                                           | a mapping
            webhooks: {url: 'http://h', template: team}                          | did you mean "teams"
            webhooks: {url: 'http://h', template: telegram}                      | variables: {chat_id: VALUE}
            webhooks: {url: 'http://h', template: teams, all-changes: true}      | only one of them
            webhooks: {url: 'http://h', repeat-every: 1h}                        | only to a webhook with a template
            """)
    void namesMistakesWithoutQuotingSecrets(String notify, String message) {
        assertThatThrownBy(() -> parse(notify)).hasMessageContaining(message).hasMessageNotContaining("s3cr3t");
    }

    @Test
    void recipientsCanBeAListOrOneText() throws InvalidConfigException {
        String entry = "email: {smtp: '[::1]:465', from: 'Ops <a@h>', repeat-every: 1h, min-severity: page, to: %s}";

        assertThat(parse(entry.formatted("[b@h, c+x@h, b@h]")))
                .isEqualTo(parse(entry.formatted("'b@h, \"Doe, C\" <c+x@h>;'")))
                .hasSize(2)
                .allMatch(each -> each.email().tlsMode() == TlsMode.IMPLICIT
                        && each.absenceGrace().equals(Duration.ofMinutes(3))
                        && Duration.ofHours(1).equals(each.repeatEvery())
                        && each.minSeverity().equals("page"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {;"a": "{{sumary}}"}                                            | :2: unknown name sumary
            {;{{#resolved}};"a": "{{plain.sumary}}";{{/resolved}};}         | :3: unknown name plain.sumary
            {;;"a": "{{#reslved}}x{{/reslved}}"}                            | :3: unknown name reslved
            {;"a": "{{summary.class}}"}                                     | :2: unknown name summary.class
            {;{{#next}};"a": 1;{{/note}};}                                  | :4: Section close tag
            {;;{{#next}};"a": 1;}                                           | Section missing close tag
            {;"a": "{{> other}}"}                                           | :2: partials
            {{! a;b }};{;{{^next}};"x": 1,;{{/next}};"a": {{variables.key}};} | :7: the result is not valid JSON;
            {;"a": 1,;{{#next}};"b": 2;{{/next}};}                          | :6: the result is not valid JSON for a message without next
            {{summary}}                                                     | :1: the result is not valid JSON
            """)
    void namesTheLineOfAMistakeInATemplate(String template, String message) throws IOException {
        Files.writeString(directory.resolve("body.mustache"), template.replace(';', '\n'));

        assertThatThrownBy(() -> parse(OWN)).hasMessageContaining(message).hasMessageNotContaining("s3cr3t");
    }

    @Test
    void aTemplateFromWindowsIsTheSameUnlessItIsNotUnicode() throws IOException, InvalidConfigException {
        Path file = Files.writeString(directory.resolve("body.mustache"), "{\n\"a\": \"{{title}}\"}\n");
        List<ReceiverConfig> expected = parse(OWN);

        Files.writeString(file, "\uFEFF{\r\n\"a\": \"{{title}}\"}\r\n");
        assertThat(parse(OWN)).isEqualTo(expected).asString().doesNotContain("s3cr3t");
        Files.writeString(file, "{\r\n\"a\": \"{{title}}\"}\r\n", StandardCharsets.UTF_16);
        assertThat(parse(OWN)).isEqualTo(expected);
        Files.writeString(file, "{\"a\": \"é\"}", StandardCharsets.ISO_8859_1);
        assertThatThrownBy(() -> parse(OWN)).hasMessageContaining("is not UTF-8");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''          | {{#page}}             | {{/page}}             | 3500 | at most 16 levels
            {{=<% %>=}} | <%^page%>             | <%/page%>             | 17   | at most 16 levels
            ''          | {{#plain.next_lines}} | {{/plain.next_lines}} | 40   | a list inside a list
            ''          | {{#entrySet}}         | {{/entrySet}}         | 15   | a list inside a list
            ''          | {{next}}              | ''                    | 300  | could exceed 1 MiB
            """)
    void refusesATemplateBeyondTheLimits(String start, String open, String close, int times, String message)
            throws IOException {
        Files.writeString(
                directory.resolve("body.mustache"), start + "[\"" + open.repeat(times) + close.repeat(times) + "\"]");

        assertThatThrownBy(() -> parse(OWN)).hasMessageContaining(message);
    }

    @Test
    void aShortHostNameGetsTheSendersDomain() {
        assertThat(EmailReader.qualified("pod-0", "\"Ops\" <a@example.org>")).isEqualTo("pod-0.example.org");
        assertThat(EmailReader.qualified("host.test", "a@example.org")).isEqualTo("host.test");
    }
}
