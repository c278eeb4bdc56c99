package io.unidatum.exchange.apitests.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.accounts.AccountsContext;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.web.Browser;
import io.unidatum.exchange.runtime.bank.CustomerReference;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import io.unidatum.exchange.testing.Needs;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.Tool;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Deposits and withdrawals by bank transfer, as customers see them. */
abstract class PeopleBankCases extends PeopleExchange {
    private static final int USD = ExchangeTestCluster.USD;
    private static final String IBAN = "DE89370400440532013000";
    private static final String TYPED = "de89 3704 0044 0532 0130 00";
    private static final String WITHDRAWALS = "/api/v1/account/withdrawals";

    /** The settlement service lists withdrawals, and this exchange runs without it. */
    private static final String LIST_PAID_WITHDRAWAL = """
            const withdrawals = [{ withdrawal_id: '1', asset: 'USD', amount: '250.5', fee: '0', address: '%s',
              network: null, status: 'completed', reference: 'wire-1', transaction_id: 'e6'.repeat(32),
              requested_at: new Date() }];
            const send = fetch;
            window.fetch = async (path, init) =>
              String(path).includes('/withdrawals') ? Response.json({ withdrawals }) : send(path, init);
            """;

    @BeforeEach
    void openWithdrawals() throws SQLException {
        exchange.operate(TestCommands.withdrawalRules(USD, 0, UNIT));
        instruct("NULL");
    }

    @Test
    void shouldShowInstructionsWithTheCustomersOwnReference() throws SQLException {
        final Person person = signUp("payer@example.com");
        final String path = "/api/v1/account/deposit-instructions?asset=usd";
        assertThat(person.here().get(path).json().get("instructions").isNull()).isTrue();

        instruct("'Example Ltd'");
        final RestClient.Response response = person.here().get(path);

        assertThat(response.text("instructions")).isEqualTo("Example Ltd");
        assertThat(CustomerReference.accountsIn(response.text("reference")))
                .containsExactly(Long.valueOf(person.account()));
    }

    @Test
    @Slow
    void shouldConfirmAndMailTheBeneficiary() throws IOException, SQLException {
        final Person person = signUp("payee@example.com");
        person.receive(USD, 100 * UNIT);
        final String body =
                "{\"asset\":\"USD\",\"amount\":5,\"address\":\"%s\",\"beneficiary\":\"Zoe Miller\"}".formatted(TYPED);
        final RestClient session = person.here().with("Idempotency-Key", "rent");
        try (MailServer server = new MailServer()) {
            restartWithMail(server, database);
            final RestClient.Response response = session.post(WITHDRAWALS, body);

            assertThat(response.text("address")).isEqualTo(IBAN);
            assertThat(response.text("beneficiary")).isEqualTo("Zoe Miller");
            assertThat(session.post(WITHDRAWALS, body.replace("Zoe", "Eve")).code())
                    .isEqualTo("REQUEST_ID_REUSED");
            assertThat(server.receive())
                    .contains("5 USD to " + IBAN + " in the name of \"Zoe Miller\"")
                    .contains("cancel it at once", "http://localhost:" + PORT + "/#/funds");
        } finally {
            restart(AccountsContext.SHOW, database);
        }
    }

    @Test
    void shouldRefuseABankAccountThatNoBankCanPay() throws SQLException {
        final Person person = signUp("unpayable@example.com");
        person.receive(USD, 100 * UNIT);
        final String body = "{\"asset\":\"USD\",\"amount\":5,\"address\":\"%s\",\"beneficiary\":\"Zoe\"}";
        final String ofAChain = body.formatted("0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed");

        assertThat(person.here().post(WITHDRAWALS, body.formatted("hello")).code())
                .isEqualTo("INVALID_ADDRESS");
        assertThat(person.here().post(WITHDRAWALS, body.formatted("12345678")).code())
                .isEqualTo("INVALID_BANK_CODE");
        assertThat(person.here().post(WITHDRAWALS, ofAChain).status()).isEqualTo(201);
        instruct("'IBAN " + IBAN + "'");
        assertThat(person.here().post(WITHDRAWALS, ofAChain).code()).isEqualTo("INVALID_ADDRESS");
    }

