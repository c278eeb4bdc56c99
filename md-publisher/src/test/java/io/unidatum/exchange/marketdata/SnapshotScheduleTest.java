package io.unidatum.exchange.marketdata;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.protocol.FeedLayout;
import io.unidatum.exchange.sbe.common.Side;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SnapshotScheduleTest {
    private static final int DEPTH = FeedLayout.MAX_SNAPSHOT_LEVELS;
    private static final int REPEATS_PER_ROUND = SnapshotSchedule.REPEATED_LEVELS_PER_ROUND / DEPTH;

    private final SnapshotSchedule schedule = new SnapshotSchedule();
    private final List<Market> markets = new ArrayList<>();
    private long nowNs;

    @Test
    void shouldRepeatEverySmallBookInEveryRound() {
        addMarkets(100, 10);

        assertThat(round()).isEqualTo(markets);
        assertThat(round()).isEqualTo(markets);
    }

    @Test
    void shouldSpreadRepeatsOfDeepBooksOverSeveralRounds() {
        addMarkets(2 * REPEATS_PER_ROUND, DEPTH + 10);

        final List<Market> first = round();

        assertThat(first).hasSize(REPEATS_PER_ROUND);
        assertThat(round()).hasSize(REPEATS_PER_ROUND).doesNotContainAnyElementsOf(first);
    }

    @Test
    void shouldNotDelayASnapshotThatReceiversNeed() {
        addMarkets(2 * REPEATS_PER_ROUND, DEPTH + 10);
        final List<Market> sent = round();
        final Market shortened = sent.get(0);
        final Market busy = sent.get(1);
        final Market improved = sent.get(2);

        change(shortened, DEPTH, -1);
        for (int i = 0; i < DEPTH; i++) {
            change(busy, DEPTH, 1);
        }
        change(improved, 2 * DEPTH, 1);

        assertThat(round()).contains(shortened, busy).doesNotContain(improved);
    }

    private void addMarkets(final int count, final int levels) {
        for (int id = 1; id <= count; id++) {
            final Market market = new Market(id, "M" + id);
            for (int price = 1; price <= levels; price++) {
                change(market, price, 1);
            }
            markets.add(market);
        }
        schedule.start(nowNs);
    }

    private static void change(final Market market, final long price, final int orders) {
        market.onBookEvent(market.sequence() + 1, 0);
        market.changeLevel(Side.BUY, price, orders, orders);
    }

    private List<Market> round() {
        final List<Market> sent = new ArrayList<>();
        for (int turn = 0; turn < markets.size(); turn++) {
            final Market market = schedule.poll(nowNs, markets);
            if (market != null) {
                schedule.onSent(market);
                sent.add(market);
            }
            nowNs += SnapshotSchedule.ROUND_NS / markets.size();
        }
        return sent;
    }
}
