package io.unidatum.exchange.apitests.page;

import static io.unidatum.exchange.apitests.page.PageMarket.MAKER;
import static io.unidatum.exchange.apitests.page.PageMarket.TAKER;
import static io.unidatum.exchange.apitests.page.PageMarket.TRADER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;
import org.openqa.selenium.interactions.PointerInput.Kind;

/** Tests positions and their stop-losses on the trading page. */
abstract class PageExitCases extends PageCases {
    private PageMarket market;

    @BeforeEach
    void createMarket() {
        market = PageMarket.ordinary();
        market.trade("90", "112", "100");
        browser.size(1366, 650);
    }

    @Test
    void shouldMoveExitsAndKeepTheStopWhenTheTakeProfitIsCancelled() {
        openAt("100.00");
        browser.type("#ticket-price", "99");
        browser.type("#ticket-quantity", "5");
        browser.click("[name=exits]");
        browser.type("#ticket-take_profit", "110");
        browser.type("#ticket-stop_loss", "95" + Keys.ENTER);
        browser.awaitText("#panel-open", "inactive market 95.00");
        browser.awaitText(".mark.inactive", "Stop · inactive");
        browser.saveScreenshot("inactive-exits");

        final long stop = market.limit(TAKER, "sell", "5", "99") - 1;
        browser.awaitText("#panel-open", "GTC market 95.00 5 0 " + stop);
        browser.click(button("Change", stop));
        browser.type("#change-stop_price", "96" + Keys.ENTER);
        browser.awaitText("#panel-open", "market 96.00");
        browser.drag(Kind.MOUSE, ".mark:has([aria-label='Cancel order " + (stop - 1) + "']) button", 0, 20);
        browser.awaitText("#notices", "was moved to 10");

        market.limit(TAKER, "buy", "2", "110");
        browser.awaitText("#panel-open", "market 96.00 3");
        browser.click(button("Cancel", stop - 1));
        browser.awaitText("#notices", "was cancelled: Sell 3 " + market.coin() + " at 10");
        browser.awaitText("#tab-open", "(1)");
        browser.awaitText("#panel-open", "market 96.00 3");
    }

    @Test
    void shouldAskAndWarnWhenATakeProfitTakesItsStopAlong() {
        market.limit(MAKER, "sell", "2", "100");
        final long entry = market.place(TRADER, "buy", "2", """
                "type":"market","take_profit":{"price":110},"stop_loss":{"stop_price":95}""");
        openAt("100.00");
        browser.click(button("Cancel", entry + 1));
        browser.awaitText("dialog", "This also cancels your stop-loss.");
        browser.saveScreenshot("cancel-take-profit");
        browser.click("dialog .submit");
        browser.awaitText(".notice.lasting", "No stop protects the remaining 2 " + market.coin());
        browser.click("#bell");
        browser.awaitText("#panel-news", "No stop protects the remaining 2 " + market.coin());
    }

    @Test
    void shouldWarnOfUnsoldRestOfATriggeredStop() {
        market.limit(MAKER, "buy", "2", "99");
        market.place(TRADER, "sell", "100", "\"type\":\"stop\",\"stop_price\":99");
        openAt("100.00");
        browser.click("label.sell");
        browser.click(".types [value=stop]");
        browser.type("#ticket-quantity", "7");
        browser.click(".bids [role=option]");
        browser.awaitText(".send", "Sell 7 " + market.coin() + ", trigger 99");
        browser.click(".send button");
        browser.awaitText("#tab-open", "(2)");

        market.limit(TAKER, "sell", "1", "99");
        browser.awaitText(".notice.lasting", "No stop protects the remaining 99 " + market.coin());
        browser.awaitText(".notice.lasting", "still waiting to trade 7 " + market.coin());
        browser.awaitText("#panel-open", "triggered");
        browser.saveScreenshot("unsold-stop");

        market.limit(MAKER, "buy", "7", "98");
        browser.awaitText("#notices", "Sold 7 " + market.coin() + " at 98.");
        assertThat(browser.text("#notices")).contains("remaining 99").doesNotContain("still waiting");
    }

    @Test
    void shouldProtectAndCloseAPosition() {
        final String symbol = market.coin() + "/USD";
        market.limit(MAKER, "sell", "4", "101");
        market.limit(TRADER, "buy", "4", "101");
        market.limit(MAKER, "buy", "10", "100");
        openAt("101.00");
        browser.click("#tab-positions");
        browser.awaitText("#panel-positions", symbol + " 4 101.00 101.00 0.00 USD 0.00 USD");

        browser.click("[aria-label='Add exits " + symbol + "']");
        browser.type("#ticket-stop_price", "95");
        browser.type("#ticket-price", "110" + Keys.ENTER);
        browser.awaitText("#tab-open", "(2)");
        browser.saveScreenshot("positions");

        browser.click("[aria-label='Close position " + symbol + "']");
        browser.awaitText("dialog", "Sell 4 " + market.coin() + ", trigger 95 (Stop)");
        browser.click("dialog .submit");
        browser.awaitText("#panel-positions", symbol + " 0 – 100.00 0.00 USD −4.00 USD");
        assertThat(browser.text("#tab-open")).isEqualTo("Open orders");
        assertThat(browser.text("#notices")).doesNotContain("stop");
    }

    /** The form checks triggers against the ticker, whose price is in the page's title. */
    private void openAt(final String lastPrice) {
        market.open();
        await("the ticker")
                .until(() -> browser.run("return document.title").toString().startsWith(lastPrice));
    }

    private static String button(final String action, final long order) {
        return "#panel-open [aria-label='" + action + " order " + order + "']";
    }
}
