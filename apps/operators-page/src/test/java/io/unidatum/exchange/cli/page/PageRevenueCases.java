package io.unidatum.exchange.cli.page;

import static io.unidatum.exchange.cli.page.PageExchange.ONE;
import static io.unidatum.exchange.fixtures.cluster.TestCommands.limitOrder;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import io.unidatum.exchange.sbe.common.Side;
import java.sql.SQLException;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** Tests the revenue report and the collecting of fees. Only these cases earn fees in BTC. */
abstract class PageRevenueCases extends PageCases {
    private static final int DEC_BTC = 4;
    private static final String BUSINESS = "[aria-label=Business]";

    @Test
    void shouldShowRevenueAndMoveOnlyTheAmountThatWasApproved() throws SQLException {
        tradeOneBitcoin();
        exchange.execute("""
                INSERT INTO revenue_trades
                SELECT (now() AT TIME ZONE 'UTC')::date - ago, 2, 900, 1e9, notional, notional * 0.003 + 1, 0
                FROM generate_series(2, 20) ago,
                  LATERAL (SELECT (600000 - ago * 13000 + ago % 3 * 40000) * 1e8) v (notional);
                INSERT INTO revenue_customers
                SELECT day, scope, item, 30 FROM revenue_trades, (VALUES ('market', 2), ('exchange', 0)) s (scope, item)
                WHERE instrument_id = 2 AND trades = 900""");
        visit("overview");
        browser.awaitText(BUSINESS, "peak 654,000.00 USD");
        assertThat(browser.findings(BUSINESS)).isEmpty();
        saveScreenshots("operators-overview");

        browser.click(BUSINESS + " a");
        awaitRow("BTC 1 0.003 0 0 0 0.003 BTC 2");
        assertThat(browser.text("#view .fraction"))
                .as("the dimmed digits beyond the cents")
                .matches("\\d{6}");
        saveScreenshots("operators-revenue");
        browser.click("#by-market");
        awaitRow("DEC/BTC 1 1,000 DEC 1 BTC 0.003 BTC 2");
        browser.run(
                "URL.createObjectURL = (file) => { file.text().then((text) => { window.saved = text; }); return '#'; };"
                        + " HTMLAnchorElement.prototype.click = () => {}");
        browser.click("#download");
        Awaitility.await().untilAsserted(() -> assertThat(browser.run("return window.saved"))
                .asString()
                .contains(",\"DEC/BTC\",1,1000,1,0.003,0,0.003,2"));

        browser.run("document.querySelector('#through').value = '2020-01-31'");
        browser.click("#show-period");
        browser.awaitText("#view", "Nothing was traded or withdrawn in this period");

        exchange.execute("INSERT INTO desk.names VALUES (1007, 'Example Ltd', '')");
        browser.click("#collect-trading-btc");
        browser.type("#field-account", "1007");
        browser.type("#field-id", "December");
        browser.click("#field-new-account");
        review("monthly");
        assertThat(browser.text("dialog"))
                .contains("Move 0.003 BTC of trading fees to account 1007", "Pay to: Example Ltd", "it moves BTC");
        carryOut("waiting for a second person");

        tradeOneBitcoin();
        enter("tess", OperatorRole.TREASURY);
        approve("monthly");
        browser.awaitText("#notices", "Moved 0.003 BTC of trading fees");
        browser.click("#to-revenue");
        awaitRow("BTC Trading fees 0.003 BTC");
        final Object refusal = browser.run("""
                        return fetch('api/actions/perform', {method: 'POST', headers: {'X-Operators-Page': 1},
                          body: JSON.stringify({action: 'collect-fees', reason: 'the rest',
                            values: {FEES: 'trading', ASSET: 'BTC', AMOUNT: 'all', ACCOUNT: '1007', '--id': 'rest'}})})
                          .then((answer) => answer.text())""");
        assertThat(refusal).asString().contains("name the amount", "0.003 BTC can be collected now");
    }

    private static void tradeOneBitcoin() {
        exchange.trade(List.of(
                limitOrder(1007, DEC_BTC, Side.SELL, ONE / 1_000, 1_000 * ONE),
                limitOrder(1008, DEC_BTC, Side.BUY, ONE / 1_000, 1_000 * ONE)));
    }

    private static void saveScreenshots(final String name) {
        browser.size(1366, 680).saveScreenshot(name + "-laptop");
        browser.size(390, 664).saveScreenshot(name + "-phone");
        assertThat(browser.run("return document.documentElement.scrollWidth")).isEqualTo(390L);
        browser.size(1300, 900);
    }
}
