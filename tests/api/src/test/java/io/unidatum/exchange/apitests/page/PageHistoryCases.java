package io.unidatum.exchange.apitests.page;

import static io.unidatum.exchange.apitests.page.PageMarket.MAKER;
import static io.unidatum.exchange.apitests.page.PageMarket.TRADER;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.apitests.fixtures.Books;
import io.unidatum.exchange.gateway.EdgeGateway;
import java.util.List;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the page's history views. The trader has sold a deposit, and then bought 4 at 101. */
abstract class PageHistoryCases extends PageCases {
    private static Books books;
    private static EdgeGateway gateway;
    private static String coin;

    @BeforeAll
    static void trade() {
        final PageMarket market = PageMarket.ordinary();
        coin = market.coin();
        market.limit(MAKER, "buy", "1000", "99");
        market.limit(TRADER, "sell", "1000", "99");
        market.limit(MAKER, "sell", "4", "101");
        market.limit(TRADER, "buy", "4", "101");
        books = new Books(exchange);
        gateway = books.gateway();
        final long end = gateway.readModel().journalEnd().join();
        books.awaitWritten(end);
        exchange.awaitSeen(end);
    }

    @AfterAll
    static void stopBooks() {
        CloseHelper.closeAll(gateway, books);
    }

    @BeforeEach
    void openPage() {
        browser.open(url(gateway.restPort(), "?account=" + TRADER + "&market=" + coin + "-USD"));
        browser.awaitText(".state", "Live");
    }

    @Test
    void shouldShowNoDebtOrLossForASoldDeposit() {
        browser.click("#tab-positions");
        browser.awaitText("#panel-positions", coin + "/USD 4 101.00 101.00 0.00 USD 0.00 USD");
    }

    @Test
    void shouldKeepTheColumnsOfAFilteredFile() {
        browser.click("#tab-fills");
        final String fillColumns = download("fills").get(0);
        browser.choose("#panel-fills [name=symbol]", coin + "/USD");
        browser.choose("#panel-fills [name=side]", "buy");
        assertThat(download("fills"))
                .hasSize(2)
                .startsWith(fillColumns)
                .last()
                .asString()
                .contains(",buy,101,4,");

        browser.click("#tab-ledger");
        final String ledgerColumns = download("ledger").get(0);
        browser.choose("#panel-ledger [name=asset]", coin);
        browser.choose("#panel-ledger [name=kind]", "trade");
        assertThat(download("ledger")).hasSize(3).startsWith(ledgerColumns);
    }

    /** Returns the lines of the file that a tab's button saves, without writing it to the disk. */
    private static List<String> download(final String tab) {
        browser.run("""
                HTMLAnchorElement.prototype.click = () => {};
                window.saved = new Promise((resolve) => (URL.createObjectURL = resolve));
                """);
        browser.click("#panel-" + tab + " .file");
        return browser.run("return window.saved.then((file) => file.text())")
                .toString()
                .lines()
                .toList();
    }
}
