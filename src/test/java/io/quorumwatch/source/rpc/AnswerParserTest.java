package io.quorumwatch.source.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.source.exposition.PageResult;
import io.quorumwatch.source.exposition.Sample;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AnswerParserTest {

    private final AnswerParser parser = new AnswerParser(Set.of("number", "topics", "accessList"), result -> result);

    private PageResult read(String body, int piece) {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        parser.reset();
        for (int at = 0; at < bytes.length; at += piece) {
            var unused = parser.accept(bytes, at, Math.min(bytes.length, at + piece));
        }
        return parser.finish();
    }

    private List<String> samples(String body) {
        PageResult whole = read(body, Integer.MAX_VALUE / 2);
        assertThat(read(body, 1)).as("the same in pieces").isEqualTo(whole);
        assertThat(whole.failure()).isNull();
        return whole.page().samples().stream().map(AnswerParserTest::text).toList();
    }

    private static String text(Sample sample) {
        return sample.name().substring("rpc_".length()) + sample.labels() + " " + (long) sample.value();
    }

    @Test
    void readsEachAnswerOfABatchWithTheFieldsThatAreWanted() {
        assertThat(samples("""
                [{"jsonrpc": "2.0", "id": "one", "result": {"number": "0x1", "hash": "0x2", "transactions": [{"number": "0x9"}]}},
                 {"jsonrpc": "2.0", "result": [{"topics": ["0xa", "0xb"], "number": "0x3"}, {"topics": []}], "id": "two"},
                 {"jsonrpc": "2.0", "id": 3, "result": "0x385"}]
                """))
                .containsExactly(
                        "answer{id=\"one\"} 1",
                        "result{id=\"one\",number=\"0x1\"} 1",
                        "answer{id=\"two\"} 2",
                        "result{id=\"two\",topics=\"0xa 0xb\",number=\"0x3\"} 1",
                        "result{id=\"two\"} 1",
                        "answer{id=\"3\"} 1",
                        "result{id=\"3\",value=\"0x385\"} 1");
    }

    @Test
    void nothingIsAnAnswerTooAndAnErrorIsNone() {
        assertThat(samples("""
                [{"id": "a", "result": null}, {"id": "b", "result": []}, {"id": "c", "error": {"code": -32000, "message": "unknown block"}},
                 {"id": "d", "error": "rate limited"}, {"id": "e", "error": {}}, {"id": "f"}, {"id": "g", "error": null, "result": true}]
                """))
                .containsExactly(
                        "answer{id=\"a\",null=\"true\"} 0",
                        "answer{id=\"b\"} 0",
                        "error{id=\"c\",message=\"unknown block\"} -32000",
                        "error{id=\"d\",message=\"rate limited\"} 0",
                        "error{id=\"e\",message=\"\"} 0",
                        "answer{id=\"g\"} 1",
                        "result{id=\"g\",value=\"true\"} 1");
    }

    @Test
    void aFieldWithThingsInItHasAllTheirTexts() {
        assertThat(
                        samples(
                                "{\"id\": \"t\", \"result\": {\"accessList\": [{\"address\": \"0x42\", \"storageKeys\": [\"0x01\", \"0x03\"]}]}}"))
                .containsExactly("answer{id=\"t\"} 1", "result{id=\"t\",accessList=\"0x42 0x01 0x03 ;\"} 1");
    }

    @Test
    void severalBodiesInARowAreOnePage() {
        assertThat(
                        samples(
                                "{\"id\": \"a\", \"result\": null}[{\"id\": \"b\", \"result\": null}]\n{\"id\": \"c\", \"result\": null}"))
                .hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[]",
                "{}",
                "{\"message\": \"no Route matched\"}",
                "<html>",
                "[{\"id\": \"a\", \"result\": {}",
                "\"x\""
            })
    void whatIsNoAnswerIsNoPage(String body) {
        assertThat(read(body, 7).failure()).isEqualTo(ScrapeFailure.BAD_BODY);
    }

    @Test
    void resultsWithoutEndAreGivenUpBeforeTheyFillTheMemory() {
        String many = IntStream.range(0, 40_000)
                .mapToObj(i -> "{\"number\":" + i + "},")
                .collect(Collectors.joining("", "{\"id\": \"a\", \"result\": [", ""));
        byte[] bytes = many.getBytes(StandardCharsets.UTF_8);
        parser.reset();

        assertThat(parser.accept(bytes, 0, bytes.length)).isEqualTo(ScrapeFailure.TOO_MANY_SAMPLES);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"id": "a", "result": {"topics": [ | "TEXT",
        {"id": "a", "result": 1}           | {"id": "TEXT", "result": 1}
        {"id": "a", "result": 1}           | {"id": "a", "result": "TEXT"}
        """)
    void textWithoutEndIsGivenUpBeforeItFillsTheMemory(String start, String repeated) {
        String body = start + repeated.replace("TEXT", "a".repeat(1_000_000)).repeat(50);

        assertThat(read(body, 65_536).failure()).isEqualTo(ScrapeFailure.TOO_LARGE);
    }

    @Test
    void aSingleQuestionGoesWithoutABatch() {
        Question one = new Question("a", "eth_getLogs", List.of(Map.of("blockHash", "0x1"), true, List.of("x")));
        String call =
                "{\"jsonrpc\":\"2.0\",\"id\":\"a\",\"method\":\"eth_getLogs\",\"params\":[{\"blockHash\":\"0x1\"},true,[\"x\"]]}";

        assertThat(Question.body(List.of(one))).isEqualTo(call);
        assertThat(Question.body(List.of(one, one))).isEqualTo("[" + call + "," + call + "]");
    }
}
