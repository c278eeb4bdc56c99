package io.unidatum.exchange.apitests.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.fixtures.web.Browser;
import io.unidatum.exchange.gateway.EdgeGateway;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Measures the page of a market maker with 3,000 orders; {@code make -f Makefile.exchange page-load} runs it. */
@EnabledIfSystemProperty(named = "page.seconds", matches = "[0-9]+")
class TradingPageLoad {
    private static final int ORDERS = 3_000;
    private static final int CHANGES_A_SECOND = 50;

    @Test
    void shouldStayLiveWhileThousandsOfOrdersChange() {
        try (Browser browser = Browser.launch();
                Exchange exchange = Exchange.launch(1);
                EdgeGateway gateway = exchange.gateway(ctx -> ctx.restPort = FreePorts.basePort(1))) {
            final RestClient maker = new RestClient(gateway.restPort()).as(1001);
            new RestClient(gateway.restPort()).as(1002).order("sell", "1", "100");
            maker.order("buy", "1", "100");
            final List<String> ids = new ArrayList<>();
            for (int i = 0; i < ORDERS; i++) {
                ids.add(maker.order("sell", "1", Integer.toString(101 + i % 101))
                        .json()
                        .path("order_id")
                        .asText());
            }
            browser.size(1440, 860).open("http://localhost:" + gateway.restPort() + "/?account=1001&market=DEC-USD");
            browser.awaitText("#tab-open", "(" + ORDERS + ")");
            browser.run("""
                    Object.assign(window, { tasks: [], breaks: 0 });
                    new PerformanceObserver((list) => tasks.push(...list.getEntries().map((task) => task.duration)))
                      .observe({ type: 'longtask' });
                    document.querySelector('order-book').stream.on('state', () => window.breaks++);
                    """);

            final long startNs = System.nanoTime();
            final int changes = Integer.getInteger("page.seconds") * CHANGES_A_SECOND;
            for (int i = 0; i < changes; i++) {
                LockSupport.parkNanos(startNs + TimeUnit.SECONDS.toNanos(i) / CHANGES_A_SECOND - System.nanoTime());
                final String order = "/api/v1/orders/" + ids.get(ORDERS - 1 - i % ORDERS);
                assertThat(maker.put(order, "{\"price\":" + (202 + i / ORDERS % 2 * 101 + i % 101) + "}")
                                .status())
                        .isEqualTo(200);
            }

            TradingPageMemory.print("changes", changes * 1e9 / (System.nanoTime() - startNs), "a second");
            TradingPageMemory.print("tasks_over_50_ms", number(browser, "tasks.length"), "tasks");
            TradingPageMemory.print("longest_of_them", number(browser, "Math.max(0, ...tasks)"), "ms");
            assertThat(number(browser, "breaks"))
                    .as("times that it was not live")
                    .isZero();
        }
    }

    private static double number(final Browser browser, final String expression) {
        return ((Number) browser.run("return " + expression)).doubleValue();
    }
}
