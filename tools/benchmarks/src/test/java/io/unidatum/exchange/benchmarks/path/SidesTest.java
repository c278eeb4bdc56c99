package io.unidatum.exchange.benchmarks.path;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.sbe.common.Side;
import java.util.List;
import org.junit.jupiter.api.Test;

class SidesTest {
    @Test
    void shouldRepeatASideUntilItsOrdersAreAccepted() {
        final Sides sides = new Sides();
        assertThat(List.of(sides.next(1), sides.next(1))).containsExactly(Side.SELL, Side.BUY);

        sides.undo(Side.BUY);

        assertThat(List.of(sides.next(1), sides.next(1))).containsExactly(Side.BUY, Side.SELL);
    }
}
