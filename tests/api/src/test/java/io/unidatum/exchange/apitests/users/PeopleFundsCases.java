package io.unidatum.exchange.apitests.users;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.DEC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.web.ApiDescription;
import io.unidatum.exchange.fixtures.web.Browser;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import io.unidatum.exchange.testing.Needs;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.Tool;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Tests the pages of withdrawals and transfers: the daily limit, the lists, and the ledger's explanations. */
abstract class PeopleFundsCases extends PeopleExchange {
    private static final String WITHDRAWALS = "/api/v1/account/withdrawals";
    private static final String LIMIT = "/api/v1/account/withdrawal-limit";
    private static final String LEDGER = "/api/v1/account/ledger";
    private static final int SEK = 77;

    /**
     * The settlement service lists and cancels withdrawals, and this exchange runs without it. Withdrawal 1 is
     * cancelled at once, 2 awaits its payer, and 3 is already signed.
     */
    private static final String SERVE_WITHDRAWALS = """
            const withdrawals = ['3', '2', '1'].map((id) => ({ withdrawal_id: id, asset: 'DEC', amount: '25',
              fee: '0.5', address: '%s', network: 'decoin', status: 'pending', reason: 'the account is blocked',
              requested_at: new Date().toISOString() }));
            const cancel = (id, status, change) =>
              Response.json(Object.assign(withdrawals.find((each) => each.withdrawal_id === id), change), { status });
            const responses = {
              'GET ': () => Response.json({ withdrawals }),
              'DELETE /1': () => cancel('1', 200, { status: 'failed', reason: 'cancelled by the customer' }),
              'DELETE /2': () => cancel('2', 202,
                { cancel_requested: true, reason: 'waiting for the payer to confirm that it is unpaid' }),
              'DELETE /3': () => Response.json({ error: { code: 'WITHDRAWAL_NOT_CANCELLABLE' } }, { status: 409 }),
            };
            const send = fetch;
            window.fetch = async (path, init) =>
              responses[`${init.method} ${path.split('?')[0].split('/withdrawals')[1]}`]?.() ?? send(path, init);
            """.formatted(ADDRESS);

    @BeforeEach
    void limitWithdrawals() {
        setDailyLimit(100 * UNIT);
    }

    @AfterEach
    void liftTheLimit() {
        exchange.operate(TestCommands.withdrawalRules(DEC, 0, UNIT));
    }

    @Test
    void shouldCancelOpenWithdrawalsWhenTheOwnerUndoesAnIntrudersChange() throws SQLException {
        final Person person = signUp("drained@example.com");
        person.receive(DEC, 1_000 * UNIT);
        final String warning =
                person.here().post("/api/v1/people/keys", "{\"label\":\"x\"}").text("message");
        final String id = withdraw(person, "25").text("withdrawal_id");

        assertThat(stop(warning).status()).isEqualTo(200);

        books.awaitWritten(exchange.commit(TestCommands.recordStateHash()));
        assertThat(number("SELECT count(cancel_requested_at) FROM withdrawals WHERE withdrawal_id = " + id))
                .isOne();
    }

    @Test
    void shouldReportTheRemainderThatTheStateMachineAllows() throws SQLException {
        final Person person = signUp("limited@example.com");
        person.receive(DEC, 1_000 * UNIT);
        final String yesterdays = withdraw(person, "7").text("withdrawal_id");
        books.awaitWritten(end(person, withdraw(person, "20"), WithdrawalState.FAILED));
        end(person, withdraw(person, "30"), WithdrawalState.COMPLETED);
        withdraw(person, "3");

        final RestClient.Response limit = person.here().get(LIMIT + "?asset=dec");

        assertThat(new ApiDescription().differences("GET", LIMIT, limit.status(), limit.json()))
                .isEmpty();
        assertThat(List.of(limit.text("daily_limit"), limit.text("used"), limit.text("remaining")))
                .containsExactly("100", "40", "60");
        assertThat(withdraw(person, "60.00000001").code()).isEqualTo("WITHDRAWAL_LIMIT");
        assertThat(withdraw(person, "60").status()).isEqualTo(201);

        execute("UPDATE withdrawals SET requested_at = requested_at - interval '1 day' WHERE withdrawal_id = "
                + yesterdays);
        setDailyLimit(50 * UNIT);
        await().untilAsserted(() -> assertThat(
                        person.here().get(LIMIT + "?asset=DEC").json().toString())
                .contains("\"daily_limit\":\"50\",\"used\":\"93\",\"remaining\":\"0\""));
        assertThat(person.here().get(LIMIT + "?asset=BTC").json().toString())
                .contains("\"daily_limit\":null,\"used\":\"0\",\"remaining\":null");
        assertThat(person.here().get(LIMIT + "?asset=NONE").code()).isEqualTo("UNKNOWN_ASSET");
    }

