package io.unidatum.exchange.engine.handler.admin;

import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.RejectReason;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that a restored exchange does not reuse ids that were issued before the loss. */
class RaiseIdsTest {
    private final EngineFixture exchange = EngineFixture.opened();

    @BeforeEach
    void fund() {
        exchange.fund(1001, "100", "1000");
        exchange.fund(1002, "100", "1000");
        accept(exchange.operate(c -> c.setWithdrawalRules(DEC, 0, 0, 0, true, "")));
    }

    @Test
    void shouldContinueAboveTheRaisedIds() {
        accept(exchange.operate(c -> c.raiseIds(500, 70, 9)));
        // Values below the current counters are ignored.
        accept(exchange.operate(c -> c.raiseIds(3, 0, 8)));

        assertThat(exchange.limit(1001, Side.SELL, "1", "100").orderId()).isEqualTo(501);
        assertThat(exchange.limit(1002, Side.BUY, "1", "100").orderId()).isEqualTo(502);
        assertThat(exchange.machine.tradeCount()).isEqualTo(71);
        assertThat(exchange.trade(1001, c -> c.requestWithdrawal(DEC, d("1"), 0, "a"))
                        .orderId())
                .isEqualTo(10);
    }

    @Test
    void shouldRecordTheStateThatFollows() {
        exchange.journal.take();
        accept(exchange.operate(c -> c.raiseIds(500, 70, 9)));

        assertThat(exchange.journal.take().toString()).contains("stateHash=");
    }

    @Test
    void shouldRejectOutOfRangeIdsWithoutEffect() {

        assertThat(exchange.operate(c -> c.raiseIds(Long.MAX_VALUE, 0, 0)).reason())
                .isEqualTo(RejectReason.INVALID_LIMIT);
        assertThat(exchange.operate(c -> c.raiseIds(0, -1, 0)).reason()).isEqualTo(RejectReason.INVALID_LIMIT);
        assertThat(exchange.limit(1001, Side.SELL, "1", "100").orderId()).isEqualTo(1);
    }
}
