package io.unidatum.exchange.apitests.page;

import static io.unidatum.exchange.apitests.page.PageMarket.MAKER;
import static io.unidatum.exchange.apitests.page.PageMarket.TRADER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.apitests.fixtures.RestClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the page at two laptop screen sizes and one phone size, with a coin whose prices and quantities have many
 * digits.
 */
abstract class PageScreenCases extends PageCases {
    private static final String IS_BUTTON_IN_SIGHT = """
            document.querySelector('#ticket').scrollTop = 0;
            const button = document.querySelector('order-ticket .send button');
            const { left, width, top, bottom } = button.getBoundingClientRect();
            return [top + 2, bottom - 2].every((y) => document.elementFromPoint(left + width / 2, y) === button);
            """;

    private static final String IS_FORM_CUT_FOR_MARKETS = """
            const { ticket, markets } = document.querySelector('main').children;
            return markets.offsetHeight > 0 && ticket.scrollHeight > ticket.clientHeight + 1;
            """;

    private static final String CROWDED_ROWS = """
            const boxOfText = (cell) => {
              const range = new Range();
              range.selectNodeContents(cell);
              return range.getBoundingClientRect();
            };
            return [...document.querySelectorAll('order-book .row')].filter((row) => {
              const boxes = [...row.children].filter((cell) => cell.offsetWidth > 0).map(boxOfText);
              return row.scrollWidth > row.clientWidth
                || boxes.slice(1).some((box, i) => box.left < boxes[i].right + 4);
            }).map((row) => row.innerText);
            """;

    private static final String IS_LEGEND_ABOVE_CANDLES = """
            const box = (selector) => document.querySelector(`price-chart ${selector}`).getBoundingClientRect();
            return box('.legend').bottom <= box('.canvas').top;
            """;

    private static final String STATUS_ROWS_WITH_LABEL = """
            document.querySelector('#simulated').hidden = false;
            const line = document.querySelector('status-line');
            return Math.round(line.offsetHeight / line.querySelector('.price').offsetHeight);
            """;

    /** Lists the cells and the chart's labels that are cut, lie outside their panel, or overlap another. */
    private static final String OBSCURED = """
            const obscured = (panel, selector) => {
              const { left, right } = document.querySelector(panel).getBoundingClientRect();
              const shown = [...document.querySelectorAll(`${panel} ${selector}`)].filter((one) => one.offsetWidth > 0);
              const overlap = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1
                && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;
              return shown.filter((one) => {
                const box = one.getBoundingClientRect();
                return box.left < left || box.right > right || one.scrollWidth > one.clientWidth + 1
                  || shown.some((other) => other !== one && overlap(box, other.getBoundingClientRect()));
              }).map((one) => one.innerText);
            };
            return [...obscured('#orders', 'tbody td'), ...obscured('#chart', '.mark :is(.label, .tag)')];
            """;

    @Test
    void shouldShowEveryKindOfOrderWithoutCoveringAnything() {
        final PageMarket market = PageMarket.ordinary();
        market.trade("60000", "57000", "63000", "60000");
        placeEveryKindOfOrder(market);
        for (final int width : new int[] {1280, 1920, 1120, 390}) {
            final boolean isPhone = width == 390;
            browser.size(width, 800);
            market.open();
            browser.awaitText("#tab-open, #views", isPhone ? "Orders" : "(16)");
            show(isPhone, "chart");
            browser.awaitText(".mark.entry", "60,000.00");
            assertNothingObscured(width + "-chart");

            show(isPhone, "orders");
            browser.click("#tab-positions");
            browser.awaitText("#panel-positions", "Close position");
            assertNothingObscured(width + "-positions");
            browser.click("#tab-open");
            assertThat(browser.text("#panel-open"))
                    .contains("post-only", "until ", "iceberg, shows 0.01", "trailing by 2 %", "OCO with", "inactive");
            assertNothingObscured(width + "-orders");
            for (final int row : new int[] {5, 9, 13}) {
                browser.run("document.querySelector('#panel-open tr:nth-child(%d)').scrollIntoView()".formatted(row));
                browser.saveScreenshot("every-order-" + width + "-orders-" + row);
            }
        }
        for (final String language : List.of("es", "ar")) {
            browser.run("document.cookie = 'language=" + language + "'");
            browser.size(1280, 800).open(url("?account=" + TRADER + "&market=" + market.coin() + "-USD"));
            browser.awaitText("#tab-open", "(16)");
            browser.awaitText(".mark.entry", "60");
            assertNothingObscured("1280-" + language);
        }
    }