    @Test
    void shouldNameTheOtherPartyOfEachLedgerEntry() throws SQLException {
        final Person person = signUp("explained@example.com");
        final String desk = moveMoney(person);

        final RestClient.Response ledger = person.here().get(LEDGER + "?after=0");

        assertThat(new ApiDescription().differences("GET", LEDGER, ledger.status(), ledger.json()))
                .isEmpty();
        assertThat(ledger.json().get("entries").valueStream().map(PeopleFundsCases::party))
                .containsExactly(
                        "deposit ethereum 0xcafe",
                        "transfer " + desk + " desk",
                        "withdrawal decoin " + ADDRESS,
                        "fee decoin " + ADDRESS);
    }

    @Test
    @Slow
    @Needs({Tool.CHROMIUM, Tool.CHROMEDRIVER})
    void shouldExplainEntriesAndShowWholeFiltersOnAPhone() throws SQLException {
        final Person person = signUp("reader@example.com");
        final String desk = moveMoney(person);
        final Browser browser = PeopleBrowserCases.visit("/#/history/ledger", "en", person);

        browser.awaitText("#panel-ledger", "To " + ADDRESS + " on decoin · Withdrawal no.");
        assertThat(browser.text("#panel-ledger"))
                .contains("To account " + desk + " (desk)", "Transaction 0xcafe on ethereum");
        look(browser, "ledger");

        PeopleBrowserCases.visit("/#/history/ledger", "es", null).size(390, 664);
        browser.awaitText("#panel-ledger", "Retiro n.º");
        browser.saveScreenshot("ledger-es");
        assertThat(browser.run("""
                        return [...document.querySelectorAll('#panel-ledger select')].filter((select) => {
                          const given = select.offsetWidth;
                          select.style.flex = 'none';
                          return select.offsetWidth > given;
                        }).length;
                        """)).as("filters that cut their text").isEqualTo(0L);
    }

    @Test
    @Slow
    @Needs({Tool.CHROMIUM, Tool.CHROMEDRIVER})
    void shouldOfferSavedAddressesAndKeepToTheDailyLimit() {
        final Person person = signUp("saver@example.com");
        person.receive(DEC, 1_000 * UNIT);
        withdraw(person, "40");
        person.here()
                .post(
                        "/api/v1/people/addresses",
                        "{\"label\":\"cold\",\"asset\":\"DEC\",\"address\":\"%s\"}".formatted(ADDRESS));
        final Browser browser = PeopleBrowserCases.visit("/#/funds", "en", person);
        browser.awaitText("#balances", "959.5");
        browser.click("[aria-label='Withdraw DEC']");

        browser.awaitText("#withdraw-limit", "Daily limit: 100 DEC, of which 60 DEC remain until");
        browser.type("#withdraw-amount", "61");
        browser.awaitText("dialog .error", "Your daily limit allows at most 60 DEC now");
        browser.click("dialog .control button");
        browser.choose("#withdraw-saved", ADDRESS);
        look(browser, "withdraw-saved");
        browser.click("dialog .submit");
        browser.click("dialog + dialog .submit");

        browser.awaitText("#notices", "Withdrawal of 60 DEC to DEC4d4d4");
    }

    @Test
    @Slow
    @Needs({Tool.CHROMIUM, Tool.CHROMEDRIVER})
    void shouldTransferMoreDecimalsThanTheAssetHasOnlyAsAWholeBalance() {
        final Person person = signUp("precise@example.com");
        person.subAccount("desk");
        exchange.operate(TestCommands.createAsset(SEK, "SEK"));
        person.receive(SEK, 10_012_300_000L);
        exchange.operate(0, command -> command.setAsset()
                .assetId(SEK)
                .displayName("Krona")
                .scale(1)
                .decimals((short) 2)
                .reason("test"));
        final Browser browser = PeopleBrowserCases.visit("/#/funds", "en", person);
        browser.awaitText("#balances", "100.123");
        browser.click("account-menu button");
        browser.click("#sub-accounts");
        browser.choose("#transfer-asset", "SEK");

        browser.type("#transfer-amount", "0.123" + Keys.ENTER);
        browser.awaitText("#transfer .error", "Enter at most 2 decimals of SEK");
        look(browser, "transfer-decimals");

        browser.click("#transfer-all");
        browser.click("#transfer .submit");
        browser.awaitText("#transfers", "100.123 SEK from Master account to desk");
    }

