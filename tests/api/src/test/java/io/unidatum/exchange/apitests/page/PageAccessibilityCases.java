package io.unidatum.exchange.apitests.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.apitests.fixtures.RestClient;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Tests the trading page on phones, for screen readers and in other languages. */
abstract class PageAccessibilityCases extends PageCases {
    @Test
    void shouldFitAPhone() {
        tradeBitcoin(1004, 60_000);
        browser.size(390, 800).open(url("?account=1004&market=BTC-USD"));
        browser.awaitText(".state", "Live");
        browser.type("#ticket-price", "50000");
        browser.type("#ticket-quantity", "0.01");
        browser.awaitText(".sums", "Holds");
        browser.click("order-ticket form .submit");
        final Map<String, String> partsOfViews =
                Map.of("chart", "chart,trades", "book", "book", "trade", "book,ticket", "orders", "orders");
        for (final String view : new String[] {"chart", "book", "trade", "orders"}) {
            browser.click("#views [data-view=" + view + "]");
            assertThat(browser.text("#play-money")).isEqualTo("Test exchange: play money");
            assertThat(browser.run("return [...document.querySelectorAll('main > section')]"
                            + ".filter(part => part.offsetWidth > 0).map(part => part.id).join()"))
                    .isEqualTo(partsOfViews.get(view));
            assertThat(browser.run("return document.documentElement.scrollWidth"))
                    .as("width of " + view)
                    .isEqualTo(390L);
            assertThat(browser.findings()).as(view).isEmpty();
        }
        browser.awaitText("#panel-open", "50,000");
    }

    @Test
    void shouldGoBackToTheListAndKeepTheMarketThatWasPickedOnAPhone() {
        browser.size(390, 800).open(url("?account=1004&market=BTC-USD"));
        browser.click("#views [data-view=markets]");
        browser.click("#markets tr:has([aria-label='Favourite: ETH/USD']) th button");
        browser.awaitText("[data-view=chart] market-list", "ETH/USD");
        browser.run("history.back()");
        browser.awaitText("[data-view=markets] #markets [aria-current=true]", "ETH/USD");

        browser.click("#views [data-view=trade]");
        browser.click("market-list > button");
        browser.click("dialog tr:has([aria-label='Favourite: DEC/USD']) th button");
        browser.awaitText("[data-view=trade] market-list", "DEC/USD");
        browser.run("history.back()");
        browser.awaitText("[data-view=markets] #markets [aria-current=true]", "DEC/USD");
        browser.run("history.go(-3)");
        browser.awaitText("[data-view=trade] market-list", "DEC/USD");
        assertThat(browser.run("return location.search")).isEqualTo("?account=1004&market=DEC-USD");
    }

    @Test
    void shouldBeAccessibleInBothThemes() {
        tradeBitcoin(1004, 60_000);
        bitcoin(new RestClient(PORT).as(1004), "buy", 50_000);
        browser.open(url("?account=1004&market=BTC-USD"));
        browser.awaitText("#panel-open", "50,000");
        for (final String theme : new String[] {"dark", "light"}) {
            browser.run("document.documentElement.dataset.theme = '" + theme + "'");
            browser.click("#views [data-view=trade]");
            for (final String tab : new String[] {"positions", "open"}) {
                browser.click("#tab-" + tab);
                assertThat(browser.findings("order-lists"))
                        .as(theme + " " + tab)
                        .isEmpty();
            }
            browser.click("#bell");
            assertThat(browser.findings("#panel-news")).as(theme).isEmpty();
            browser.click("#bell");
            assertThat(browser.findings()).as(theme).isEmpty();
        }
    }

    @Test
    void shouldSpeakOtherLanguagesOnAPhoneWithoutMisreadingNumbers() {
        browser.size(390, 800).open(url("?account=1001&market=BTC-USD"));
        browser.click("account-menu button");
        browser.choose("#language", "es");
        browser.awaitText(".state", "En vivo");
        browser.type("#ticket-price", "50.000");
        browser.type("#ticket-quantity", "1.250" + Keys.TAB);
        browser.awaitText("[data-field=quantity] .error", "Escribe 1250 o 1,250.");
        browser.type("#ticket-quantity", "0,125");
        browser.awaitText("order-ticket form .submit", "Comprar 0,125 BTC a 50.000,00");
        browser.type("#ticket-price", "50.000,5");
        browser.awaitText("order-ticket form .submit", "Comprar 0,125 BTC a 50.000,5");

        browser.click("account-menu button");
        browser.choose("#language", "ar");
        browser.awaitText(".state", "مباشر");
        assertThat(browser.run("return `${document.dir} ${document.documentElement.scrollWidth}`"))
                .isEqualTo("rtl 390");
    }
}
