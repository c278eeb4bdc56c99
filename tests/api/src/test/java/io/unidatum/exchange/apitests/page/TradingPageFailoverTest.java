package io.unidatum.exchange.apitests.page;

import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.testing.Needs;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The trading page while a cluster of three loses its leader. */
@Slow
@Needs({Tool.CHROMIUM, Tool.CHROMEDRIVER})
class TradingPageFailoverTest extends PageCases {
    @BeforeAll
    static void start() {
        launch(3);
    }

    @AfterAll
    static void stop() {
        close();
    }

    @Test
    void shouldSurviveTheLossOfTheLeader() {
        final RestClient seller = new RestClient(PORT).as(1006);
        seller.order("sell", "1", "100");
        new RestClient(PORT).as(1011).order("buy", "1", "100");
        seller.order("sell", "1", "120");
        seller.order("sell", "1", "119");
        browser.open(url("?account=1005&market=DEC-USD"));
        browser.awaitText(".asks", "119.00");
        browser.awaitText("status-line .price", "100.00");
        browser.awaitText("market-table", "100.00");
        exchange.cluster().stop(exchange.cluster().awaitLeader());

        browser.click(".asks [role=option]:last-child");
        browser.awaitText(".sums", "Holds");
        browser.click("order-ticket form .submit");
        browser.awaitText("dialog", "19 % above the market price 100.");
        browser.click("dialog .submit");
        browser.awaitText("#notices", "Bought 1 DEC at 119");
        browser.awaitText(".bids, .asks", "120.00");
        browser.click("#tab-funds");
        browser.awaitText("#panel-funds", "10,001");
    }
}
