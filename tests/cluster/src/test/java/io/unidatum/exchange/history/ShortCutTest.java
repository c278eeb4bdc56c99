package io.unidatum.exchange.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.property.Generators;
import io.unidatum.exchange.testing.property.Property;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the short cut for plain orders with the general path. */
class ShortCutTest {
    private final Map<String, Integer> taken = new TreeMap<>();

    /** This fails for a new encoding version until the short cut has been reviewed for it, and opened. */
    @Test
    void shouldGiveTheSameResultsInTheNewestEncodingVersion() {
        Property.tries(3)
                .check(Generators.seeds(), seed -> NumberedHistory.play(seed, EncodingVersions.LAST, 60, taken));

        assertThat(taken).containsKeys("GTC", "post-only", "cancel by id");
    }

    @Slow
    @ParameterizedTest
    @MethodSource("versionsWithGroups")
    void shouldGiveTheSameResultsForEveryKindOfCommandThatItTakes(final int version) {
        Property.tries(8).check(Generators.seeds(), seed -> NumberedHistory.play(seed, version, 200, taken));

        assertThat(taken)
                .containsOnlyKeys(
                        "GTC",
                        "GTC with fills",
                        "IOC",
                        "IOC with fills",
                        "post-only",
                        "order of a connection",
                        "cancel by id",
                        "cancel by id with fills",
                        "cancel by client order id",
                        "cancel by client order id with fills",
                        "GATEWAY_NUMBER",
                        "CLIENT_NUMBER");
    }

    @Test
    void shouldBeClosedInAnEncodingVersionThatItDoesNotKnow() {
        final ExchangeStateMachine machine = new RandomHistory(
                        1, EncodingVersions.LAST, (buffer, offset, length, first, count, chain, position) -> {})
                .machine();
        assertThat(machine.state().isPlain()).isTrue();

        machine.state().encodingVersion(EncodingVersions.LAST + 1);

        assertThat(machine.state().isPlain()).isFalse();
    }

    static IntStream versionsWithGroups() {
        return IntStream.rangeClosed(EncodingVersions.GROUPS, EncodingVersions.LAST);
    }
}
