package io.unidatum.exchange.apitests.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.fixtures.web.Browser;
import io.unidatum.exchange.gateway.EdgeGateway;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Measures the page's memory before and after a working day's worth of updates; {@code make -f Makefile.exchange
 * page-memory} runs it.
 */
@EnabledIfSystemProperty(named = "page.minutes", matches = "[0-9]+")
class TradingPageMemory {
    /** Two updates a second for eight hours. */
    private static final long UPDATES = 8 * 3_600 * 2;

    private static final int STEPS = 50;
    private static final int PAUSE_MS = 5;
    private static final double MAX_GROWTH = 1.05;

    @Test
    void shouldNotGrowInADay() {
        final long endNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(Long.getLong("page.minutes"));
        final int port = FreePorts.basePort(1);
        try (Browser browser = Browser.launch();
                Exchange exchange = Exchange.launch(1);
                EdgeGateway gateway = exchange.gateway(ctx -> ctx.restPort = port)) {
            final RestClient rest = new RestClient(gateway.restPort());
            final LivelyMarket market = new LivelyMarket(rest, "ETH/USD", 2_481.5, PAUSE_MS);
            browser.size(1440, 860).open("http://localhost:" + port + "/?account=1011&market=ETH-USD");
            browser.awaitText(".state", "Live");
            browser.run("window.updates = 0; document.querySelector('order-book').market"
                    + ".on('book ticker trades', () => window.updates++)");

            // Warm up until the bounded lists are full.
            run(market, browser, UPDATES / 4, endNs);
            final Browser.Weight before = browser.weigh();
            run(market, browser, UPDATES, endNs);
            final Browser.Weight after = browser.weigh();

            final long updates = updates(browser);
            print("updates", updates, "messages");
            print("heap_before", before.heapBytes() / 1e6, "MB");
            print("heap_after", after.heapBytes() / 1e6, "MB");
            print("nodes_before", before.nodes(), "nodes");
            print("nodes_after", after.nodes(), "nodes");
            print("listeners_after", after.listeners(), "listeners");
            assertThat((double) after.heapBytes()).isLessThan(before.heapBytes() * MAX_GROWTH);
            assertThat((double) after.nodes()).isLessThan(before.nodes() * MAX_GROWTH);
            assertThat(after.listeners()).isLessThanOrEqualTo((long) (before.listeners() * MAX_GROWTH));
            assertThat(updates).as("updates in this time").isGreaterThanOrEqualTo(UPDATES);
        }
    }

    private static void run(final LivelyMarket market, final Browser browser, final long updates, final long endNs) {
        while (updates(browser) < updates && System.nanoTime() < endNs) {
            market.run(STEPS);
        }
    }

    private static long updates(final Browser browser) {
        return (Long) browser.run("return window.updates");
    }

    static void print(final String name, final double value, final String unit) {
        System.out.printf(Locale.ROOT, "FIGURE page.%s %.1f %s%n", name, value, unit);
    }
}
