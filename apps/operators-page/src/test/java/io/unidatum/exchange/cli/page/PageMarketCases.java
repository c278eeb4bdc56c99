package io.unidatum.exchange.cli.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.sbe.common.Side;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Tests listing, halting and opening markets. */
abstract class PageMarketCases extends PageCases {
    @Test
    void shouldHaltAMarketFromTheKeyboardAndOpenItByAnAuction() {
        visit("markets");
        browser.awaitText("#view", "ETH/USD");
        browser.run("document.querySelector('#menu-eth-usd').focus()");
        browser.press(Keys.ENTER);
        browser.press(Keys.ARROW_UP);
        browser.press(Keys.ENTER);
        browser.awaitText("dialog", "Halts trading");
        browser.press("news, über Nacht", Keys.ENTER);
        browser.awaitText("#command", "exchange admin halt '--reason=" + operator + ": news, uber Nacht' -- ETH/USD");
        browser.press(Keys.ENTER);
        browser.awaitText("#result", "ETH/USD is halted (sequence ");
        browser.press(Keys.ENTER);
        awaitRow("ETH/USD Halted");

        choose("eth-usd", "start-an-auction");
        confirm("opening", "ETH/USD is in an auction for 5m");
        awaitRow("ETH/USD Auction until");
        choose("eth-usd", "open");
        confirm("done", "ETH/USD is open");
        awaitRow("ETH/USD Open");
        visit("audit");
        browser.awaitText("#view", "news, über Nacht");
    }

    @Test
    void shouldMakeAMarketByCopyingOneWithItsRules() {
        visit("markets");
        choose("btc-usd", "change-rules");
        browser.type("#field-collar", "2,5 %");
        browser.type("#field-halt", "1.5");
        assertThat(browser.findings("dialog")).isEmpty();
        review("volatile");
        assertThat(browser.text("#command")).contains("--collar=25000 --halt=90s '--reason");
        assertThat(browser.text("dialog")).contains("0 % → 2.5 %");
        carryOut("has new rules");

        browser.click("#new-asset");
        browser.type("#field-name", "sol");
        confirm("listing", "Asset SOL is created");
        choose("btc-usd", "copy-to-a-new-market");
        browser.choose("#field-symbol", "SOL");
        browser.type("#field-lot", "0.01");
        confirm("listing", "SOL/USD has the rules of BTC/USD");
        awaitRow("SOL/USD Open – 0.01 0.01 1,000,000 SOL 2.5 %");
    }

    @Test
    void shouldAnnounceChangeDelistAndRelistAMarket() {
        final String day = LocalDate.now(ZoneOffset.UTC).plusDays(30).toString();
        visit("markets");
        browser.click("#new-asset");
        browser.type("#field-name", "kpepe");
        browser.type("#field-display-name", MARKUP);
        browser.choose("#field-scale", "1000");
        confirm("listing", "1 KPEPE is 1,000 coins");
        choose("kpepe", "change-asset");
        browser.type("#field-decimals", "2");
        confirm("custody", "have 2 decimals");
        awaitRow("KPEPE " + MARKUP + " 2 1,000 coins");

        choose("dec-usd", "copy-to-a-new-market");
        browser.choose("#field-symbol", "KPEPE");
        final int id = Integer.parseInt((String) browser.run("return document.querySelector('#field-id').value"));
        browser.run("document.querySelector('#field-opens').value = '" + day + "T12:00:00'");
        browser.type("#field-opening-auction", "5");
        assertThat(browser.findings("dialog")).isEmpty();
        browser.saveScreenshot("desk-new-market");
        confirm("listing", "It is announced and opens at ");
        awaitRow("KPEPE/USD Announced for ");
        browser.saveScreenshot("desk-markets");
        choose("kpepe-usd", "open-now");
        browser.type("#field-opening-auction", "0");
        confirm("ready", "KPEPE/USD opens now (sequence ");
        awaitRow("KPEPE/USD Open");

        exchange.trade(List.of(
                TestCommands.limitOrder(1006, id, Side.BUY, Decimal8.parse("0.11"), Decimal8.ONE),
                TestCommands.limitOrder(1006, id, Side.BUY, Decimal8.parse("0.1"), Decimal8.ONE)));
        choose("kpepe-usd", "change-steps");
        browser.type("#field-tick", "0.05");
        review("coarser");
        assertThat(browser.text("dialog")).contains("This would cancel 1 of 2 open orders");
        browser.saveScreenshot("desk-new-terms");
        carryOut("This has cancelled 1 of 2 open orders");

        choose("kpepe-usd", "delist");
        review("no volume");
        assertThat(browser.text("dialog")).contains("Delist KPEPE/USD, and cancel 1 open order");
        carryOut("which has cancelled 1 open order");
        awaitRow("KPEPE/USD Delisted");
        browser.click("#halt-all");
        review("maintenance");
        assertThat(browser.text("dialog")).contains("these do not open: KPEPE/USD (delisted)");
        browser.press(Keys.ESCAPE);
        choose("kpepe-usd", "list-again");
        confirm("volume", "KPEPE/USD is relisted");
        awaitRow("KPEPE/USD Open");
    }

    @Test
    void shouldSetARebateAVolumeAndAMarketsOwnFees() {
        visit("markets");
        browser.click("#new-fee-tier");
        browser.type("#field-maker_ppm", "-0,005");
        browser.type("#field-taker_ppm", "0.04");
        confirm("for makers", "tier 1");
        choose("tier-1", "set-volume");
        browser.choose("#field-asset", "USD");
        browser.type("#field-amount", "1 000 000");
        confirm("for makers", "1000000 USD");
        awaitRow("1 1,000,000.00 USD −0.005 % 0.04 %");

        browser.click("#set-own-fees");
        browser.choose("#field-symbol", "DEC/BTC");
        browser.choose("#field-tier", "1");
        browser.type("#field-maker_ppm", "-0.01");
        browser.type("#field-taker_ppm", "0.03");
        confirm("thin market", "DEC/BTC");
        awaitRow("DEC/BTC 1 −0.01 % 0.03 %");
        choose("fees-dec-btc-1", "remove");
        confirm("it has grown", "DEC/BTC");
        awaitRow("Set own fees None.");
    }
}
