package io.unidatum.exchange.marketdata;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.protocol.FeedLayout;
import io.unidatum.exchange.sbe.common.Side;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BookSnapshotScheduleTest {
    private static final int DEPTH = FeedLayout.MAX_SNAPSHOT_LEVELS;
    private static final int REPEATS_PER_ROUND = BookSnapshotSchedule.REPEATED_LEVELS_PER_ROUND / DEPTH;

    private final BookSnapshotSchedule schedule = new BookSnapshotSchedule();
    private final List<PublishedMarket> markets = new ArrayList<>();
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

        final List<PublishedMarket> first = round();

        assertThat(first).hasSize(REPEATS_PER_ROUND);
        assertThat(round()).hasSize(REPEATS_PER_ROUND).doesNotContainAnyElementsOf(first);
    }

    @Test
    void shouldNotDelayASnapshotThatReceiversNeed() {
        addMarkets(2 * REPEATS_PER_ROUND, DEPTH + 10);
        final List<PublishedMarket> sent = round();
        final PublishedMarket shortened = sent.get(0);
        final PublishedMarket busy = sent.get(1);
        final PublishedMarket improved = sent.get(2);

        change(shortened, DEPTH, -1);
        for (int i = 0; i < DEPTH; i++) {
            change(busy, DEPTH, 1);
        }
        change(improved, 2 * DEPTH, 1);

        assertThat(round()).contains(shortened, busy).doesNotContain(improved);
    }

    private void addMarkets(final int count, final int levels) {
        for (int id = 1; id <= count; id++) {
            final PublishedMarket market = new PublishedMarket(id, "M" + id);
            for (int price = 1; price <= levels; price++) {
                change(market, price, 1);
            }
            markets.add(market);
        }
        schedule.start(nowNs);
    }

    private static void change(final PublishedMarket market, final long price, final int orders) {
        market.onBookEvent(market.sequence() + 1, 0);
        market.changeLevel(Side.BUY, price, orders, orders);
    }

    private List<PublishedMarket> round() {
        final List<PublishedMarket> sent = new ArrayList<>();
        for (int turn = 0; turn < markets.size(); turn++) {
            final PublishedMarket market = schedule.poll(nowNs, markets);
            if (market != null) {
                schedule.onSent(market);
                sent.add(market);
            }
            nowNs += BookSnapshotSchedule.ROUND_NS / markets.size();
        }
        return sent;
    }
}
