package io.unidatum.exchange.apitests.page;

import io.unidatum.exchange.apitests.fixtures.RestClient;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Simulates a market maker and takers for screenshots. The price follows a random walk. */
final class LivelyMarket {
    private static final int LEVELS = 25;
    private static final int PAUSE_MS = 80;

    private final Random random = new Random(7);
    private final RestClient maker;
    private final RestClient taker;
    private final String symbol;
    private final long pauseNs;
    private double price;
    private int step;

    LivelyMarket(final RestClient rest, final String symbol, final double price) {
        this(rest, symbol, price, PAUSE_MS);
    }

    LivelyMarket(final RestClient rest, final String symbol, final double price, final int pauseMs) {
        pauseNs = TimeUnit.MILLISECONDS.toNanos(pauseMs);
        maker = rest.as(1010);
        taker = rest.as(1011);
        this.symbol = symbol;
        this.price = price;
    }

    void run(final int steps) {
        for (int i = 0; i < steps; i++) {
            final double drift = 0.00008 * Math.sin(step++ / 60.0);
            price *= 1 + drift + random.nextGaussian() * 0.00025;
            maker.put("/api/v1/quotes/" + symbol.replace('/', '-'), quote());
            if (random.nextInt(3) > 0) {
                final String side = random.nextDouble() < 0.5 + drift * 2000 ? "buy" : "sell";
                taker.post(
                        "/api/v1/orders",
                        String.format(
                                Locale.ROOT,
                                "{\"symbol\":\"%s\",\"side\":\"%s\",\"type\":\"market\",\"quantity\":%s}",
                                symbol,
                                side,
                                rounded(Math.exp(random.nextGaussian()) * 2)));
            }
            LockSupport.parkNanos(pauseNs);
        }
    }

    private String quote() {
        return "{\"bids\":[" + side(-1) + "],\"asks\":[" + side(1) + "]}";
    }

    private String side(final int direction) {
        final StringBuilder levels = new StringBuilder();
        for (int i = 1; i <= LEVELS; i++) {
            final BigDecimal level = rounded(price * (1 + direction * i * 0.0002));
            levels.append(i == 1 ? "[" : ",[")
                    .append(level)
                    .append(',')
                    .append(rounded(1 + i * random.nextDouble() * 0.6))
                    .append(']');
        }
        return levels.toString();
    }

    private static BigDecimal rounded(final double value) {
        return BigDecimal.valueOf(Math.max(value, 0.01)).setScale(2, RoundingMode.HALF_UP);
    }
}
