package io.quorumwatch.profile.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.testing.Seeds;
import io.vertx.core.buffer.Buffer;
import java.util.HexFormat;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class EtcdTranscoderTest {

    /** A header, a learner with the highest id, and a field that the agent does not know. */
    private static final String LIST = "0a020807" + "121008ffffffffffffffffff011201612801" + "7801";

    private final EtcdTranscoder transcoder = new EtcdTranscoder();

    @Test
    void aMemberListReadsAsFromTheGateway() {
        assertThat(transcoder.decode(EtcdApi.MEMBERS.path(), hex(LIST))).isEqualTo("""
                {"header":{"cluster_id":"7"},"members":[{"ID":"18446744073709551615","name":"a","isLearner":true}]}""");
    }

    @Test
    void anUnknownAlarmKeepsItsNumber() {
        assertThat(transcoder.decode(EtcdApi.ALARMS.path(), hex("12021002" + "12021009")))
                .isEqualTo("""
                {"alarms":[{"alarm":"CORRUPT"},{"alarm":"9"}]}""");
    }

    @Test
    void aRequestThatWouldChangeSomethingIsNotTranslated() {
        assertThatThrownBy(() -> transcoder.encode("/v3/kv/txn", "{\"success\":[]}"))
                .hasMessageContaining("success is not supported");
        assertThatThrownBy(() -> transcoder.encode(EtcdApi.ALARMS.path(), "{\"action\":\"DEACTIVATE\"}"))
                .hasMessageContaining("DEACTIVATE is not supported");
    }

    @Test
    void aDamagedResponseIsRejectedOrGivesAnObject() {
        Seeds.first(500).forEach(seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            Buffer damaged = hex(LIST);
            damaged.setByte(random.nextInt(damaged.length()), (byte) random.nextInt());
            assertThat(transcoder.decode(EtcdApi.MEMBERS.path(), damaged))
                    .matches(json -> json == null || json.startsWith("{"));
        });
        assertThat(transcoder.decode(EtcdApi.MEMBERS.path(), hex("0b".repeat(60_000))))
                .isNull();
    }

    private static Buffer hex(String digits) {
        return Buffer.buffer(HexFormat.of().parseHex(digits));
    }
}
