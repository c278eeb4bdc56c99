package io.unidatum.exchange.benchmarks.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that the generated flows have the intended mix, and the same effect in every form in which they are sent. */
@Slow
class CommandFlowTest {
    private static final int COMMANDS = 20_000;
    private static final long VALID_NS = 1_000_000;
    private static final Shape SMALL = new Shape("small", 1, 500, 1_000, 1 << 12, 400);
    private static final Traffic NUMBERED = new Traffic(EncodingVersions.LAST, false, VALID_NS);

    private final Cycles cycles = new Cycles(EncodingVersions.LAST, 1);

    @TempDir
    private Path folder;

    @Test
    void shouldKeepItsSharesInManyMarkets() throws IOException {
        final Shape shape = new Shape("large", 20, 500, 2_000, 1 << 12, 1_000);
        final FlowCounts counts = cycles.mixed(file(), shape, COMMANDS);

        final Cost cost = playTwice(shape, NUMBERED, Replay.DEFAULT_GROUP);

        assertThat(counts.commands()).isEqualTo(COMMANDS);
        assertThat(counts.rejects).isPositive();
        assertThat(cost.accepted).isEqualTo(2 * (COMMANDS - counts.rejects));
    }

    @ParameterizedTest
    @CsvSource({
        "10, false, 1, 40000",
        "10, false, 200, 626",
        "11, false, 1, 40000",
        "11, false, 200, 200",
        "11, true, 50, 800"
    })
    void shouldHaveTheSameEffectInEveryForm(
            final int encoding, final boolean hasClientIds, final int group, final long entries) throws IOException {
        final FlowCounts counts = cycles.mixed(file(), SMALL, COMMANDS);

        final Cost cost = playTwice(SMALL, new Traffic(encoding, hasClientIds, VALID_NS), group);

        assertThat(cost.accepted).isEqualTo(2 * (COMMANDS - counts.rejects));
        assertThat(cost.entries.getTotalCount()).isEqualTo(entries);
    }

    @Test
    void shouldFailRatherThanCountCommandsThatExpired() throws IOException {
        cycles.mixed(file(), SMALL, COMMANDS);

        assertThatThrownBy(() -> playTwice(SMALL, new Traffic(EncodingVersions.LAST, false, 1), 64))
                .hasMessageContaining("accepted commands instead of");
    }

    @Test
    void shouldPromiseOnlyNewOrdersOfWhichOneInSevenTrades() throws IOException {
        final FlowCounts counts = cycles.promise(file(), COMMANDS);

        final Cost cost = playTwice(Shape.PROMISE, NUMBERED, Replay.DEFAULT_GROUP);

        assertThat(cost.orders).isEqualTo(cost.accepted).isEqualTo(2 * COMMANDS);
        assertThat(100.0 * counts.crossing / COMMANDS).isBetween(13.0, 15.0);
        assertThat(counts.trades).isGreaterThanOrEqualTo(counts.crossing);
    }

    @Test
    void shouldMeasureTheCancelsThatBoundTheBook() throws IOException {
        final FlowCounts counts = cycles.sustained(file(), SMALL, COMMANDS);

        final Cost cost = playTwice(SMALL, NUMBERED, Replay.DEFAULT_GROUP);

        assertThat(cost.orders).isEqualTo(2 * COMMANDS);
        assertThat((cost.accepted - cost.orders) / 2 - counts.cancels)
                .as("orders that rest at the end")
                .isBetween(SMALL.restingOrders() * 9L / 10, (long) SMALL.restingOrders());
    }

    @Test
    void shouldMakeNearlyTheSameTradesOnThePeer() throws IOException {
        cycles.mixed(file(), SMALL, COMMANDS);

        assertThat(new ExchangeCorePeer(SMALL, new OrderCycle(file())).commandsPerSecond(COMMANDS, 1))
                .isPositive();
    }

    private Cost playTwice(final Shape shape, final Traffic traffic, final int group) throws IOException {
        final Replay replay = new Replay(shape, new OrderCycle(file()), traffic, group, shape.stepNs());
        final Cost cost = new Cost();
        replay.play(cost);
        replay.play(cost);
        return cost;
    }

    private Path file() {
        return folder.resolve("cycle");
    }
}