    @Test
    void shouldKeepABankAccountInTheAddressBook() {
        final RestClient session = signUp("book.bank@example.com").here();
        final String path = "/api/v1/people/addresses";
        final String entry =
                "{\"label\":\"rent\",\"asset\":\"USD\",\"address\":\"%s\",\"beneficiary\":\"Zoë\"}".formatted(TYPED);

        assertThat(session.post(path, entry.replace("de89", "de98")).code()).isEqualTo("INVALID_ADDRESS");
        assertThat(session.post(path, entry).text("message")).contains(IBAN, "in the name of \"Zoë\"");
        assertThat(session.get(path).json().at("/addresses/0/beneficiary").asText())
                .isEqualTo("Zoë");
    }

    @Test
    @Slow
    @Needs({Tool.CHROMIUM, Tool.CHROMEDRIVER})
    void shouldDepositAndWithdrawOnThePage() throws SQLException {
        final Person person = signUp("page.bank@example.com");
        person.receive(USD, 100 * UNIT);
        final Browser browser = browser();
        browser.size(1366, 680).open("http://localhost:" + PORT + "/");
        browser.click("#header-log-in");
        browser.type("#log-in-email", "page.bank@example.com");
        browser.type("#log-in-password", PASSWORD + Keys.ENTER);
        browser.awaitText("account-menu", "page.bank@example.com");
        browser.click("#tab-funds");
        browser.click("[aria-label='Deposit USD']");
        browser.awaitText("#no-deposits", "does not take USD deposits");
        browser.press(Keys.ESCAPE);

        instruct("E'Example <b>Ltd</b>\\nIBAN " + IBAN + "'");
        browser.click("[aria-label='Deposit USD']");
        browser.awaitText("#deposit-instructions", "Example <b>Ltd</b>");
        assertThat(browser.text("#deposit-reference").replace(" ", ""))
                .isEqualTo(CustomerReference.of(Long.parseLong(person.account())));
        assertThat(browser.findings("dialog")).isEmpty();
        browser.saveScreenshot("bank-deposit");
        browser.run("window.copied = []; navigator.clipboard.writeText = async (text) => copied.push(text)");
        browser.click("[aria-label^='Copy IBAN']");
        browser.click("[aria-label^='Copy RF']");
        assertThat(browser.run("return copied"))
                .isEqualTo(List.of(IBAN, CustomerReference.of(Long.parseLong(person.account()))));
        browser.press(Keys.ESCAPE);

        browser.click("[aria-label='Withdraw USD']");
        browser.type("#withdraw-amount", "2");
        browser.type("#withdraw-address", TYPED + Keys.ENTER);
        browser.awaitText("dialog [role=alert]", "holder");
        browser.saveScreenshot("bank-withdrawal");
        browser.type("#withdraw-beneficiary", "Zoe Miller" + Keys.ENTER);
        browser.awaitText("dialog + dialog", "Beneficiary: Zoe Miller");
        browser.click("dialog + dialog .submit");
        browser.awaitText("#notices", "was requested");
        await().until(() -> number("SELECT count(*) FROM withdrawals WHERE beneficiary = 'Zoe Miller' AND account_id = "
                        + person.account())
                == 1);
    }

    @Test
    @Slow
    @Needs({Tool.CHROMIUM, Tool.CHROMEDRIVER})
    void shouldWriteARoutingNumberIntoTheBeneficiary() {
        final Person person = signUp("routing@example.com");
        person.receive(USD, 100 * UNIT);
        final Browser browser = browser();
        browser.size(1366, 680).open("http://localhost:" + PORT + "/");
        browser.click("#header-log-in");
        browser.type("#log-in-email", "routing@example.com");
        browser.type("#log-in-password", PASSWORD + Keys.ENTER);
        browser.awaitText("account-menu", "routing@example.com");
        browser.click("#tab-funds");
        browser.click("[aria-label='Withdraw USD']");
        browser.type("#withdraw-amount", "2");
        browser.type("#withdraw-address", "1234 56789");
        browser.type("#withdraw-beneficiary", "Zoe Miller");

        browser.type("#withdraw-bank-code", "021000012" + Keys.ENTER);
        browser.click("dialog + dialog .submit");
        browser.awaitText("dialog [role=alert]", "code is missing or mistyped");
        assertThat(browser.findings("dialog")).isEmpty();
        browser.saveScreenshot("routing-number");

        browser.type("#withdraw-bank-code", "021000021" + Keys.ENTER);
        browser.awaitText("dialog + dialog", "Beneficiary: Zoe Miller, routing number 021000021");
        browser.click("dialog + dialog .submit");
        await().until(() -> number("SELECT count(*) FROM withdrawals WHERE address = '123456789'"
                        + " AND beneficiary = 'Zoe Miller, routing number 021000021'")
                == 1);
    }

