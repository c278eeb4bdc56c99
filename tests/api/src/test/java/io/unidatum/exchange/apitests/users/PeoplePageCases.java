package io.unidatum.exchange.apitests.users;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.web.Browser;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Needs;
import io.unidatum.exchange.testing.Tool;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Signing up and logging in on the trading page. */
@Needs({Tool.CHROMIUM, Tool.CHROMEDRIVER})
abstract class PeoplePageCases extends PeopleExchange {
    private static final String LOG_OUT_ELSEWHERE = """
            fetch('/api/v1/people/session', { method: 'DELETE',
              headers: { 'X-Session-Account': document.querySelector('account-menu').session.person } });
            """;
    /**
     * Simulates lagging gateways behind a load balancer: REST and the stream each reject a new session once. The page's
     * pause of two seconds before it tries again is shortened.
     */
    private static final String LATE_GATEWAYS = """
            const [ask, send, later] = [fetch, WebSocket.prototype.send, setTimeout];
            window.setTimeout = (task, ms) => later(task, ms === 2000 ? 200 : ms);
            window.refusals = [];
            const refuses = (door) => !refusals.includes(door) && refusals.push(door);
            window.fetch = (url, request) => ask(url, String(url).endsWith('/session/signature') && refuses('REST')
              ? { ...request, credentials: 'omit' } : request);
            WebSocket.prototype.send = function (text) {
              const message = JSON.parse(text);
              send.call(this, message.type === 'auth' && refuses('stream')
                ? JSON.stringify({ ...message, api_key: '1' }) : text);
            };
            """;

    private static final String TYPED = "return [...document.querySelectorAll('[type=password], [inputmode=email]')]"
            + ".map((field) => field.value).join('')";

    @AfterEach
    void shouldShowNoUnexpectedErrors() {
        // Rejected requests are expected. For example, that is how the page detects an expired session.
        assertThat(browser().errors()).allMatch(error -> error.contains("Failed to load resource"));
    }

    @Test
    void shouldLetANewUserTradeAfterSignUp() throws SQLException {
        final Browser browser = browser();
        browser.size(1440, 900).open("http://localhost:" + PORT + "/");
        browser.awaitText("header", "Log in");
        // Wait for live data, because stale data is deliberately shown with low contrast.
        browser.awaitText(".state", "Live");
        assertThat(browser.findings()).isEmpty();
        browser.click("#header-sign-up");
        browser.click("#accept-terms");
        browser.type("#link-email", "Ann.Example@example.com");
        browser.click("dialog[open] .submit");
        browser.awaitText("dialog", "Choose a password and open your new account");
        browser.click("#message-link");
        browser.type("#new-password", PASSWORD);
        assertThat(browser.findings()).isEmpty();
        browser.click("dialog[open] .submit");

        browser.awaitText("account-menu", "Ann.Example@example.com");
        assertThat(browser.run(TYPED)).isEqualTo("");
        exchange.operate(TestCommands.deposit(newestAccount(), ExchangeTestCluster.USD, 1_000 * UNIT));
        browser.awaitText(".sums", "1,000");
        browser.type("#ticket-price", "90");
        browser.type("#ticket-quantity", "1");
        browser.awaitText(".sums", "Holds");
        browser.click("order-ticket form .submit");
        browser.awaitText("#panel-open", "90");
        assertThat(browser.run("return document.cookie")).isEqualTo("");

        browser.open("http://localhost:" + PORT + "/");
        browser.awaitText("#panel-open", "90");
        browser.click("account-menu button");
        browser.click("dialog .buttons button:last-child");
        browser.awaitText("header", "Log in");

        browser.click("#header-log-in");
        browser.type("#log-in-email", "ann.example@example.com");
        browser.type("#log-in-password", PASSWORD);
        browser.click("dialog[open] .submit");
        browser.awaitText("#panel-open", "90");
        browser.click("account-menu button");
        browser.click("#profile");
        browser.click("#new-address summary");
        browser.type("#new-email", "ann@elsewhere.example");
        browser.click("#new-address .submit");
        browser.awaitText("#notices", "will be replaced by ann@elsewhere.example");
        browser.awaitText(".pending-email", "changing to ann@elsewhere.example");
        browser.run(LOG_OUT_ELSEWHERE);
        browser.awaitText("header", "Log in");
        assertThat(browser.run("return document.querySelectorAll('dialog').length"))
                .isEqualTo(0L);
        assertThat(browser.run(TYPED)).isEqualTo("");
    }

