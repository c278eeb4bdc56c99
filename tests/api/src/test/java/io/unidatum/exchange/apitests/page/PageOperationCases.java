package io.unidatum.exchange.apitests.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.core.auth.ApiSecrets;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Tests the page during gateway restarts and operator actions. */
abstract class PageOperationCases extends PageCases {
    @Test
    void shouldLabelSimulatedTradersAndStartTheirChartOnSeconds() {
        try (EdgeGateway simulated = exchange.gateway(ctx -> ctx.simulatedTraders = true)) {
            browser.open(url(simulated.restPort(), "?market=DEC-USD"));
            browser.awaitText("#simulated:not([hidden])", "Simulated traders");
            browser.awaitText(".intervals [aria-pressed=true]", "1s");
            browser.reset();
        }
    }

    @Test
    void shouldNotLabelAnOldBookAsLiveAndReconnectByItself() {
        new RestClient(PORT).as(1006).order("sell", "1", "120");
        final int port = FreePorts.basePort(1);
        try (EdgeGateway gateway = exchange.gateway(ctx -> ctx.restPort = port)) {
            browser.open(url(gateway.restPort(), "?account=1005&market=DEC-USD"));
            browser.awaitText(".asks", "120.00");
        }
        browser.awaitText(".state", "Not live");
        browser.awaitText("order-book .spread", "Not live");
        browser.awaitText("price-chart.old", "Depth");
        browser.awaitText("market-table.old", "DEC/USD");

        try (EdgeGateway restarted = exchange.gateway(ctx -> ctx.restPort = port)) {
            new RestClient(restarted.restPort()).as(1006).order("sell", "1", "119");
            browser.awaitText(".state", "Live");
            browser.awaitText(".asks", "119.00");
            browser.awaitText("price-chart:not(.old)", "Depth");
            browser.awaitText("market-table:not(.old)", "DEC/USD");
            browser.reset();
        }
    }

    @Test
    void shouldShowTheExchangesHealthToOperators() {
        browser.open(url("operator"));
        browser.awaitText("#status", "orders are accepted");
        browser.awaitText("#readers", "Orders and balances");
        assertThat(browser.findings()).isEmpty();
    }

    @Test
    void shouldShowOperatorsChangesWithoutReloading() {
        browser.open(url("?account=1005&market=DEC-USD"));
        browser.awaitText("market-table", "DEC/BTC");
        exchange.operate(TestCommands.createInstrument(5, "ETH/BTC", 4, 3, 100, 1_000_000, 100_000_000));
        browser.awaitText("market-table", "ETH/BTC");

        browser.press("m");
        browser.press("btc", Keys.ARROW_DOWN);
        browser.press(Keys.ARROW_DOWN);
        browser.press(Keys.ENTER);
        browser.awaitText("market-list", "DEC/BTC");
        exchange.operate(TestCommands.setInstrumentStatus(4, InstrumentStatus.HALTED));
        browser.awaitText(".phase", "only cancel orders");
        browser.awaitText("#markets", "DEC/BTC\nHalted");
    }

    @Test
    void shouldSignWithAnApiKeyOutsideDevelopmentMode() {
        try (EdgeGateway production = exchange.gateway(ctx -> ctx.testAccounts = false)) {
            final long key = exchange.createApiKey(1007, true, true);
            browser.open(url(production.restPort(), "?account=1007&market=DEC-USD"));
            browser.awaitText("sign-in", "Log in to trade");
            browser.awaitText(".state", "Live");
            assertThat(browser.text("account-menu")).doesNotContain("Second trader", "Test account");
            assertThat(browser.run("return document.querySelector('#simulated').offsetWidth"))
                    .isEqualTo(0L);
            browser.click("#header-log-in");
            browser.type("#key-id", Long.toString(key));
            browser.type(
                    "#key-secret", HexFormat.of().formatHex(new ApiSecrets(Exchange.MASTER_SECRET).secretOf(key, 1)));
            browser.click("#log-in .submit");
            browser.click("#tab-open");
            browser.type("#ticket-price", "90");
            browser.type("#ticket-quantity", "1");
            browser.awaitText(".sums", "Holds");
            browser.click("order-ticket form .submit");
            browser.awaitText("#panel-open", "90");
            assertThat(browser.run("return JSON.stringify({...localStorage, ...sessionStorage})")
                            .toString())
                    .doesNotContain(Long.toString(key));
            browser.reset();
        }
    }
}
