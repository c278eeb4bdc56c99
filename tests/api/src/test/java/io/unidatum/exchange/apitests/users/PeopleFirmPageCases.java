package io.unidatum.exchange.apitests.users;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.USD;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.web.Browser;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.testing.Needs;
import io.unidatum.exchange.testing.Tool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Sub-accounts, fees and market-maker protection on the trading page. */
@Needs({Tool.CHROMIUM, Tool.CHROMEDRIVER})
abstract class PeopleFirmPageCases extends PeopleExchange {
    private static final String MARKUP = "<b>Desk</b>";
    private static final int ETH = 4;
    private static final int ETH_USD = 3;

    private Browser browser;

    @AfterEach
    void shouldLogNoUnexpectedBrowserErrors() {
        // The browser logs rejected requests as errors, but these tests expect them.
        assertThat(browser().errors()).allMatch(error -> error.contains("Failed to load resource"));
    }

    @Test
    void shouldFundLimitAndTradeASubAccount() {
        enter("fran@example.com", "DEC-USD");
        menu("#sub-accounts");
        browser.type("#sub-name", "ü".repeat(33) + Keys.ENTER);
        browser.awaitText("#new-sub-account .error", "too long");
        browser.type("#sub-name", "Günlük" + Keys.ENTER);
        browser.awaitText("#firm", "No funds");
        browser.choose("#transfer-asset", "USD");
        browser.awaitText("#transfer-available", "5,000.00 USD");
        browser.type("#transfer-amount", "5001" + Keys.ENTER);
        browser.awaitText("#transfer .error", "Your available balance is too low");
        browser.type("#transfer-amount", "250,5" + Keys.ENTER);
        browser.awaitText("#transfers", "250.50 USD from Master account to Günlük");
        browser.awaitText("#firm", "4,749.50 USD");
        look("firm");

        browser.click("#firm button");
        // The dialog grows, and moves, when its keys have loaded.
        browser.awaitText("#sub-account", "Create an API key");
        browser.click("#rename summary");
        browser.type("#new-name", MARKUP + Keys.ENTER);
        browser.awaitText("dialog:last-of-type h2", MARKUP);
        browser.click("#risk-limits summary");
        browser.type("#max_order_quantity", "2" + Keys.ENTER);
        browser.click("#sub-account .profile summary");
        browser.click("#add-limit");
        browser.type(".limit input", "7");
        browser.type("#key-label", "agent" + Keys.ENTER);
        browser.awaitText("dialog:last-of-type", "I have saved it");
        browser.click("dialog:last-of-type .submit");
        browser.awaitText("#sub-account", "7 BTC per day, 7 left");
        look("sub-account");

        browser.click("#switch-account");
        browser.awaitText(".sums", MARKUP);
        browser.awaitText(".sums", "250.50 USD");
        browser.type("#ticket-price", "80");
        browser.type("#ticket-quantity", "3" + Keys.ENTER);
        browser.awaitText("#notices", "Order not placed.");
        browser.type("#ticket-quantity", "2" + Keys.ENTER);
        browser.awaitText("#tab-open", "(1)");
        browser.click("#tab-history");
        browser.click("#tab-ledger");
        browser.awaitText("#panel-ledger", "+250.50");
        assertThat(browser.text("#panel-ledger tbody:nth-of-type(2)")).contains("Transfer");

        menu("#profile");
        browser.awaitText(".profile", "7 BTC per day, 7 left");
        assertThat(browser.run("return document.querySelector('dialog [name=withdraw]')"))
                .as("a new key is the sub-account's")
                .isNull();
        browser.press(Keys.ESCAPE);

        menu("#to-master");
        browser.awaitText("#panel-ledger", "−250.50");
        browser.click("#views [data-view=trade]");
        browser.awaitText(".sums", "4,749.50 USD");

        // Simulate a tab that has missed an account switch in another tab.
        assertThat(browser.run("""
                const { session } = document.querySelector('account-menu');
                session.person = '2000000000';
                return session.signOut().then(() => fetch('/api/v1/people/session')).then((answer) => answer.text());
                """)).isEqualTo("{\"logged_in\":false}");
    }

