package io.quorumwatch.source.scrape.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ScrapeFailure;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonListFilterTest {

    private final JsonListFilter filter = new JsonListFilter(new JsonRequest.Keep(Set.of("list", "more"), "yes"));

    @Test
    void keepsTheMatchingItemsHoweverTheBodyIsSplit() {
        String kept = "{'n':[1,{'x':null}],'m':{},'name':'é yes'}";
        String body = "{'a':[{'name':'yes'}],'list':[" + kept + ",7,{'deep':{'name':'yes'}}," + kept
                + "],'z':{'list':[{'n':'yes'}]}}";
        for (int size = 1; size <= body.length(); size++) {
            assertThat(read(body, size)).isEqualTo("{'list':[" + kept + "," + kept + "]}");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "<html>", "7", "{'list':[{'name':'yes'", "{} {}"})
    void aBrokenBodyFailsAndDoesNotAffectTheNext(String body) {
        assertThat(read(body, 3)).isEqualTo("BAD_BODY");
        assertThat(read("{'list':[{'a':'yes'}]}", 3)).isEqualTo("{'list':[{'a':'yes'}]}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "[]", "{'list':null}", "{'list':{'a':{'name':'yes'}}}"})
    void aMissingListDoesNotBecomeAnEmptyOne(String body) {
        assertThat(read(body, 3)).isEqualTo("{}");
    }

    @Test
    void keepsSeveralListsAndTheTopLevelTexts() {
        assertThat(read(
                        "{'time':'now','list':[{'a':'yes'}],'other':['x',{'a':'yes'}],'more':[{'a':'no'},{'b':'yes'}]}",
                        3))
                .isEqualTo("{'time':'now','list':[{'a':'yes'}],'more':[{'b':'yes'}]}");
    }

    @Test
    void limitsBothTheKeptItemsAndASingleItem() {
        assertThat(read("{'list':[" + "{'name':'yes'},".repeat(20_000), 4096)).isEqualTo("TOO_LARGE");
        assertThat(read("{'list':[{'a':[" + "1,".repeat(200_000), 4096)).isEqualTo("TOO_LARGE");
    }

    private String read(String body, int chunkSize) {
        byte[] bytes = body.replace('\'', '"').getBytes(UTF_8);
        filter.reset();
        for (int from = 0; from < bytes.length; from += chunkSize) {
            var unused = filter.accept(bytes, from, Math.min(bytes.length, from + chunkSize));
        }
        ScrapeFailure failure = filter.finish().failure();
        return failure != null
                ? failure.name()
                : UTF_8.decode(filter.take()).toString().replace('"', '\'');
    }
}
