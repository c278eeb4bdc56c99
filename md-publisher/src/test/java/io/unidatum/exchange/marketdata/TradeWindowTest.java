package io.unidatum.exchange.marketdata;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TradeWindowTest {
    private static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long START_NS = 30_000_000 * MINUTE_NS;

    private final TradeWindow window = new TradeWindow();

    @Test
    void isEmptyBeforeTheFirstTrade() {
        assertThat(window.summary())
                .isEqualTo(new WindowSummary(0, 0, 0, BigInteger.valueOf(0), BigInteger.valueOf(0), 0));
        window.advance(12);
        assertThat(window.summary())
                .isEqualTo(new WindowSummary(0, 0, 0, BigInteger.valueOf(0), BigInteger.valueOf(0), 0));
    }

    @Test
    void sumsUpTheTradesOf24Hours() {
        window.onTrade(START_NS, 100, 1, 100);
        window.onTrade(START_NS + 1, 90, 2, 180);
        window.onTrade(START_NS + 5 * MINUTE_NS, 120, 3, 360);

        assertThat(window.summary())
                .isEqualTo(new WindowSummary(100, 120, 90, BigInteger.valueOf(6), BigInteger.valueOf(640), 3));
        assertThat(window.minute(30_000_000))
                .isEqualTo(new MinuteSummary(
                        30_000_000, 100, 100, 90, 90, BigInteger.valueOf(3), BigInteger.valueOf(280), 2));
        assertThat(window.minute(30_000_001)).isNull();
    }

    @Test
    void forgetsAMinuteAfter24Hours() {
        window.onTrade(START_NS, 100, 1, 100);
        window.onTrade(START_NS + MINUTE_NS, 50, 2, 100);

        window.advance(30_000_000 + TradeWindow.MINUTES - 1);
        assertThat(window.summary().tradeCount()).isEqualTo(2);
        window.advance(30_000_000 + TradeWindow.MINUTES);
        assertThat(window.summary())
                .isEqualTo(new WindowSummary(100, 100, 50, BigInteger.valueOf(2), BigInteger.valueOf(100), 1));
        window.advance(30_000_000 + 10 * TradeWindow.MINUTES);
        assertThat(window.summary()).isEqualTo(new WindowSummary(50, 50, 50, BigInteger.ZERO, BigInteger.ZERO, 0));
    }

    @Test
    void opensAtTheLastPriceBeforeItWhenATradeReusesThatMinutesSlot() {
        window.openAt(7);
        window.onTrade(START_NS, 2_900, 1, 2_900);
        window.onTrade(START_NS + 1, 3_000, 1, 3_000);
        assertThat(window.summary().open()).isEqualTo(7);

        window.onTrade(START_NS + TradeWindow.MINUTES * MINUTE_NS, 1_500, 1, 1_500);

        assertThat(window.summary())
                .isEqualTo(new WindowSummary(3_000, 3_000, 1_500, BigInteger.ONE, BigInteger.valueOf(1_500), 1));
    }

    @Test
    void takesOnlyItsOpeningPriceFromATradeThatIsOlderThanTheWindow() {
        window.advance(30_000_000 + TradeWindow.MINUTES);
        window.onTrade(START_NS, 100, 1, 100);
        window.onTrade(START_NS + MINUTE_NS, 70, 1, 70);

        assertThat(window.summary())
                .isEqualTo(new WindowSummary(100, 100, 70, BigInteger.valueOf(1), BigInteger.valueOf(70), 1));
    }

    @Test
    void isTheSameAfterItsMinutesWerePutBackInAnyOrder() {
        window.onTrade(START_NS, 100, 1, 100);
        window.onTrade(START_NS + 7 * MINUTE_NS, 50, 2, 100);
        window.onTrade(START_NS + 9 * MINUTE_NS, 60, 2, 120);

        final TradeWindow restored = new TradeWindow();
        restored.restore(window.minute(30_000_009));
        restored.restore(window.minute(30_000_000));
        restored.restore(window.minute(30_000_007));

        assertThat(restored.summary()).isEqualTo(window.summary());
        assertThat(restored.newestMinute()).isEqualTo(window.newestMinute());
    }

    @Test
    void sumsVolumesBeyond64BitsExactlyAlsoAfterARestartFromRedis() {
        for (int i = 0; i < 10; i++) {
            window.onTrade(START_NS + i / 5 * MINUTE_NS, 100, Long.MAX_VALUE, Long.MAX_VALUE - 1);
        }
        final TradeWindow restored = new TradeWindow();
        for (long minute = 30_000_000; minute <= 30_000_001; minute++) {
            restored.restore(
                    RedisDocuments.parseMinute(Long.toString(minute), RedisDocuments.minute(window.minute(minute))));
        }

        assertThat(window.summary().volume()).hasToString(Long.MAX_VALUE + "0");
        assertThat(window.summary().quoteVolume()).hasToString((Long.MAX_VALUE - 1) + "0");
        assertThat(restored.summary()).isEqualTo(window.summary());
    }
}
