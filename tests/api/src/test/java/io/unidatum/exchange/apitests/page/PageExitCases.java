package io.unidatum.exchange.apitests.page;

import static io.unidatum.exchange.apitests.page.PageMarket.MAKER;
import static io.unidatum.exchange.apitests.page.PageMarket.TAKER;
import static io.unidatum.exchange.apitests.page.PageMarket.TRADER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.apitests.fixtures.RestClient;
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
        // The first trade sets the reference price, near which market orders must trade.
        market.trade("100", "90", "112", "100");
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
        browser.awaitText("#panel-open", "Stop · inactive");
        browser.click("#panel-open tr:last-child [aria-label^=Change]");
        browser.awaitText("dialog", "An order with exits cannot be changed.");
        browser.press(Keys.ESCAPE);
        browser.awaitText(".mark.inactive", "Stop · inactive");
        browser.saveScreenshot("inactive-exits");

        final long stop = market.limit(TAKER, "sell", "5", "99") - 1;
        awaitCells("#panel-open", "Stop exit of " + (stop - 2) + " · GTC market 95.00 5 0");
        browser.click(button("Change", stop));
        browser.type("#change-stop_price", "96" + Keys.ENTER);
        awaitCells("#panel-open", "market 96.00");
        browser.drag(Kind.MOUSE, ".mark:has([aria-label='Cancel order " + (stop - 1) + "']) button", 0, 20);
        browser.awaitText("#notices", "was changed: Sell 5 " + market.coin() + " at 10");

        market.limit(TAKER, "buy", "2", "110");
        awaitCells("#panel-open", "market 96.00 3");
        browser.click(button("Cancel", stop - 1));
        browser.awaitText("#notices", "was cancelled: Sell 3 " + market.coin() + " at 10");
        browser.awaitText("#tab-open", "(1)");
        awaitCells("#panel-open", "market 96.00 3");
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
        market.place(TRADER, "sell", "100", "\"type\":\"stop\",\"stop_price\":99,\"time_in_force\":\"IOC\"");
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
        awaitCells("#panel-positions", symbol + " 4 101.00 101.00 0.00 USD 0.00 USD");

        browser.click("[aria-label='Add exits " + symbol + "']");
        browser.type("#ticket-stop_price", "95");
        browser.type("#ticket-price", "110" + Keys.ENTER);
        browser.awaitText("#tab-open", "(2)");
        browser.saveScreenshot("positions");

        browser.click("[aria-label='Close position " + symbol + "']");
        browser.awaitText("dialog", "Sell 4 " + market.coin() + ", trigger 95.00 (Stop)");
        browser.click("dialog .submit");
        awaitCells("#panel-positions", symbol + " 0 – 100.00 0.00 USD −4.00 USD");
        assertThat(browser.text("#tab-open")).isEqualTo("Open orders");
        assertThat(browser.text("#notices")).doesNotContain("stop");
    }

    @Test
    void shouldCloseAPositionOnlyIfAllOfItCanBeSoldAndReportTheEndOfItsEntry() {
        final String coin = market.coin();
        final String close = "[aria-label='Close position " + coin + "/USD']";
        market.limit(MAKER, "sell", "2", "100");
        market.place(TRADER, "buy", "5", """
                "type":"limit","price":100,"take_profit":{"price":110},"stop_loss":{"stop_price":95}""");
        openAt("100.00");
        browser.click("#tab-positions");
        // The only bid is the trader's own.
        browser.click(close);
        browser.awaitText(
                "#notices", "Nothing was sold or cancelled. Other traders bid near the market price for 0 of 2");

        final long bid = market.limit(MAKER, "buy", "2", "99");
        browser.awaitText(".bids", "99.00");
        browser.click(close);
        browser.awaitText("dialog", "Buy 3 " + coin + " at 100.00 (Limit)");
        browser.saveScreenshot("close-position");
        new RestClient(PORT).as(MAKER).put("/api/v1/orders/" + bid, "{\"quantity\":1}");
        browser.awaitText(".bids", "1.00");
        browser.click("dialog .submit");
        browser.awaitText("#notices", "for 1 of 2 " + coin);
        assertThat(browser.text("#tab-open")).isEqualTo("Open orders (3)");

        market.limit(MAKER, "buy", "1", "98");
        browser.awaitText(".bids", "98.00");
        browser.click(close);
        browser.click("dialog .submit");
        browser.awaitText("#notices", "Sold 2 " + coin + " at 98.50 on average.");
        browser.awaitText("#notices", "at 100.00 was cancelled: one of its exits traded or ended.");
    }

    @Test
    void shouldKeepTheExitsOfAPositionThatNobodyBidsFor() {
        market.limit(MAKER, "sell", "2", "100");
        market.place(TRADER, "buy", "2", "\"type\":\"market\",\"stop_loss\":{\"stop_price\":95}");
        openAt("100.00");
        browser.click("#tab-positions");
        browser.click("[aria-label='Close position " + market.coin() + "/USD']");
        browser.awaitText("#notices", "Nothing was sold or cancelled. The other side of the order book is empty");
        assertThat(browser.text("#tab-open")).isEqualTo("Open orders (1)");
    }

    @Test
    void shouldKeepTheTriggersOfTrailingStopsCurrentInEveryMarket() {
        final PageMarket other = PageMarket.ordinary();
        other.trade("200");
        market.place(TRADER, "sell", "1", "\"type\":\"trailing_stop\",\"trailing_bps\":500");
        other.place(TRADER, "sell", "1", "\"type\":\"trailing_stop\",\"trailing_offset\":20");
        openAt("100.00");
        awaitCells("#panel-open", "trailing by 5 % · GTC market 95.00");

        market.trade("110", "106");
        other.trade("215", "200");
        awaitCells("#panel-open", "trailing by 5 % · GTC market 104.50");
        awaitCells("#panel-open", "trailing by 20.00 · GTC market 195.00");
        awaitCells(".mark.order", "trailing by 5 % × 104.50");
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