    private static void placeEveryKindOfOrder(final PageMarket market) {
        market.limit(MAKER, "sell", "0.02", "60000");
        final String orders = """
                buy "type":"limit","price":60000,"take_profit":{"price":62500},"stop_loss":{"stop_price":57500}
                buy "type":"limit","price":58000,"take_profit":{"price":62000},"stop_loss":{"stop_price":57000}
                buy "type":"limit","price":59000.5
                buy "type":"limit","price":59100,"post_only":true
                sell "type":"limit","price":61000,"time_in_force":"GTD","expire_time":"%s"
                sell "type":"limit","price":61500,"display_quantity":0.01
                sell "type":"stop","stop_price":58500
                sell "type":"stop_limit","stop_price":58400,"price":58300
                sell "type":"take_profit","stop_price":62800
                sell "type":"trailing_stop","trailing_bps":200
                """.formatted(Instant.now().plus(Duration.ofDays(3)));
        orders.lines().map(line -> line.split(" ")).forEach(order -> market.place(TRADER, order[0], "0.07", order[1]));
        final String oco = """
                {"symbol":"%s/USD","side":"sell","quantity":0.05,"price":63000,"stop_price":57200}
                """.formatted(market.coin());
        new RestClient(PORT).as(TRADER).post("/api/v1/orders/oco", oco);
    }

    private static void show(final boolean isPhone, final String view) {
        if (isPhone) {
            browser.click("#views [data-view=" + view + "]");
        }
    }

    private static void assertNothingObscured(final String screen) {
        browser.saveScreenshot("every-order-" + screen);
        assertThat((List<?>) browser.run(OBSCURED)).as(screen).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1366, 650", "1536, 730", "390, 664"})
    void shouldTradeACheapCoinWithTheOrderButtonInSight(final int width, final int height) {
        final PageMarket market = PageMarket.cheap();
        market.trade("0.00001241", "0.00001242");
        for (int level = 0; level < 5; level++) {
            market.limit(MAKER, "sell", "4301234566", "0.0000" + (1243 + level));
            market.limit(MAKER, "buy", "4301234566", "0.0000" + (1241 - level));
        }
        final String screen = width + "x" + height;
        browser.size(width, height);
        market.open();
        browser.awaitText(".bids", "0.00001239");
        browser.awaitText(".asks", "4.301B");
        await("the starting price").until(() -> browser.run("return document.querySelector('#ticket-price').value")
                .toString()
                .startsWith("0.0000124"));
        assertThat((List<?>) browser.run(CROWDED_ROWS)).isEmpty();

        browser.type("#ticket-quantity", "25000000");
        browser.click(".bids [role=option]");
        browser.awaitText(".send", "Buy 25,000,000 " + market.coin() + " at 0.00001241");
        browser.click("[data-best=asks]");
        browser.click("[name=exits]");
        browser.type("#ticket-take_profit", "0.00001244");
        browser.type("#ticket-stop_loss", "0.00001240");
        browser.awaitText(".sums", "Stop-loss");
        await("the form to get its height").until(() -> !(Boolean) browser.run(IS_FORM_CUT_FOR_MARKETS));
        assertThat(browser.run(IS_BUTTON_IN_SIGHT)).isEqualTo(true);
        browser.saveScreenshot(screen + "-form");

        browser.click(".send button");
        browser.awaitText("#notices", "Bought 25,000,000 " + market.coin() + " at 0.00001243");
        assertThat(browser.run(IS_BUTTON_IN_SIGHT)).as("beside a notice").isEqualTo(true);
        if (width < height) {
            browser.saveScreenshot(screen + "-notice");
            browser.click("#views [data-view=orders]");
            browser.awaitText("#panel-open", "0.00001240");
            browser.saveScreenshot(screen + "-orders");
            browser.click("#views [data-view=chart]");
            browser.awaitText(".legend", "Close 0.0000124");
            assertThat(browser.run(IS_LEGEND_ABOVE_CANDLES)).isEqualTo(true);
            assertThat(browser.run(STATUS_ROWS_WITH_LABEL)).isEqualTo(1L);
        }
        browser.awaitText(".mark.entry", "Entry price 0.00001243 · P&L 0.00 USD");
        final Object labels = browser.run("return document.querySelector('price-chart').chart.axes[1]._splits"
                + ".map((price) => price.toFixed(8))");
        assertThat((List<?>) labels).hasSizeGreaterThan(1).doesNotHaveDuplicates();
        assertThat(browser.run("return document.documentElement.scrollWidth")).isEqualTo((long) width);
        assertThat((List<?>) browser.run(OBSCURED)).isEmpty();
        browser.saveScreenshot(screen + "-chart");
    }
}
