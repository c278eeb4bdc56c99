package io.unidatum.exchange.client.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.protocol.MemberEndpoints;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemberRotationTest {
    private final MemberEndpoints first = new MemberEndpoints(0, "127.0.0.1", 9000);
    private final MemberEndpoints second = new MemberEndpoints(1, "127.0.0.1", 9000);
    private final MemberRotation rotation = new MemberRotation(List.of(first, second), 1, 1);

    @Test
    void shouldTryEveryMemberBeforeConcludingThatTheAvailableOnesAreTrimmed() {
        rotation.onLost(first, "trimmed", true, false);
        assertThat(rotation.areAllAvailableTrimmed()).isFalse();

        rotation.onLost(second, "no response", false, false);
        assertThat(rotation.areAllAvailableTrimmed()).isTrue();
        assertThat(rotation.areAllTrimmed()).isFalse();
    }

    @Test
    void shouldNotMistakeAnUnreachableClusterForATrimmedOne() {
        rotation.onLost(first, "no response", false, false);
        rotation.onLost(second, "no response", false, false);

        assertThat(rotation.areAllAvailableTrimmed()).isFalse();
    }

    @Test
    void shouldTryATrimmedMemberAgainAfterTheReaderHasAdvanced() {
        rotation.onFollowing(second);
        rotation.onLost(first, "trimmed", true, false);
        rotation.onLost(second, "stopped", false, true);
        rotation.onLost(second, "no response", false, false);

        assertThat(rotation.areAllAvailableTrimmed()).isFalse();
    }
}
