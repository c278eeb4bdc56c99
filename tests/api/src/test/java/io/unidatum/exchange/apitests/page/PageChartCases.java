package io.unidatum.exchange.apitests.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import java.math.BigDecimal;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;
import org.openqa.selenium.interactions.PointerInput.Kind;

/** Tests trading from the chart and customising the page. */
abstract class PageChartCases extends PageCases {
    @Test
    void shouldPlaceMoveAndCancelOrdersOnTheChart() {
        tradeBitcoin(1009, 59_000, 61_000, 60_000);
        browser.open(url("?account=1009&market=BTC-USD"));
        browser.awaitText(".mark.entry", "60,000.00");
        browser.awaitText("market-table", "60,000.00");
        browser.click(".u-over", 100, 80);
        browser.press("0,5");
        browser.awaitText(".offer .submit", "Buy 0.5 BTC at 59,");
        browser.press(Keys.ENTER);
        browser.awaitText(".mark.order", "Buy 0.5");
        final double placed = priceOfOpenOrder(1009);

        browser.drag(Kind.MOUSE, ".mark.order button", 0, 20);
        browser.awaitText("#notices", "was changed: Buy 0.5 BTC at 59,");
        assertThat(priceOfOpenOrder(1009)).isLessThan(placed);

        browser.run("document.querySelector('.mark.order button').focus()");
        browser.press(Keys.ENTER);
        browser.type("#change-price", "59500");
        browser.press(Keys.ENTER);
        browser.awaitText(".mark.order", "59,500.00");
        assertThat(browser.findings("#chart")).isEmpty();

        browser.size(390, 800).open(url("?account=1009&market=BTC-USD"));
        browser.click("#views [data-view=chart]");
        browser.awaitText(".mark.order", "59,500.00");
        browser.drag(Kind.TOUCH, ".mark.order button", 0, -20);
        browser.awaitText("#notices", "was changed: Buy 0.5 BTC at 59,");
        assertThat(priceOfOpenOrder(1009)).isGreaterThan(59_500);
        browser.click(".mark.order [aria-label^=Cancel]");
        browser.click("#views [data-view=orders]");
        browser.click("#tab-open");
        browser.awaitText("#panel-open", "No open orders");

        final RestClient trader = new RestClient(PORT).as(1009);
        bitcoin(trader, "buy", 30_000);
        browser.size(1440, 900).open(url("?account=1009&market=BTC-USD"));
        browser.awaitText(".mark.out", "30,000.00");
        browser.drag(Kind.MOUSE, ".mark.out button", 0, -5);
        browser.awaitText("dialog", "Change order");
        browser.press(Keys.ESCAPE);
        assertThat(priceOfOpenOrder(1009)).isEqualTo(30_000);
        trader.delete("/api/v1/orders?all=true");

        trader.post("/api/v1/orders", """
                {"symbol":"BTC/USD","side":"sell","type":"stop_limit","quantity":0.01,
                "stop_price":59500,"price":59400}""");
        browser.awaitText(".mark.order", "59,500.00");
        browser.drag(Kind.MOUSE, ".mark.order button", 0, 20);
        browser.awaitText("#notices", "was changed: Sell 0.01 BTC at 59,");
        final JsonNode moved = trader.get("/api/v1/orders?status=open").json().at("/orders/0");
        assertThat(new BigDecimal(moved.path("stop_price").asText()))
                .isLessThan(BigDecimal.valueOf(59_500))
                .isEqualByComparingTo(new BigDecimal(moved.path("price").asText()).add(BigDecimal.valueOf(100)));
        trader.delete("/api/v1/orders?all=true");
    }

    @Test
    void shouldKeepLayoutDrawingsAndFavourites() {
        tradeBitcoin(1003, 60_000);
        browser.open(url("?account=1003&market=BTC-USD"));
        browser.awaitText(".legend", "Close 60,000.00");
        browser.click("#indicators");
        browser.click("dialog [name=VWAP]");
        browser.press(Keys.ESCAPE);
        browser.click("[data-tool=level]");
        browser.run("document.querySelector('price-chart .canvas').focus()");
        browser.press(Keys.ARROW_UP, Keys.ENTER);
        browser.click("[aria-label='Favourite: ETH/USD']");
        browser.drag(Kind.MOUSE, ".border.upright", -40, 0);
        browser.click("[data-tool=layout]");
        browser.choose("[aria-label='Place 3']", "trades");

        browser.open(url("?account=1003&market=BTC-USD"));
        browser.awaitText(".legend", "VWAP ");
        browser.awaitText("market-table tbody tr:first-child", "ETH/USD");
        assertThat(browser.run("const { book, trades } = document.querySelector('main').children;"
                        + "return [trades.offsetTop < book.offsetTop, book.offsetWidth > 310].join()"))
                .isEqualTo("true,true");
        assertThat(browser.run("return document.querySelector('price-chart').scene.drawings.length"))
                .isEqualTo(1L);
    }

    private static double priceOfOpenOrder(final long account) {
        return new RestClient(PORT)
                .as(account)
                .get("/api/v1/orders?status=open")
                .json()
                .at("/orders/0/price")
                .asDouble();
    }
}
