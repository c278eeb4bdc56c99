package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.Distribution;
import io.unidatum.exchange.benchmarks.Figures;
import io.unidatum.exchange.benchmarks.Machine;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Entry point of the {@code history} benchmark, which runs in its own JVM. */
public final class HistoryProgram {
    private static final int ROWS = 1_000;
    private static final String SCAN = "SELECT * FROM trades WHERE trade_id >= ? ORDER BY trade_id LIMIT " + ROWS;
    private static final List<String> INTERVALS =
            List.of("1m", "3m", "5m", "15m", "30m", "1h", "2h", "4h", "6h", "8h", "12h", "1d");

    private final Settings settings = Settings.ofEnvironment();
    private final long trades = settings.number("TRADES", 10_000_000, 100_000);
    private final int pages = settings.count("PAGES", 200, 1);

    private HistoryProgram() {}

    /** A query for one page of results. */
    private interface Page {
        /** Fetches the page and returns its row count. */
        int take() throws Exception;
    }

    public static void main(final String[] arguments) throws Exception {
        Machine.print();
        new HistoryProgram().run();
        System.exit(0);
    }

    private void run() throws Exception {
        try (Cleanup cleanup = new Cleanup()) {
            final Path folder = cleanup.folder(settings, "bench-history");
            final RunningExchange exchange = StartedExchange.start(Distribution.own(), folder, Map.of(), cleanup)
                    .running();
            final long startNs = System.nanoTime();
            StoredHistory.fill(exchange, trades, settings.number("DAYS", 1_000, 1));
            System.out.println(
                    trades + " trades stored in " + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs) + " s");
            try (Connection connection = exchange.database()) {
                measure("plain_scan", () -> scan(connection));
            }
            final String market = "/api/v1/market/DEC-USD/trades?limit=" + ROWS;
            measure("trades_newest", () -> get(exchange, market, "\"trade_id\""));
            measure("trades_before", () -> get(exchange, market + "&before=" + trades / 2, "\"trade_id\""));
            measure("trades_after", () -> get(exchange, market + "&after=" + trades / 3, "\"trade_id\""));
            final long timeMs = System.currentTimeMillis() - TimeUnit.DAYS.toMillis(40);
            measure("trades_at_time", () -> get(exchange, market + "&to=" + timeMs, "\"trade_id\""));
            measure("trades_of_a_quiet_market", () -> get(exchange, market.replace("DEC", "BTC"), "\"trade_id\""));
            for (final String interval : INTERVALS) {
                final String path = "/api/v1/candles?symbol=DEC-USD&limit=" + ROWS + "&interval=" + interval;
                measure("candles_" + interval, () -> get(exchange, path, "\"start\""));
            }
        }
    }

    private void measure(final String name, final Page page) throws Exception {
        int rows = 0;
        final long[] times = new long[pages];
        for (int i = -pages / 2; i < pages; i++) {
            final long startNs = System.nanoTime();
            rows = page.take();
            if (i >= 0) {
                times[i] = System.nanoTime() - startNs;
            }
        }
        Arrays.sort(times);
        System.out.println(String.format(
                Locale.ROOT,
                "%-26s %5d rows, p50 %7.2f ms, p90 %7.2f ms",
                name,
                rows,
                times[pages / 2] / 1e6,
                times[pages * 9 / 10] / 1e6));
        Figures.print("history." + name + "_ms", times[pages / 2] / 1e6, "ms");
    }

    /** Runs the baseline query, which reads a page of the same size directly from PostgreSQL by primary key. */
    private int scan(final Connection connection) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(SCAN)) {
            statement.setLong(1, trades / 2);
            int rows = 0;
            try (ResultSet found = statement.executeQuery()) {
                while (found.next()) {
                    for (int i = found.getMetaData().getColumnCount(); i > 0; i--) {
                        found.getObject(i);
                    }
                    rows++;
                }
            }
            return rows;
        }
    }

    private static int get(final RunningExchange exchange, final String path, final String mark) throws Exception {
        final HttpResponse<String> response = exchange.http()
                .send(
                        HttpRequest.newBuilder(URI.create(exchange.restUrl(0) + path))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IllegalStateException(path + ": " + response.body());
        }
        return response.body().split(mark, -1).length - 1;
    }
}
