package io.unidatum.exchange.apitests.page;

import static io.unidatum.exchange.apitests.page.PageMarket.MAKER;
import static io.unidatum.exchange.apitests.page.PageMarket.TAKER;
import static io.unidatum.exchange.apitests.page.PageMarket.TRADER;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.sbe.common.AccountStatus;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;
import org.openqa.selenium.interactions.PointerInput.Kind;

/** Tests the guards against input mistakes, and the notifications of events that are easy to miss. */
abstract class PageSlipCases extends PageCases {
    private PageMarket market;

    @BeforeEach
    void createMarket() {
        market = PageMarket.ordinary();
        browser.size(1536, 730);
    }

    @Test
    void shouldCancelOneOrderForADoubleClickAndKeepADialogWhileTextIsSelected() {
        market.limit(TRADER, "buy", "1", "90");
        final long newest = market.limit(TRADER, "buy", "2", "91");
        market.open();
        browser.awaitText("#tab-open", "(2)");
        browser.doubleClick("#panel-open [aria-label^=Cancel]", () -> browser.awaitText("#tab-open", "(1)"));
        browser.awaitText("#notices", "Order " + newest + " was cancelled: Buy 2 " + market.coin() + " at 91");

        browser.click("#panel-open [aria-label^=Change]");
        browser.drag(Kind.MOUSE, "#change-price", -400, 0);
        browser.type("#change-price", "89" + Keys.ENTER);
        browser.awaitText("#panel-open", "89.00");

        browser.click("#panel-open [aria-label^=Change]");
        browser.click("#change-price", -400, 0);
        assertThat(browser.run("return document.querySelector('dialog[open]')")).isNull();
    }

    @Test
    void shouldConfirmAChangeAndAskBeforeItCrossesTheSpread() {
        market.limit(MAKER, "sell", "1", "100");
        final long bid = market.limit(TRADER, "buy", "1", "98");
        market.open();
        browser.awaitText(".asks", "100.00");
        browser.click("#panel-open [aria-label^=Change]");
        browser.type("#change-price", "99" + Keys.ENTER);
        browser.awaitText("#notices", "Order " + bid + " was changed: Buy 1 " + market.coin() + " at 99.00");

        browser.click("#panel-open [aria-label^=Change]");
        browser.type("#change-price", "100" + Keys.ENTER);
        browser.awaitText("dialog", "At this price the order would execute at once.");
        browser.click("dialog .buttons .submit.buy");
        browser.awaitText("#notices", "Bought 1 " + market.coin() + " at 100.00.");
    }

    @Test
    void shouldReportThePriceOfAFillThatHappenedWhileThePageWasClosed() {
        final long bid = market.limit(TRADER, "buy", "4", "100");
        market.open();
        market.limit(TAKER, "sell", "1", "100");
        browser.awaitText("#notices", "Bought 1 " + market.coin() + " at 100.00.");
        new RestClient(PORT).as(TRADER).put("/api/v1/orders/" + bid, "{\"price\":105}");
        browser.awaitText("#panel-open", "105.00");
        browser.open("about:blank");

        market.limit(TAKER, "sell", "1", "105");
        market.open();
        browser.click("#bell");
        browser.awaitText("#panel-news", "Bought 1 " + market.coin() + " at 105.00.");
    }

    @Test
    void shouldReportOnTheNextVisitAFillThatThePageHadNoTimeToReport() {
        market.limit(TRADER, "buy", "4", "100");
        market.open();
        browser.awaitText("#panel-open", "100.00");
        // From here on, only short timers fire, so the page has neither reported nor saved anything when it is left.
        browser.run("""
                const schedule = window.setTimeout;
                window.setTimeout = (task, ms, ...rest) => schedule(ms >= 300 ? () => {} : task, ms, ...rest);""");
        market.limit(TAKER, "sell", "1.25", "100");
        browser.awaitText("#panel-open", "1.25");
        browser.open("about:blank");

        market.open();
        browser.click("#bell");
        browser.awaitText("#panel-news", "Bought 1.25 " + market.coin() + " at 100.00.");
    }

    @Test
    void shouldTriggerAnAlertWhenAnotherMarketOnlyTouchesThePrice() {
        market.trade("94", "100");
        market.open();
        browser.awaitText("trade-list", "100.00");
        browser.click("#bell");
        browser.type("#alert-price", "95" + Keys.ENTER);
        browser.type("#alert-price", "98" + Keys.ENTER);
        browser.awaitText("#panel-news", "≤ 98");
        browser.open(url("?account=" + TRADER + "&market=BTC-USD"));
        browser.awaitText(".state", "Live");

        // One command makes both trades, so no ticker has the lower price.
        market.limit(MAKER, "sell", "1", "97");
        market.limit(MAKER, "sell", "1", "100");
        market.limit(TAKER, "buy", "2", "100");
        browser.click("#bell");
        browser.awaitText("#panel-news", "has fallen to 98.");
        assertThat(browser.text("#panel-news")).contains("≤ 95").doesNotContain("fallen to 95");
    }

    @Test
    void shouldShowThatTheOperatorHasBlockedTheAccount() {
        market.limit(TRADER, "buy", "1", "90");
        market.open();
        try {
            exchange.operate(TRADER, command -> command.killSwitch().reason("test"));
            browser.awaitText("#notices", "the operator or a kill switch blocked your account");
            browser.awaitText("#blocked", "Your account is blocked");
            browser.saveScreenshot("blocked");
            market.open();
            browser.awaitText("#blocked", "Your account is blocked");
        } finally {
            exchange.operate(TestCommands.setAccount(TRADER, AccountStatus.ACTIVE));
        }
        browser.awaitText("status-line:has(#blocked[hidden])", "Live");
    }
}
