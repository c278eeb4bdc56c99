package io.unidatum.exchange.cli.replay;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.cli.base.BaseCommand;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.rest.MarketStream;
import io.unidatum.exchange.cli.rest.TestTraders;
import io.unidatum.exchange.cli.settings.BindSettings;
import io.unidatum.exchange.cli.settings.DataSettings;
import io.unidatum.exchange.cli.settings.GatewaySettings;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.driver.RestRequest;
import io.unidatum.exchange.driver.VertxRestDriver;
import io.unidatum.exchange.driver.stream.FollowedBook;
import io.unidatum.exchange.protocol.Decimal8;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code exchange replay}: sends a recorded order flow through the running exchange. */
@Command(
        name = "replay",
        description = {
            "Feeds a recorded order flow in LOBSTER's format through the running exchange, with test accounts.",
            "With --book it seeds the order book from the file's first row, and compares the best bid and "
                    + "ask after every message."
        },
        footer = {
            "",
            "The exchange must run with ENABLE_TEST_ACCOUNTS=true, and the order book must be empty; orders "
                    + "of test accounts are cancelled first. Exit code 1 if a row differs or a request was refused."
        })
public final class ReplayCommand extends BaseCommand implements UsesRunningSettings {
    private static final int FULL_DEPTH = 1_000;
    private static final long SETTLE_NS = TimeUnit.SECONDS.toNanos(30);

    @Parameters(
            paramLabel = "FILE",
            description =
                    "LOBSTER message file (CSV): time, type, order id, size, price in " + "1/10,000 dollar, direction.")
    private Path file;

    @Option(names = "--book", paramLabel = "FILE", description = "The matching LOBSTER order book file.")
    private Path bookFile;

    @Option(names = "--symbol", paramLabel = "SYMBOL", defaultValue = "DEC/USD", description = "Instrument to use.")
    private String symbol;

    @Option(
            names = "--size-unit",
            paramLabel = "QUANTITY",
            defaultValue = "1",
            description = "Quantity of one share of the file. Use less if the accounts' balances run out.")
    private String sizeUnit;

    @Option(
            names = "--window",
            paramLabel = "NUMBER",
            defaultValue = "64",
            description = "Requests in flight, 1 to 96. Their order is kept.")
    private int window;

    @Option(
            names = "--rate",
            paramLabel = "NUMBER",
            defaultValue = "0",
            description = "Maximum requests per second; 0: slightly less than MAX_ORDERS_PER_SECOND.")
    private int rate;

    @Option(names = "--keep", description = "Leave the orders that are open at the end.")
    private boolean keep;

    @Mixin
    private DataSettings data;

    @Mixin
    private BindSettings network;

    @Mixin
    private GatewaySettings gateway;

    @Override
    public Integer call() throws IOException {
        final ReplayOptions options = options();
        final PrintWriter out = out();
        final String host = network.connectHost();
        final TopStream tops = new TopStream();
        try (VertxRestDriver rest = VertxRestDriver.pooled(host, gateway.ctx.restPort, 16, UserError::new);
                VertxRestDriver ordered = VertxRestDriver.ordered(host, gateway.ctx.restPort, UserError::new);
                MarketStream stream = MarketStream.connect(host, gateway.ctx.webSocketPort, tops::onMessage)) {
            TestTraders.requireTestAccounts(rest);
            final ReplayedBook book = new ReplayedBook(emptyBook(rest, out));
            stream.subscribe("orderbook", List.of(symbol), 1);
            final String run =
                    "replay" + Integer.toHexString(ThreadLocalRandom.current().nextInt());
            final Translator translator = new Translator(new ReplayAccounts(), symbol, run, options.sizeUnit());
            final ReplayResult result = new Replayer(options, ordered, translator, book, tops, out).run();
            final String problem = problem(rest, book, tops, stream);
            if (!keep) {
                TestTraders.cancelAll(rest, ReplayAccounts.all(), symbol);
            }
            report(out, options, result, problem, tops);
            return result.rowsDiffering() == 0 && result.refused() == 0 && problem.isEmpty() ? 0 : 1;
        }
    }

    private ReplayOptions options() {
        if (!Files.isReadable(file)) {
            throw new UserError(file + " cannot be read");
        }
        if (bookFile != null && !Files.isReadable(bookFile)) {
            throw new UserError(bookFile + " cannot be read");
        }
        if (window < 1 || window > 96) {
            throw new UserError("--window is not 1 to 96: " + window);
        }
        final int effectiveRate = rate > 0 ? rate : Math.max(1, gateway.ctx.maxOrdersPerSecond * 9 / 10);
        try {
            final long unit = Decimal8.parse(sizeUnit);
            if (unit > 0) {
                return new ReplayOptions(file, bookFile, symbol, unit, window, effectiveRate);
            }
        } catch (final NumberFormatException | ArithmeticException ex) {
            // Fall through to the error below.
        }
        throw new UserError("--size-unit is not a positive number of at most 8 decimals: " + sizeUnit);
    }

