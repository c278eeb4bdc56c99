package io.unidatum.exchange.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.ledger.events.DecListener;
import io.unidatum.exchange.ledger.rows.StartPoint;
import io.unidatum.exchange.sbe.common.BalanceChangeKind;
import io.unidatum.exchange.sbe.common.Side;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests how long a follower lets the media driver rest, with a simulated clock. */
class ReadPaceTest {
    private final ScriptedMarket market = new ScriptedMarket();
    private final BatchExchange exchange = new BatchExchange();
    private JournalFollower follower;
    private long restNs = ReadPace.SHORT_REST_NS;
    private long nowNs;

    @Test
    void shouldRestLongOnlyWhileRoutineTradingGoesOn() {
        start(DecListener.NONE);
        market.trade(1);
        assertThat(restAfter(10)).isEqualTo(ReadPace.LONG_REST_NS);
        assertThat(restAfter(40)).isEqualTo(ReadPace.LONG_REST_NS);
        assertThat(restAfter(40)).isEqualTo(ReadPace.SHORT_REST_NS);
    }

    @Test
    void shouldHurryForAReaderAndForADeposit() {
        start(DecListener.NONE);
        market.trade(1);
        assertThat(restAfter(10)).isEqualTo(ReadPace.LONG_REST_NS);

        follower.hurry(Long.MAX_VALUE - 1);
        assertThat(restAfter(0)).isEqualTo(ReadPace.SHORT_REST_NS);
        market.trade(1);
        assertThat(restAfter(250)).isEqualTo(ReadPace.LONG_REST_NS);

        market.script().balance(BalanceChangeKind.DEPOSIT, 2, 1, 5, 5, 0).end();
        assertThat(restAfter(10)).isEqualTo(ReadPace.SHORT_REST_NS);
    }

    @Test
    void shouldHurryForAMinuteAfterATradeThatIsSettled() {
        start(new DecListener() {});
        market.trade(1);
        assertThat(restAfter(10)).isEqualTo(ReadPace.SHORT_REST_NS);

        market.script().rested(1, 1, Side.SELL, 1, 1).end();
        assertThat(restAfter(59_000)).isEqualTo(ReadPace.SHORT_REST_NS);
        market.cancelAll();
        assertThat(restAfter(1_000)).isEqualTo(ReadPace.LONG_REST_NS);
    }

    private void start(final DecListener listener) {
        follower = new JournalFollower(
                market.journal(),
                exchange,
                LedgerContext.DEFAULT_MAX_BATCH_ROWS,
                new BatchPace(0),
                new ReadPace(newRestNs -> restNs = newRestNs, nowNs),
                new FaultListener(fault -> {}),
                () -> nowNs,
                listener);
        exchange.startFrom(new StartPoint(
                JournalPoint.START, JournalPoint.START, new StartPoint.Known(Map.of(), Map.of(), false, 0)));
        market.open();
        restAfter(0);
        restAfter(1_000);
    }

    /** Advances the clock, reads the whole journal, and returns the driver's rest. */
    private long restAfter(final long ms) {
        nowNs += TimeUnit.MILLISECONDS.toNanos(ms);
        while (follower.doWork() > 0) {
            if (exchange.peek() != null) {
                exchange.release();
            }
        }
        assertThat(follower.received()).isEqualTo(market.journal().end());
        return restNs;
    }
}
