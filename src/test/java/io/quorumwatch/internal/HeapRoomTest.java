package io.quorumwatch.internal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HeapRoomTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 1_000, 20_000})
    void theRecommendedHeapFitsTheMembersAndHalfOfItDoesNot(int members) {
        long bytes = Long.parseLong(HeapRoom.options(members).replaceAll("\\D", "")) * 1024 * 1024;

        assertThat(HeapRoom.members(bytes)).isGreaterThanOrEqualTo(members);
        assertThat(HeapRoom.members(bytes / 2)).isBetween(0L, members - 1L);
    }
}
