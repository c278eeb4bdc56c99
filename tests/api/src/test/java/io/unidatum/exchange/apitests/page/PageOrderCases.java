package io.unidatum.exchange.apitests.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.testing.Slow;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.openqa.selenium.Keys;

/** Tests order entry and order notifications. The cases that need a market without trades come first. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class PageOrderCases extends PageCases {
    private static final String SUBMIT = "order-ticket form .submit:enabled";

    /** This is the only browser test of the first tier. */
    @Test
    @Order(1)
    void shouldLetTwoNewUsersTrade() {
        browser.open(url(""));
        browser.awaitText(".state", "Live");
        browser.click("#start");
        browser.click("label.sell");
        browser.type("#ticket-price", "100");
        browser.type("#ticket-quantity", "10");
        browser.awaitText(".sums", "10 DEC");
        browser.click("order-ticket form .submit");
        browser.awaitText("#panel-open", "100");

        browser.click("#second-trader");
        browser.nextTab().size(1440, 900);
        browser.click(".asks [role=option]");
        browser.type("#ticket-quantity", "4");
        browser.awaitText(".sums", "400.80 USD");
        browser.click("order-ticket form .submit");
        browser.awaitText("#notices", "Bought 4 DEC at 100");
        browser.awaitText("trade-list", "100.00");
        browser.awaitText(".legend", "Close 100.00  Volume 4");
        browser.click("#tab-history");
        browser.awaitText("#panel-history", "4 of 4");

        browser.firstTab();
        awaitCells("#panel-open", "10 4");
        browser.click("#panel-open button[aria-label^=Cancel]");
        browser.awaitText("#panel-open", "No open orders");
        browser.awaitText("order-book .spread", "The book is empty");
    }

    @Test
    @Order(2)
    @Slow
    void shouldShowTheFundsThatAnOrderHolds() {
        final RestClient trader = new RestClient(PORT).as(1008);
        // A trailing stop needs a last price.
        assertThat(new RestClient(PORT).as(1010).order("sell", "1", "100").status())
                .isEqualTo(201);
        assertThat(new RestClient(PORT).as(1011).order("buy", "1", "100").status())
                .isEqualTo(201);
        browser.open(url("?account=1008&market=DEC-USD"));
        browser.awaitText(".state", "Live");
        browser.awaitText("status-line .price", "100.00");
        for (final String order : new String[] {
            "limit price=95",
            "stop stop_price=130",
            "stop_limit stop_price=130 price=131",
            "take_profit stop_price=90",
            "take_profit_limit stop_price=90 price=91",
            "trailing_stop trailing=5",
            "oco price=95 stop_price=130",
        }) {
            browser.awaitText("#panel-open", "No open orders");
            final String[] words = order.split(" ");
            browser.choose("#ticket-type", words[0]);
            for (final String field : List.of(words).subList(1, words.length)) {
                browser.type("#ticket-" + field.split("=")[0], field.split("=")[1]);
            }
            browser.type("#ticket-quantity", "2.5");
            browser.awaitText(SUBMIT, "Buy 2.5 DEC");
            browser.awaitText(".sums", "Holds");
            final String said = (String) browser.run("return document.querySelector('.sums').children[1].title");
            browser.click("order-ticket form .submit");
            browser.awaitText("#tab-open", "Open orders (");
            // The stream can be faster than the response, which clears the form.
            browser.awaitText(SUBMIT, "Buy");

            final JsonNode usd = trader.get("/api/v1/account/balance").json().at("/balances/1");
            assertThat(said).as(order).isEqualTo(usd.path("held").asText());
            trader.delete("/api/v1/orders?all=true");
        }
    }

    @Test
    @Order(3)
    @Slow
    void shouldPlaceAndCancelByKeyboardAlone() {
        browser.open(url("?account=1003&market=ETH-USD"));
        browser.awaitText(".state", "Live");
        browser.awaitText(".sums", "Available");
        browser.press("s");
        browser.press("p");
        browser.press("2000", Keys.ARROW_UP);
        browser.tab();
        browser.press("1.5", Keys.ENTER);
        browser.awaitText("#panel-open", "2,000.01");
        browser.awaitText(".asks", "2,000.01");
        browser.awaitText(SUBMIT, "Sell");
        browser.type("#ticket-price", "1");
        browser.run("document.activeElement.blur()");
        browser.press("o", Keys.ARROW_DOWN);
        browser.press(Keys.ENTER);
        assertThat(browser.run("return document.querySelector('#ticket-price').value"))
                .isEqualTo("2000.01");
        browser.run("document.activeElement.blur()");
        browser.press("x");
        browser.press(Keys.ENTER);
        browser.awaitText("#panel-open", "No open orders");
    }

    @Test
    @Order(4)
    @Slow
    void shouldRenderUserInputAsText() {
        browser.open(url("?account=1005&market=DEC-USD"));
        browser.awaitText(".state", "Live");
        browser.run("document.querySelector('order-ticket details').open = true");
        browser.type("#ticket-client_order_id", "<img src=x onerror=alert(1)>");
        browser.type("#ticket-price", "<b>1</b>");
        browser.type("#ticket-quantity", "1");
        browser.awaitText("[data-field=price] .error", "“<b>1</b>” is not a number");
    }

    @Test
    @Order(5)
    @Slow
    void shouldAskBeforeAnExpensiveMistake() {
        final RestClient maker = new RestClient(PORT).as(1010);
        placed(maker, "buy", "limit", "2", "\"price\":2000");
        browser.open(url("?account=1002&market=ETH-USD"));
        browser.awaitText(".bids", "2,000.00");
        browser.click(".bids [role=option]");
        browser.type("#ticket-price", "200");
        browser.type("#ticket-quantity", "0,125");
        browser.press(Keys.ENTER);
        browser.awaitText("dialog", "Your price 200.00 is 90 % below the market price 2,000.00.");
        browser.awaitText("dialog .submit", "Sell 0.125 ETH at 200");
        browser.press(Keys.ENTER);

        browser.type("#ticket-price", "2100");
        browser.awaitText(SUBMIT, "Sell 0.125 ETH at 2,100");
        browser.click("order-ticket form .submit");
        awaitCells("#panel-open", "Limit GTC 2,100.00 – 0.125");
        browser.awaitText(SUBMIT, "Sell");
        assertThat(browser.run("return document.querySelector('#ticket-quantity').value"))
                .isEqualTo("");
    }

    /** Users must be notified of events that they did not cause, or that occurred while the page was closed. */
    @Test
    @Order(6)
    @Slow
    void shouldNotifyOfOrderEventsFromAnySource() {
        final RestClient owner = new RestClient(PORT).as(1002);
        final RestClient maker = new RestClient(PORT).as(1010);
        final RestClient taker = new RestClient(PORT).as(1011);
        placed(maker, "buy", "limit", "2", "\"price\":2000");
        placed(owner, "sell", "limit", "0.125", "\"price\":2100");
        placed(taker, "sell", "market", "1", "\"time_in_force\":\"IOC\"");
        browser.open(url("?account=1002&market=ETH-USD"));
        browser.awaitText(".state", "Live");
        placed(owner, "sell", "stop", "0.5", "\"stop_price\":1995");
        browser.awaitText("#panel-open", "1,995");
        browser.click("#bell");
        placed(maker, "buy", "limit", "3", "\"price\":1990");
        placed(taker, "sell", "market", "2", "\"time_in_force\":\"IOC\"");
        // A busy page may receive the trade later than the trigger, and then shows two notifications.
        browser.awaitText("#panel-news", "Stop triggered at 1,995.");
        browser.awaitText("#panel-news", "Sold 0.5 ETH at 1,990.");

        browser.open("about:blank");
        placed(owner, "sell", "limit", "1", "\"price\":1990");
        browser.open(url("?account=1002&market=ETH-USD"));
        browser.click("#bell");
        browser.awaitText("#panel-news", "Sold 1 ETH at 1,990.");
        browser.awaitText("#panel-news", "Stop triggered at 1,995.");
        owner.delete("/api/v1/orders?all=true");
        browser.awaitText("#panel-news", "Your order to sell 0.125 ETH at 2,100.00 was cancelled");
    }

    @Test
    @Order(7)
    @Slow
    void shouldAttachExitsAndRefuseAReachedTriggerWithoutAQuestion() {
        tradeBitcoin(1005, 60_000);
        browser.open(url("?account=1005&market=BTC-USD"));
        browser.awaitText("status-line .price", "60,000.00");
        browser.awaitText("market-table", "60,000.00");
        browser.type("#ticket-price", "61000");
        browser.type("#ticket-quantity", "0.01");
        browser.click("[name=exits]");
        browser.type("#ticket-take_profit", "65000");
        browser.type("#ticket-stop_loss", "60500" + Keys.ENTER);
        browser.awaitText("[data-field=stop_loss] .error", "Enter a price below 60,000.");
        browser.type("#ticket-price", "58000");
        browser.type("#ticket-stop_loss", "58500" + Keys.ENTER);
        browser.awaitText("[data-field=stop_loss] .error", "Enter a price below 58,000.");
        browser.type("#ticket-stop_loss", "57000" + Keys.ENTER);
        browser.awaitText("#tab-open", "(3)");
        browser.click("#tab-open");
        awaitCells("#panel-open", "Sell Stop · inactive exit of ");
        awaitCells("#panel-open", "Sell Take profit · inactive exit of ");
        new RestClient(PORT).as(1005).delete("/api/v1/orders?all=true");

        browser.click("account-menu button");
        browser.click("#careful");
        browser.press(Keys.ESCAPE);
        browser.click(".types [value=stop]");
        browser.type("#ticket-stop_price", "59000");
        browser.type("#ticket-quantity", "0.01" + Keys.ENTER);
        browser.awaitText("#notices", "Order not placed. The last price has already reached the trigger.");
    }

    @Test
    @Order(8)
    @Slow
    void shouldCalculateInTheFormAndBookAndRaiseAPriceAlert() {
        tradeBitcoin(1008, 60_000);
        final RestClient maker = new RestClient(PORT).as(1006);
        bitcoin(maker, "sell", 62_000);
        bitcoin(maker, "sell", 62_100);
        browser.open(url("?account=1008&market=BTC-USD"));
        browser.awaitText(".asks", "62,100.00");
        browser.hover(".asks [role=option]");
        browser.awaitText(".tip", "62,050.00");
        browser.click("[data-best=asks]");
        browser.type("#ticket-total", "31000");
        browser.awaitText("order-ticket form .submit", "Buy 0.5 BTC at 62,000");
        maker.delete("/api/v1/orders?all=true");

        browser.click("#bell");
        browser.type("#alert-price", "60500" + Keys.ENTER);
        browser.awaitText("#panel-news", "BTC/USD ≥ 60,500");
        tradeBitcoin(1011, 61_000);
        browser.awaitText("#panel-news", "BTC/USD has risen to 60,500.");
        browser.click("#tab-funds");
        browser.awaitText("portfolio-panel", "+10.00 USD");
        browser.click("#tab-history");
        browser.awaitText("#panel-history", "0.01 of 0.01");
        browser.choose("#panel-history [name=side]", "sell");
        browser.awaitText("#panel-history", "Nothing in these days.");
    }

    private static void placed(
            final RestClient trader, final String side, final String type, final String quantity, final String terms) {
        final String body = "{\"symbol\":\"ETH/USD\",\"side\":\"%s\",\"type\":\"%s\",\"quantity\":%s,%s}";
        assertThat(trader.post("/api/v1/orders", body.formatted(side, type, quantity, terms))
                        .status())
                .isEqualTo(201);
    }
}
