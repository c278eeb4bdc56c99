package io.unidatum.exchange.gateway.core.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.postgres.RowsRead;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.runtime.postgres.PagingPlannerSettings;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Slow;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Compares one-second candles with a plain query, however many of their trades are summed up. */
@Slow
class SecondCandleQueryTest {
    private static final int SECONDS = 100;
    private static final int PAGE = 40;
    private static final long START_NS =
            TimeUnit.SECONDS.toNanos(Instant.parse("2024-01-31T23:59:30Z").getEpochSecond());
    private static final long NOW_NS = START_NS + TimeUnit.SECONDS.toNanos(SECONDS - 1);

    /** The starts of the latest page, and of an old one that lies in two partitions. */
    private static final List<Long> PAGES = List.of(TradingHistory.LATEST, START_NS + TimeUnit.SECONDS.toNanos(10));

    /** Two markets trade 100 times a second each, but not in every seventh second. An earlier release wrote this. */
    private static final String FILL = """
            SELECT ensure_partitions('2024-01-01Z'), ensure_partitions('2024-02-01Z');
            INSERT INTO trades
            SELECT n, n, 1 + n % 2, n, 1 + n * 7919 % 1009, 1 + n % 13, 1 + n % 17, n, n, 1000, 1001,
              0, 0, timestamptz '2024-01-31 23:59:30Z' + n * interval '5 ms', 1 + n % 3 / 2
            FROM generate_series(1, 19999) n WHERE n / 200 % 7 <> 6""";

    private static final String PLAIN = """
            SELECT concat_ws(' ', extract(epoch FROM date_trunc('second', traded_at))::bigint,
              (array_agg(price ORDER BY trade_id))[1], max(price), min(price),
              (array_agg(price ORDER BY trade_id DESC))[1], sum(quantity), sum(notional), count(*),
              sum(quantity) FILTER (WHERE taker_side = 1), sum(notional) FILTER (WHERE taker_side = 1), max(trade_id))
            FROM trades WHERE instrument_id = 1 AND traded_at >= ? AND traded_at < ?
            GROUP BY date_trunc('second', traded_at) ORDER BY 1""";

    private Connection connection;

    @BeforeEach
    void connect() throws SQLException {
        final TestPostgres postgres = TestPostgres.shared();
        connection = postgres.connect(postgres.createDatabase());
        Sql.execute(connection, FILL);
        Sql.execute(connection, PagingPlannerSettings.SETTINGS);
    }

    @AfterEach
    void disconnect() throws SQLException {
        connection.close();
    }

    @Test
    void shouldNotDependOnWhichTradesAreSummedUp() throws SQLException {
        assertPlainCandles();
        // These leave a gap within a second, and the later steps end in the middle of seconds.
        Sql.execute(connection, "SELECT add_trades_to_seconds('[3000,3050)'), add_trades_to_seconds('[3100,3150)')");
        do {
            assertPlainCandles();
        } while (!sumUp(2_531));

        assertThat(Sql.list(connection, "TABLE second_candles_position", row -> row.getString("unsummed_trades")))
                .containsExactly("{[20000,)}");
    }

    @Test
    void shouldNotReadTradesThatAreSummedUp() throws SQLException {
        assertThat(RowsRead.by(connection, () -> read(TradingHistory.LATEST))).isGreaterThan(3_000);

        assertThat(sumUp(20_000)).isFalse();

        for (final String statistics : List.of("SELECT", "ANALYZE")) {
            Sql.execute(connection, statistics);
            for (final long fromNs : PAGES) {
                // The planner may scan all 172 stored seconds, and binary searches turn the times into ids.
                assertThat(RowsRead.by(connection, () -> read(fromNs))).isLessThan(500);
            }
        }
    }

    private void assertPlainCandles() throws SQLException {
        for (final long fromNs : PAGES) {
            final List<Candle> candles = read(fromNs);
            final List<String> expected = Sql.list(
                    connection,
                    PLAIN,
                    row -> row.getString(1),
                    TimeBounds.time(candles.get(0).startNs()),
                    TimeBounds.time(candles.get(PAGE - 1).endNs()));

            assertThat(candles.stream().filter(candle -> candle.trades() > 0).map(SecondCandleQueryTest::text))
                    .isNotEmpty()
                    .containsExactlyElementsOf(expected);
        }
    }

    private boolean sumUp(final int trades) throws SQLException {
        return Sql.is(connection, "SELECT sum_up_seconds(?)", trades);
    }

    private List<Candle> read(final long fromNs) throws SQLException {
        return new CandleQuery(1, CandleInterval.SECOND, fromNs, Long.MAX_VALUE, PAGE, NOW_NS)
                .read(connection, List.of());
    }

    private static String text(final Candle candle) {
        return "%d %d %d %d %d %d %d %d %d %d %d"
                .formatted(
                        TimeUnit.NANOSECONDS.toSeconds(candle.startNs()),
                        candle.open(),
                        candle.high(),
                        candle.low(),
                        candle.close(),
                        candle.volume(),
                        candle.quoteVolume(),
                        candle.trades(),
                        candle.takerBuyVolume(),
                        candle.takerBuyQuoteVolume(),
                        candle.lastTradeId());
    }
}
