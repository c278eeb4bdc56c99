package io.unidatum.exchange.apitests.page;

import static io.unidatum.exchange.apitests.page.PageMarket.TRADER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.sbe.common.ListingState;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Tests that an open page follows the changes in the life of a market and of its asset. */
abstract class PageListingCases extends PageCases {
    private static final long ONE = 100_000_000L;

    private PageMarket market;

    @BeforeEach
    void openMarket() {
        market = PageMarket.ordinary();
        market.trade("100.25");
        market.limit(TRADER, "buy", "1", "90.25");
        await("the last price").until(() -> new RestClient(PORT)
                .get("/api/v1/market/" + market.coin() + "-USD/ticker")
                .json()
                .path("last_price")
                .isTextual());
        market.open();
        browser.awaitText(".bids", "90.25");
    }

    @Test
    void shouldFollowNewTermsInTheBookAndTheForm() {
        market.limit(TRADER, "buy", "2", "80");
        await("the starting price").until(() -> price().equals("100.25"));
        assertThat(browser.run("return getComputedStyle(document.querySelector('.asks'), '::before').content"))
                .isEqualTo("\"No sell orders\"");

        exchange.operate(0, command -> command.setInstrumentTerms()
                .instrumentId(market.id())
                .tickSize(ONE)
                .lotSize(ONE)
                .minNotional(500 * ONE)
                .reason("test"));

        browser.awaitText("order-book .bids", "80\n2\n2");
        await("the rounded price").until(() -> price().equals("100"));
        browser.type("#ticket-quantity", "1.5" + Keys.ENTER);
        browser.awaitText("[data-field=quantity] .error", "Enter a multiple of 1 " + market.coin());
        browser.type("#ticket-quantity", "4" + Keys.ENTER);
        browser.awaitText("[data-field=quantity] .error", "An order must be worth at least 500.00 USD.");
        browser.click("#bell");
        browser.awaitText("#panel-news", "at 90.25 was cancelled: it no longer fits the market’s new price step");
        browser.click("#tab-history");
        browser.awaitText("#panel-orders", market.coin() + "/USD Buy Limit, GTC 90.25");
    }

    @Test
    void shouldHideADelistedMarketButKeepItsHistoryAndFundsUntilItIsAnnouncedAgain() {
        final String symbol = market.coin() + "/USD";
        browser.awaitText("#markets", symbol);
        list(ListingState.DELISTED, 0);
        browser.awaitText(".phase", "This market has been delisted.");
        await("the market to leave the list")
                .until(() -> !browser.text("#markets").contains(symbol));
        browser.awaitText(".send button:disabled", "Buy");
        browser.saveScreenshot("delisted");

        browser.click("#tab-history");
        browser.choose("#panel-orders [name=symbol]", symbol);
        browser.awaitText("#panel-orders", "Cancelled: the market was delisted");
        exchange.operate(0, command -> command.setAsset()
                .assetId(market.id())
                .displayName("<b>Page coin")
                .scale(1)
                .decimals((short) 2)
                .reason("test"));
        browser.click("#tab-funds");
        browser.awaitText("#balances", "<b>Page coin\n1,000.00 0.00 1,000.00 –");
        browser.awaitText("portfolio-panel", "Not counted, for lack of a price");

        browser.click("#views [data-view=trade]");
        list(ListingState.ANNOUNCED, TimeUnit.SECONDS.toNanos(Instant.now().getEpochSecond() + 86_400));
        browser.awaitText(".phase", "This market opens on ");
        browser.awaitText("#markets", "Opens ");
        browser.saveScreenshot("announced");
        list(ListingState.LISTED, 0);
        browser.awaitText(".send button:enabled", "Buy");
        await("the opening time to go").until(() -> !browser.text("#markets").contains("Opens "));
    }

    private void list(final ListingState listing, final long openTimeNs) {
        exchange.operate(0, command -> command.setListing()
                .instrumentId(market.id())
                .listing(listing)
                .openTime(openTimeNs)
                .reason("test"));
    }

    private static String price() {
        return browser.run("return document.querySelector('#ticket-price').value")
                .toString();
    }
}