    /** Cancels the test accounts' orders, waits for the book to be empty and returns its instrument sequence. */
    private long emptyBook(final VertxRestDriver rest, final PrintWriter out) {
        final int cancelled = TestTraders.cancelAll(rest, TestTraders.allAccounts(), symbol);
        if (cancelled > 0) {
            out.printf(
                    "%,d open orders of test accounts in %s were cancelled, since the order book must be empty%n",
                    cancelled, symbol);
        }
        final long deadlineNs = System.nanoTime() + SETTLE_NS;
        awaitMarketData(rest, deadlineNs);
        while (true) {
            final JsonNode now = rest.get("/api/v1/market/" + RestRequest.pathOf(symbol) + "/orderbook?depth=10", 0);
            if (!now.path("bids").isArray() || !now.path("sequence").isIntegralNumber()) {
                throw new IllegalStateException("not an order book: " + now);
            }
            if (now.path("bids").isEmpty() && now.path("asks").isEmpty()) {
                return now.path("sequence").asLong();
            }
            if (System.nanoTime() - deadlineNs > 0) {
                throw new UserError("the book of " + symbol + " is not empty ("
                        + now.path("bids").size() + " bids, "
                        + now.path("asks").size() + " asks and perhaps more): cancel those orders, or name another "
                        + "--symbol");
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
        }
    }

    /** Waits for market data to catch up. It lags the responses, so an earlier read could predate the cancels. */
    private static void awaitMarketData(final VertxRestDriver rest, final long deadlineNs) {
        final JsonNode components =
                rest.call(RestRequest.get("/health", 0)).body().path("components");
        if (components.at("/market_data/status").asText().equals("NOT_CONFIGURED")) {
            return;
        }
        final long wanted = components.at("/gateway/read_model/sequence").asLong();
        while (rest.call(RestRequest.get("/health", 0))
                        .body()
                        .at("/components/market_data/feed_sequence")
                        .asLong(-1)
                < wanted) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new UserError("market data does not follow the exchange: see market_data in its /health");
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
    }

    /** Compares the published book with the one derived from responses. Returns the problem, or an empty string. */
    private String problem(
            final VertxRestDriver rest, final ReplayedBook book, final TopStream tops, final MarketStream stream) {
        final long deadlineNs = System.nanoTime() + SETTLE_NS;
        final FollowedBook published = new FollowedBook();
        while (System.nanoTime() - deadlineNs < 0) {
            final JsonNode now =
                    rest.get("/api/v1/market/" + RestRequest.pathOf(symbol) + "/orderbook?depth=" + FULL_DEPTH, 0);
            if (now.path("sequence").asLong() >= book.sequence()
                    && (tops.publishedSequence() >= book.sequence()
                            || !stream.problem().isEmpty())) {
                published.apply(now);
                break;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
        if (!stream.problem().isEmpty()) {
            return stream.problem();
        }
        if (published.sequence() <= 0 && book.sequence() != 0) {
            return "market data has not caught up in 30 s";
        }
        if (published.sequence() > book.sequence()) {
            return "another client traded " + symbol + " at the same time: instrument sequence " + published.sequence()
                    + ", not " + book.sequence();
        }
        if (!best(book.bids()).equals(published.bids()) || !best(book.asks()).equals(published.asks())) {
            return "the order book over REST differs from the responses";
        }
        return tops.difference();
    }

    private static Map<Long, Long> best(final Map<Long, Long> side) {
        final Map<Long, Long> best = new TreeMap<>(((TreeMap<Long, Long>) side).comparator());
        side.entrySet().stream().limit(FULL_DEPTH).forEach(level -> best.put(level.getKey(), level.getValue()));
        return best;
    }

    private static void report(
            final PrintWriter out,
            final ReplayOptions options,
            final ReplayResult result,
            final String problem,
            final TopStream tops) {
        final double seconds = result.elapsedNs() / 1e9;
        out.printf(
                "%,d messages in %.1f s: %,d requests, %,d skipped (%,d about orders from before the file)%n",
                result.messages(), seconds, result.requests(), result.skipped(), result.unknownOrders());
        out.printf("%,d published order books matched the responses%n", tops.compared());
        if (result.outOfOrder() > 0) {
            out.printf(
                    "%,d requests took effect out of order, because the exchange refused some for a while: "
                            + "lower --rate%n",
                    result.outOfOrder());
        }
        if (result.refused() > 0) {
            out.printf("%,d requests were refused%n", result.refused());
        }
        if (!problem.isEmpty()) {
            out.println("FAILED: " + problem);
        }
        if (options.book() != null) {
            out.printf("%,d rows of %s compared%n", result.rowsCompared(), options.book());
            out.printf("FIGURE replay.rows_differing %d rows%n", result.rowsDiffering());
        }
        out.printf("FIGURE replay.messages_per_second %.0f /s%n", seconds == 0 ? 0 : result.messages() / seconds);
        out.flush();
    }
}
