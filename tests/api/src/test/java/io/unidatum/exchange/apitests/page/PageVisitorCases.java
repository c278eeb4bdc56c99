package io.unidatum.exchange.apitests.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.gateway.EdgeGateway;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;

/** Tests the first screen of a visitor who is not logged in. */
abstract class PageVisitorCases extends PageCases {
    private static final String OUT_OF_SIGHT = """
            return ['price-chart .u-over', '.sides', '#ticket-price', '#start', '.asks'].filter((selector) => {
              const element = document.querySelector(selector);
              const { left, right, top, bottom } = (element ?? document.body).getBoundingClientRect();
              return !element?.contains(document.elementFromPoint((left + right) / 2, (top + bottom) / 2));
            }).join();
            """;

    @ParameterizedTest
    @CsvSource({"1440, 900", "390, 844", "390, 664"})
    void shouldShowTheChartAndTheOrderForm(final int width, final int height) {
        final PageMarket market = PageMarket.ordinary();
        market.trade("100", "101");
        browser.size(width, height).open(url("?market=" + market.coin() + "-USD"));
        browser.awaitText(".state", "Live");

        await().untilAsserted(() -> assertThat(browser.run(OUT_OF_SIGHT)).isEqualTo(""));
        assertThat(browser.run("return document.documentElement.scrollWidth")).isEqualTo((long) width);
        assertThat(browser.findings()).isEmpty();
        browser.saveScreenshot("visitor-" + width + "x" + height);
    }

    @Test
    void shouldKeepAVisitorsOrderWithoutSendingIt() {
        final PageMarket market = PageMarket.ordinary();
        browser.open(url("?market=" + market.coin() + "-USD"));
        browser.type("#ticket-price", "90");
        browser.type("#ticket-quantity", "2" + Keys.ENTER);
        await().until(() -> browser.run("return document.activeElement.id"), "start"::equals);
        assertThat(browser.text("#notices")).isEmpty();

        browser.press(Keys.ENTER);

        browser.awaitText(".send", "Buy 2 " + market.coin() + " at 90");
        browser.awaitText("#panel-open", "No open orders");
    }

    @Test
    void shouldDrawFewTradesASecondAsALine() {
        final PageMarket market = PageMarket.ordinary();
        market.trade("100");
        try (EdgeGateway simulated = exchange.gateway(ctx -> ctx.simulatedTraders = true)) {
            browser.open(url(simulated.restPort(), "?market=" + market.coin() + "-USD"));
            browser.awaitText(".intervals [aria-pressed=true]", "1s");
            market.trade("100");
            awaitLine(true);

            browser.click(".intervals [data-kind='1m']");
            awaitLine(false);
            browser.reset();
        }
    }

    private static void awaitLine(final boolean isLine) {
        await().untilAsserted(() -> assertThat(browser.run("return document.querySelector('price-chart').scene.isLine"))
                .isEqualTo(isLine));
    }
}
