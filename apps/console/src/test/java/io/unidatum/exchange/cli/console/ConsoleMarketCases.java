package io.unidatum.exchange.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Tests listing, halting and opening markets. */
abstract class ConsoleMarketCases extends ConsoleCases {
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
        confirm("opening", "ETH/USD is auction for 5m");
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
        awaitRow("1 1,000,000 USD −0.005 % 0.04 %");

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