    @Test
    @Slow
    @Needs({Tool.CHROMIUM, Tool.CHROMEDRIVER})
    void shouldAskForABankCodeInTheAddressBookAndConfirmARemoval() throws SQLException {
        final Person person = signUp("book.page@example.com");
        execute("INSERT INTO people.withdrawal_address (person_id, label, asset, address, good_from, stop_hash)"
                + " SELECT person_id, 'old', 'USD', '34567890', now(), 'old' FROM people.person WHERE account = "
                + person.account());
        final Browser browser = PeopleBrowserCases.visit("/", "en", person);
        browser.awaitText("account-menu", "book.page@example.com");
        browser.click("account-menu button");
        browser.click("#profile");
        browser.awaitText("dialog li .error", "add it again with the code");
        browser.saveScreenshot("address-without-code");

        browser.click("[aria-label='Remove old']");
        browser.awaitText("dialog + dialog", "waiting time starts again");
        assertThat(person.here().get("/api/v1/people/addresses").json().path("addresses"))
                .hasSize(1);
        browser.click("dialog + dialog .submit");
        await().until(() -> !browser.text("dialog").contains("34567890"));

        browser.run("document.querySelector('#book-address').closest('details').open = true");
        browser.type("#address-label", "new");
        browser.choose("#address-asset", "USD");
        browser.type("#book-address", "3456 7890");
        browser.type("#book-beneficiary", "Zoe Miller" + Keys.ENTER);
        browser.awaitText("form:has(#book-address) [role=alert]", "letters and digits");
        browser.type("#book-bank-code", "chas us 33");
        browser.saveScreenshot("address-with-code");
        browser.type("#book-beneficiary", "Zoe Miller" + Keys.ENTER);
        browser.awaitText("dialog", "34567890, Zoe Miller, BIC CHASUS33");
    }

    @Test
    @Slow
    @Needs({Tool.CHROMIUM, Tool.CHROMEDRIVER})
    void shouldListABankWithdrawalWithoutAHashAndPrintItInAStatement() {
        final Person person = signUp("printer@example.com");
        person.receive(USD, 1_000 * UNIT + 1);
        final String body = "{\"asset\":\"USD\",\"amount\":250.5,\"address\":\"%s\"}".formatted(IBAN);
        final long id = Long.parseLong(person.here().post(WITHDRAWALS, body).text("withdrawal_id"));
        books.awaitWritten(exchange.commit(paid(Long.parseLong(person.account()), id, "wire-1")));
        final Browser browser = PeopleBrowserCases.visit("/#/history", "en", person);
        browser.awaitText("account-menu", "printer@example.com");
        browser.run(LIST_PAID_WITHDRAWAL.formatted(IBAN));
        browser.click("#tab-withdrawals");
        browser.awaitText("#panel-withdrawals", "1 250.50 USD 0.00 USD completed – " + IBAN + " · wire-1 –");
        assertThat(browser.text("#panel-withdrawals")).doesNotContain("Copy");

        browser.run("window.print = () => (window.hasPrinted = true)");
        browser.click("#tab-statement");
        browser.click("#print");
        await().until(() -> browser.run("return window.hasPrinted") != null);

        assertThat(browser.printedText())
                .startsWith("Exchange localhost:" + PORT + " Statement Account holder printer@example.com")
                .containsPattern("Account number " + person.account() + " Period .+ – .+ Issued")
                .containsSubsequence(
                        "Opening balance 0.00",
                        "+1,000.00000001 1,000.00000001",
                        "Withdrawal To " + IBAN + " · wire-1 · Withdrawal no. " + id + " −250.50 749.50000001",
                        "Closing balance 749.50000001")
                .doesNotContain("CSV");
        assertThat(browser.text("body")).doesNotContain("Account holder");
        browser.click("#tab-funds");
        browser.awaitText("#balances", "749.50000001");
        assertThat(browser.printedText()).doesNotContain("Account holder");
    }

    private static TestCommands.Command paid(final long account, final long withdrawalId, final String reference) {
        return TestCommands.encode(account, command -> command.endWithdrawalWithReference()
                .withdrawalId(withdrawalId)
                .networkFee(0)
                .state(WithdrawalState.COMPLETED)
                .reason("paid")
                .reference(reference)
                .transactionId()
                .w0(1));
    }

    private static void instruct(final String text) throws SQLException {
        books.awaitWritten(exchange.commit(TestCommands.recordStateHash()));
        execute("INSERT INTO deposit_instruction_changes (asset_id, text, author) VALUES (%d, %s, 'ana')"
                .formatted(USD, text));
    }
}