    @Test
    void shouldShowARebateTheNextTierAndWhyQuotesAreFrozen() {
        exchange.operate(
                0,
                command -> command.setFeeTier().feeTier((short) 1).makerRate(0).takerRate(1_000));
        exchange.operate(
                0,
                command ->
                        command.setVolumeTier().feeTier((short) 1).assetId(USD).minVolume(4_000 * UNIT));
        exchange.operate(0, command -> command.setMarketFees()
                .instrumentId(ETH_USD)
                .feeTier((short) 0)
                .makerRate(-123)
                .takerRate(500)
                .enabled(BooleanType.TRUE));
        final Person taker = signUp("tim@example.com");
        taker.receive(ETH, UNIT);
        enter("mia@example.com", "ETH-USD");
        browser.awaitText(".sums", "0.0123 % rebate / 0.05 %");

        browser.click("order-ticket summary");
        browser.click("#maker-protection");
        browser.type("#freeze_ms", "0");
        browser.type("#protection-quantity", "0.5" + Keys.ENTER);
        browser.awaitText("#notices", "Protection is on in ETH/USD.");
        browser.click("[name=post_only]");
        browser.type("#ticket-price", "2000.01");
        browser.type("#ticket-quantity", "1");
        browser.awaitText(".sums", "up to 0.24600123 USD");
        browser.press(Keys.ENTER);
        browser.awaitText("#tab-open", "(1)");
        taker.here().post("/api/v1/orders", """
                {"symbol":"ETH/USD","side":"sell","type":"market","quantity":"0.5"}""");
        browser.click("#bell");
        browser.awaitText("#panel-news", "your market-maker protection was triggered");
        browser.click("#bell");
        browser.type("#ticket-quantity", "1" + Keys.ENTER);
        browser.awaitText("#notices", "has frozen post-only orders in this market");
        browser.click("#maker-protection");
        browser.awaitText("#protection-state", "frozen until you save again");
        look("protection");
        browser.click("#end-protection");
        browser.awaitText("#notices", "Protection is off in ETH/USD.");

        browser.click("#tab-history");
        for (final String tab : new String[] {"orders", "fills"}) {
            browser.click("#tab-" + tab);
            browser.awaitText("#panel-" + tab, "0.12300061 USD rebate");
        }
        browser.click("#tab-ledger");
        browser.awaitText("#panel-ledger", "Maker rebate USD +0.12300061");
        menu("#fees");
        browser.awaitText("#next-tier", "Trade 2,999.995 USD more to reach tier 1.");
        assertThat(browser.run("return document.querySelector('progress').position"))
                .isEqualTo(0.25);
        assertThat(browser.text("#own-rates")).contains("DEC/USD 0.1 % 0.2 %", "ETH/USD 0.0123 % rebate 0.05 %");
        assertThat(browser.text("#fee-schedule")).contains("1 ≥ 4,000.00 USD All markets 0 % 0.1 %");
        look("fees");
    }

    /** Opens the page as a new user with 5,000 USD. */
    private void enter(final String email, final String market) {
        final Person person = signUp(email);
        person.receive(USD, 5_000 * UNIT);
        browser = browser().size(1440, 900).open("http://localhost:" + PORT + "/?market=" + market);
        browser.run("return fetch('/api/v1/people/session', { method: 'POST', body: JSON.stringify({ email: '" + email
                + "', password: '" + PASSWORD + "' }) }).then(({ ok }) => ok)");
        browser.open("http://localhost:" + PORT + "/?market=" + market);
        browser.awaitText("account-menu", email);
        browser.awaitText(".state", "Live");
    }

    private void menu(final String item) {
        browser.click("account-menu button");
        browser.click(item);
    }

    /** Checks that the topmost dialog is accessible and fits a phone screen. */
    private void look(final String name) {
        browser.size(390, 800);
        assertThat(browser.findings("dialog:last-of-type")).as(name).isEmpty();
        assertThat(browser.run("return [...document.querySelectorAll('dialog, dialog .scroll')]"
                        + ".every((box) => box.scrollWidth <= box.clientWidth)"))
                .as(name)
                .isEqualTo(true);
        browser.size(1440, 900);
    }
}