    @Test
    void shouldLogInWithAPasskeyAndNeedItBesideThePassword() throws SQLException {
        signUp("ivy@example.com").receive(ExchangeTestCluster.DEC, 10 * UNIT);
        final Browser browser = browser();
        browser.size(1440, 900).open("http://localhost:" + PORT + "/");
        browser.addAuthenticator();
        browser.click("#header-log-in");
        browser.type("#log-in-email", "ivy@example.com");
        browser.type("#log-in-password", PASSWORD);
        browser.click("dialog[open] .submit");
        browser.awaitText("account-menu", "ivy@example.com");
        browser.click("account-menu button");
        browser.click("#profile");
        browser.awaitText(".profile", "Withdrawals can go to any address");
        browser.run("document.querySelectorAll('.profile details').forEach((part) => part.open = true)");
        assertThat(browser.findings()).isEmpty();
        browser.type("#passkey-label", "laptop");
        browser.run("document.querySelector('#passkey-label').form.requestSubmit()");
        browser.awaitText("dialog:last-of-type", "I have saved it");
        browser.click("dialog:last-of-type .submit");
        browser.awaitText(".profile", "laptop");

        assertThat(logIn("ivy@example.com", PASSWORD).code()).isEqualTo("CODE_NEEDED");
        browser.run("document.querySelectorAll('dialog').forEach((box) => box.close())");
        browser.click("account-menu button");
        browser.click("dialog .buttons button:last-child");
        browser.click("#header-log-in");
        browser.click("#passkey");
        browser.awaitText("account-menu", "ivy@example.com");
        browser.click("#tab-funds");
        browser.click("[aria-label='Withdraw DEC']");
        browser.type("#withdraw-amount", "2");
        browser.type("#withdraw-address", ADDRESS + Keys.ENTER);
        browser.click("dialog + dialog .submit");
        browser.awaitText("#notices", "was requested");

        browser.click("account-menu button");
        browser.click("#profile");
        browser.awaitText(".profile", "Create an API key");
        browser.run("document.querySelector('#key-label').closest('details').open = true");
        browser.type("#key-label", "agent");
        browser.click("#add-limit");
        browser.type(".limit input", "0,5");
        browser.run("document.querySelector('#key-label').form.requestSubmit()");
        browser.awaitText("dialog:last-of-type", "I have saved it");
        browser.click("dialog:last-of-type .submit");
        browser.awaitText(".profile", "0.5 BTC per day, 0.5 left");
        browser.click("#second-factor");
        browser.awaitText(".profile", "Scan this");
        assertThat(browser.findings()).isEmpty();

        browser.run("document.querySelectorAll('dialog').forEach((box) => box.close())");
        browser.click("account-menu button");
        browser.click("dialog .buttons button:last-child");
        lockAsARestoreDoes("ivy@example.com");
        browser.click("#header-log-in");
        browser.click("#passkey");
        browser.awaitText("#notices", "This passkey was not accepted");
    }

    @Test
    void shouldStayLoggedInWhileOtherGatewaysHaveNotSeenTheSession() {
        signUp("sam@example.com").receive(ExchangeTestCluster.USD, 321 * UNIT);
        final Browser browser = browser();
        browser.size(1440, 900).open("http://localhost:" + PORT + "/");
        browser.awaitText("header", "Log in");
        browser.run(LATE_GATEWAYS);
        browser.click("#header-log-in");
        browser.type("#log-in-email", "sam@example.com");
        browser.type("#log-in-password", PASSWORD);
        browser.press(Keys.ENTER);

        browser.awaitText(".sums", "321");
        assertThat(browser.run("return refusals.join()")).isEqualTo("REST,stream");
    }

    private static void lockAsARestoreDoes(final String email) throws SQLException {
        try (Connection connection = database.getConnection()) {
            Sql.change(connection, "UPDATE people.person SET password_hash = NULL WHERE email = ?", email);
        }
    }

    private static long newestAccount() throws SQLException {
        try (Connection connection = database.getConnection();
                ResultSet row = connection.createStatement().executeQuery("SELECT max(account) FROM people.person")) {
            row.next();
            return row.getLong(1);
        }
    }
}
