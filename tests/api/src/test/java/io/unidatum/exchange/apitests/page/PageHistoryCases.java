package io.unidatum.exchange.apitests.page;

import static io.unidatum.exchange.apitests.page.PageMarket.MAKER;
import static io.unidatum.exchange.apitests.page.PageMarket.TRADER;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.apitests.fixtures.Books;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.gateway.EdgeGateway;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the funds and history pages. The trader has sold a deposit, and then bought 4 at 101. */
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
        browser.click("#tab-history");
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

    @Test
    void shouldGiveEachPageAnAddressAndFollowTheBackButton() {
        browser.click("#tab-funds");
        browser.click("[aria-label='Trade ETH']");
        browser.awaitText("market-list", "ETH/USD");
        browser.click("#tab-history");
        browser.click("#tab-fills");
        assertThat(browser.run("return location.hash")).isEqualTo("#/history/fills");
        browser.awaitText("#panel-fills", coin + "/USD Buy 101.00 4");

        browser.run("history.back()");
        browser.awaitText("#panel-orders", "4 of 4");
        browser.run("history.go(-2)");
        browser.awaitText("#balances", coin);
        browser.run("history.back()");
        browser.awaitText("market-list", coin + "/USD");

        browser.open(url(gateway.restPort(), "?account=" + TRADER + "#/history/ledger"));
        browser.awaitText("#panel-ledger", coin + " +4");
    }

    @Test
    void shouldKeepZeroBalancesOutOfTheWayAmongManyAssets() {
        exchange.operate(IntStream.range(1_000, 1_120)
                .mapToObj(id -> TestCommands.createAsset(id, "ZZ" + id))
                .toArray(TestCommands.Command[]::new));
        browser.click("#tab-funds");
        browser.type("#find-asset", "zz1119");
        browser.awaitText("#balances", "ZZ1119\n0 0 0");
        browser.type("#find-asset", " ");
        browser.awaitText("#balances", coin + "\n4 0 4");
        assertThat(browser.text("#balances")).doesNotContain("ZZ");

        browser.click("#zero-balances");
        browser.awaitText("#balances", "ZZ1000");
        browser.run("document.querySelector('#panel-funds').scrollTop = 1e6");
        browser.awaitText("#balances", "ZZ1119");
    }

    @Test
    void shouldIncludeTheLastDayInListsStatementsAndFiles() {
        browser.click("#tab-history");
        browser.click("#tab-fills");
        browser.awaitText("#panel-fills", coin + "/USD Buy");
        final LocalDate day =
                LocalDate.parse(browser.use("period.js", """
                        const { items } = document.querySelector('#panel-fills history-panel');
                        return module.localDay(new Date(items.find(({ symbol }) => symbol === '%s/USD').time));
                        """.formatted(coin)).toString());

        chooseDays(day.minusDays(1), day);
        assertThat(download("fills")).anyMatch(line -> line.contains(coin + "/USD,buy,101,4,"));
        browser.click("#tab-statement");
        browser.awaitText("#panel-statement", coin + "\n0 +4 4");
        assertThat(download("statement")).anyMatch(line -> line.contains(coin + ",0,4"));

        chooseDays(day.plusDays(1), day.plusDays(1));
        browser.awaitText("#panel-statement", coin + "\n4 0 4");
        browser.click("#tab-fills");
        browser.choose("#panel-fills [name=symbol]", coin + "/USD");
        browser.awaitText("#panel-fills", "Nothing in these days.");
        chooseDays(day.plusDays(1), day);
        browser.awaitText("#panel-fills", "The first day is after the last day.");
    }

    @ParameterizedTest
    @CsvSource({"1366, 680, dark", "390, 664, light"})
    void shouldFitTheScreenAndBeAccessible(final int width, final int height, final String theme) {
        browser.size(width, height).run("document.documentElement.dataset.theme = '" + theme + "'");
        browser.click("#tab-funds");
        browser.awaitText("#balances", coin);
        assertFits(width + "-funds");
        browser.click("#tab-history");
        for (final String tab : List.of("orders", "fills", "ledger", "statement")) {
            browser.click("#tab-" + tab);
            browser.awaitText("#panel-" + tab + " tbody", coin);
            assertFits(width + "-" + tab);
        }
    }

    private static void assertFits(final String page) {
        browser.saveScreenshot(page);
        assertThat((List<?>) browser.run("""
                        return [...document.querySelectorAll('html, .page, .page .scroll')]
                          .filter((part) => part.scrollWidth > part.clientWidth).map((part) => part.className);
                        """)).as("too wide in " + page).isEmpty();
        assertThat(browser.findings()).as(page).isEmpty();
    }

    /** Sets the date fields directly, because the order in which their parts are typed depends on the locale. */
    private static void chooseDays(final LocalDate first, final LocalDate last) {
        browser.choose("#period", "custom");
        browser.run("""
                const [from, through] = document.querySelectorAll('.days input');
                [from.value, through.value] = ['%s', '%s'];
                through.dispatchEvent(new Event('change'));
                """.formatted(first, last));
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
