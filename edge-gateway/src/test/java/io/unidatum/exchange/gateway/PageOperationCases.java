package io.unidatum.exchange.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.gateway.auth.ApiSecrets;
import io.unidatum.exchange.node.TestCommands;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import java.util.HexFormat;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.openqa.selenium.Keys;

/** The page while the exchange fails and operators change it. The last case ends development mode. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class PageOperationCases extends PageCases {
    @Test
    @Order(1)
    void shouldNotCallAnOldBookLiveAndComeBackByItself() {
        new RestClient(PORT).as(1006).order("sell", "1", "120");
        browser.open(url("?account=1005&market=DEC-USD"));
        browser.awaitText(".asks", "120.00");

        gateway.close();
        browser.awaitText(".state", "Not live");
        browser.awaitText("order-book .spread", "Not live");

        startGateway(true);
        new RestClient(PORT).as(1006).order("sell", "1", "119");
        browser.awaitText(".state", "Live");
        browser.awaitText(".asks", "119.00");
    }

    @Test
    @Order(2)
    void shouldGoOnOverTheLossOfTheLeader() {
        browser.open(url("?account=1005&market=DEC-USD"));
        browser.awaitText(".asks", "119.00");
        final int leader = exchange.cluster().awaitLeader();
        exchange.cluster().stop(leader);

        browser.click(".asks [role=option]:last-child");
        browser.awaitText(".sums", "Holds");
        browser.click("order-ticket form .submit");
        browser.awaitText("dialog", "19 % above the market price 100.");
        browser.click("dialog .submit");
        browser.awaitText("#notices", "Bought 1 DEC at 119");
        browser.awaitText(".bids, .asks", "120.00");
        browser.click("#tab-funds");
        browser.awaitText("#panel-funds", "10,001");
        exchange.cluster().start(leader);
    }

    @Test
    @Order(3)
    void shouldShowOperatorsHowTheExchangeIs() {
        browser.size(1440, 900).open(url("operator"));
        browser.awaitText("#status", "orders are accepted");
        browser.awaitText("#readers", "Orders and balances");
        assertThat(browser.findings()).isEmpty();
    }

    @Test
    @Order(4)
    void shouldShowWhatOperatorsChangeWithoutBeingLoadedAgain() {
        browser.size(1440, 900).open(url("?account=1005&market=DEC-USD"));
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
    }

    @Test
    @Order(5)
    void shouldSignWithAnApiKeyOutsideDevelopmentMode() {
        gateway.close();
        startGateway(false);
        final long key = exchange.createApiKey(1007, true, true);
        browser.size(1440, 900).open(url("?account=1007&market=DEC-USD"));
        browser.awaitText("sign-in", "API key");
        assertThat(browser.text("account-menu")).doesNotContain("Second trader", "Test account");
        browser.type("#key-id", Long.toString(key));
        browser.type("#key-secret", HexFormat.of().formatHex(new ApiSecrets(Exchange.MASTER_SECRET).secretOf(key, 1)));
        browser.click("sign-in .submit");
        browser.click("#tab-open");
        browser.type("#ticket-price", "90");
        browser.type("#ticket-quantity", "1");
        browser.awaitText(".sums", "Holds");
        browser.click("order-ticket form .submit");
        browser.awaitText("#panel-open", "90");
        assertThat(browser.run("return JSON.stringify({...localStorage, ...sessionStorage})")
                        .toString())
                .doesNotContain(Long.toString(key));
    }
}