    @Test
    @Slow
    @Needs({Tool.CHROMIUM, Tool.CHROMEDRIVER})
    void shouldReportEachOutcomeOfACancellation() {
        final Browser browser = PeopleBrowserCases.visit("/#/funds", "en", signUp("regretful@example.com"));
        browser.awaitText("account-menu", "regretful@example.com");
        browser.run(SERVE_WITHDRAWALS);
        browser.awaitText("#pending-funds", "Withdrawal 3 25 DEC 0.5 DEC pending: the account is blocked");

        cancel(browser, "#pending-funds", 3);
        browser.awaitText("#notices", "can no longer be cancelled");

        browser.size(390, 664);
        cancel(browser, "#pending-funds", 2);
        browser.awaitText("#notices", "is not cancelled yet. It may still be paid");
        browser.awaitText("#pending-funds", "cancellation requested: waiting for the payer");
        assertThat(browser.run("return document.querySelectorAll('#pending-funds button').length"))
                .isEqualTo(2L);
        browser.run("document.querySelector('#notices').replaceChildren()");
        look(browser, "pending-withdrawals");

        browser.click("#tab-history");
        browser.click("#tab-withdrawals");
        cancel(browser, "#panel-withdrawals", 1);
        browser.awaitText("#notices", "was cancelled. The money is back in your balance");
        browser.awaitText("#panel-withdrawals", "1 25 DEC – cancelled");
        look(browser, "withdrawals");
    }

    private static void cancel(final Browser browser, final String table, final int id) {
        browser.click(table + " [aria-label='Cancel withdrawal " + id + "']");
        browser.click("dialog .submit");
    }

    /** Checks the page on a phone and a laptop, and leaves it at the laptop's size. */
    private static void look(final Browser browser, final String name) {
        for (final int[] screen : new int[][] {{390, 664}, {1280, 800}}) {
            browser.size(screen[0], screen[1]);
            await().untilAsserted(
                            () -> assertThat(browser.run("""
                            return [...document.querySelectorAll('html, dialog, .page, .page .scroll')]
                              .filter((part) => part.scrollWidth > part.clientWidth).length;
                            """)).as("too wide").isEqualTo(0L));
            browser.saveScreenshot(name + "-" + screen[0]);
        }
        assertThat(browser.findings()).isEmpty();
        assertThat(browser.errors()).allMatch(error -> error.contains("Failed to load resource"));
    }

    /** Makes a deposit on a network, a transfer and a withdrawal. Returns the sub-account of the transfer. */
    private static String moveMoney(final Person person) throws SQLException {
        final String desk = person.subAccount("desk");
        person.receive(DEC, 50 * UNIT);
        person.here()
                .post(
                        "/api/v1/account/transfers",
                        "{\"from_account\":\"%s\",\"to_account\":\"%s\",\"asset\":\"DEC\",\"amount\":5}"
                                .formatted(person.account(), desk));
        books.awaitWritten(end(person, withdraw(person, "10"), WithdrawalState.COMPLETED));
        execute("""
                INSERT INTO network_deposits
                  (deposit_id, network, transaction_id, address, account_id, asset, units, amount, state)
                SELECT deposit_id, 'ethereum', '0xcafe', '0x01', account_id, 'DEC', amount, amount, 'credited'
                FROM deposits WHERE account_id = %s""".formatted(person.account()));
        return desk;
    }

    private static String party(final JsonNode entry) {
        final List<String> fields =
                List.of("kind", "network", "address", "transaction_id", "counter_account", "counter_account_name");
        return String.join(
                " ",
                fields.stream()
                        .filter(entry::has)
                        .map(field -> entry.get(field).asText())
                        .toList());
    }

    private static RestClient.Response withdraw(final Person person, final String amount) {
        return person.here()
                .post(
                        WITHDRAWALS,
                        "{\"asset\":\"DEC\",\"amount\":\"%s\",\"address\":\"%s\"}".formatted(amount, ADDRESS));
    }

    /** Ends a withdrawal, and returns its sequence once the gateway has seen it. */
    private static long end(final Person person, final RestClient.Response withdrawal, final WithdrawalState state) {
        final long id = Long.parseLong(withdrawal.text("withdrawal_id"));
        final long sequence =
                exchange.commit(TestCommands.encode(Long.parseLong(person.account()), command -> command.endWithdrawal()
                        .withdrawalId(id)
                        .networkFee(0)
                        .state(state)
                        .reason("test")
                        .transactionId()
                        .w0(state == WithdrawalState.COMPLETED ? id : 0)));
        person.here().get("/api/v1/account/balance?min_sequence=" + sequence);
        return sequence;
    }

    private static void setDailyLimit(final long limit) {
        exchange.operate(TestCommands.encode(0, command -> command.setWithdrawalRules()
                .assetId(DEC)
                .fee(UNIT / 2)
                .minimum(UNIT)
                .dailyLimit(limit)
                .enabled(BooleanType.TRUE)
                .reason("test")));
    }
}
