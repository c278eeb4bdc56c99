package io.unidatum.exchange.cli.page;

import static io.unidatum.exchange.cli.page.PageExchange.ONE;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.USD;
import static io.unidatum.exchange.fixtures.cluster.TestCommands.requestWithdrawal;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import io.unidatum.exchange.runtime.bank.CustomerReference;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Tests actions that move money, with and without a second operator's approval. */
abstract class PageMoneyCases extends PageCases {
    @Test
    void shouldNeedApprovalToMoveLargeAmounts() {
        visit("customer/1004");
        choose("balance-usd", "correct");
        browser.type("#field-amount", "a lot");
        browser.type("#reason", "booked twice" + Keys.ENTER);
        browser.awaitText("dialog [role=alert]", "Correction: “a lot” is not a number");
        browser.type("#field-amount", "500");
        browser.choose("#direction", "-");
        review("booked twice");
        assertThat(browser.text("dialog"))
                .contains("Adjust account 1004 by -500 USD", "one person may move 100 USD a day");
        carryOut("waiting for a second person");
        browser.click("#to-overview");
        browser.awaitText(".waiting", "needs another person with the role treasury");
        assertThat(browser.text(".waiting"))
                .contains("Adjust account", "by -500 USD")
                .doesNotContain("is adjusted");
        final Object own = browser.run("""
                const id = document.querySelector('[id^=reject-approval]').id.split('-').pop();
                return fetch('api/actions/approve', {method: 'POST', headers: {'X-Operators-Page': 1},
                  body: JSON.stringify({id})}).then((answer) => answer.text())""");
        assertThat(own).asString().contains("another person must approve");

        enter("ben", OperatorRole.TREASURY);
        approve("booked twice");
        browser.awaitText("#notices", "is adjusted by -500 USD (sequence ");
        browser.open(exchange.url("#customer/1004"));
        awaitRow("USD 999,500.00");
        browser.click("#menu-account-1004");
        assertThat(browser.text("[role=menu]")).as("no changes with this role").isEqualTo("Statement");
        browser.press(Keys.ESCAPE);
        browser.click("#to-audit");
        browser.awaitText("#view", ", approved by ben");
        try (AuditLog log = new AuditLog(folder.resolve("audit.jsonl"), Instant::now)) {
            assertThat(log.newest())
                    .anyMatch(entry -> entry.reason().equals("booked twice")
                            && "ben".equals(entry.second())
                            && entry.amount() == 500 * ONE
                            && entry.done());
        }
    }

    @Test
    void shouldRequireTwoOperatorsToReleaseAHeldItem() throws SQLException {
        final long item = exchange.number("""
                INSERT INTO held_items (kind, item, network, reason, detail)
                VALUES ('block', 'ethereum:0x12', 'ethereum', 'it could not be read', '%s')
                RETURNING held_id""".formatted(MARKUP));
        enter("hedda", OperatorRole.TREASURY);
        browser.awaitText(".waiting", "It could not be read: " + MARKUP);
        browser.click("#release-held-" + item);
        confirm("the node is repaired", "waiting for a second person");
        assertThat(exchange.number("SELECT held_id FROM held_items_open")).isEqualTo(item);

        enter("helge", OperatorRole.TREASURY);
        approve("the node is repaired");
        browser.awaitText("#notices", "Item " + item + " is released");
        assertThat(exchange.number("SELECT held_id FROM held_items"
                        + " WHERE (state, proposed_by, approved_by) = ('released', 'hedda', 'helge')"))
                .isEqualTo(item);
    }

    @Test
    void shouldDecideOnCustomersAndWithdrawalsOnTheFirstScreen() throws SQLException {
        exchange.trade(List.of(
                requestWithdrawal(1005, USD, 59 * ONE, "DE03"),
                requestWithdrawal(1005, USD, 39 * ONE, "DE03"),
                requestWithdrawal(1005, USD, 500 * ONE, "DE03")));
        final long first = exchange.number("SELECT min(withdrawal_id) FROM withdrawals WHERE account_id = 1005");
        // The accounts service writes these rows when the screening program does not respond.
        exchange.execute("""
                INSERT INTO people.person (email, email_key)
                SELECT e, e FROM unnest(ARRAY['hal@example.com', 'ida@example.com']) e;
                INSERT INTO people.customer_check
                SELECT person_id, 'waiting', '', 'checks' FROM people.person WHERE account IS NULL""");

        enter("gil", OperatorRole.TREASURY);
        browser.awaitText(".waiting", "New customer ida@example.com");
        assertThat(browser.findings(".waiting")).isEmpty();
        decide("#accept-customer-halexamplecom", "The customer hal@example.com is accepted");
        decide("#refuse-customer-idaexamplecom", "The customer ida@example.com is refused");

        // A withdrawal that an operator accepts and then pays manually counts only once.
        decide("#accept-withdrawal-" + first, "The withdrawal " + first + " of 59 USD of account 1005 is accepted");
        browser.click("#to-money");
        choose("withdrawal-" + first, "mark-as-paid");
        browser.type("#field-completed", "wire-2");
        assertThat(browser.run("return document.querySelector('#field-completed').required"))
                .isEqualTo(true);
        assertThat(browser.run("return document.querySelector('#field-failed')"))
                .isNull();
        confirm("paid", "of 59 USD of account 1005 is completed");
        browser.click("#to-overview");
        decide("#accept-withdrawal-" + (first + 1), "is accepted");
        browser.click("#accept-withdrawal-" + (first + 2));
        final String large = "withdrawal " + (first + 2) + " of 500 USD of account 1005";
        review("checked");
        assertThat(browser.text("dialog")).contains("Accept the " + large);
        carryOut("waiting for a second person");

        visit("overview");
        browser.awaitText(".waiting", "Accept the " + large);
        approve("gil, ");
        browser.awaitText("#notices", "The " + large + " is accepted");
        visit("audit");
        browser.awaitText("#view", "The " + large + " is accepted");
        browser.click("#to-money");
        awaitRow("withdrawal " + (first + 2) + " Accepted gil 500.00 USD of account 1005");
        Awaitility.await()
                .until(() ->
                        exchange.number("SELECT count(transaction_id) FROM withdrawals WHERE account_id = 1005") == 1);
        find("wire-2");
        awaitRow("1005 – Withdrawal " + first);
    }

    @Test
    void shouldKeepUnpayableWithdrawalsApartAndAskBeforeMarkingOneAsPaid() throws SQLException {
        exchange.trade(List.of(
                requestWithdrawal(1009, USD, 11 * ONE, "DE03"), requestWithdrawal(1009, USD, 12 * ONE, "DE03")));
        final long first = exchange.number("SELECT min(withdrawal_id) FROM withdrawals WHERE account_id = 1009");
        exchange.decide(first, "accepted");
        exchange.decide(first + 1, "waiting");
        enter("kai", OperatorRole.TREASURY);
        browser.click("#to-money");

        browser.awaitText("#payable", "11.00 USD");
        assertThat(browser.text("#payable")).contains("May have been paid").doesNotContain("12.00 USD");
        assertThat(browser.text("#unpayable")).contains("12.00 USD", "The check is waiting");
        assertThat(browser.findings("#view")).isEmpty();
        browser.saveScreenshot("withdrawals");

        exchange.block(1009);
        browser.awaitText("#unpayable", "The account is blocked");
        assertThat(browser.text("#payable")).doesNotContain("11.00 USD");
        choose("withdrawal-" + first, "mark-as-paid");
        browser.type("#field-completed", "wire-11");
        review("the bank had paid it");
        assertThat(browser.text("dialog")).contains("Not payable: the account is blocked");
        assertThat(browser.findings("dialog")).isEmpty();
        browser.saveScreenshot("unpayable");

        browser.press(Keys.ENTER);
        assertThat(browser.run("return document.activeElement.id")).isEqualTo("confirmed");
        browser.click("#confirmed");
        browser.click("dialog .submit");
        browser.awaitText("#result", "of 11 USD of account 1009 is completed");
        browser.press(Keys.ENTER);
    }

    @Test
    void shouldImportAFileAndSetInstructions() throws IOException {
        final Path file = Files.writeString(
                folder.resolve("airdrop.csv"),
                "Währung;Account;Betrag\nUSD;1006;1,50\nUSD;7777;2\n",
                StandardCharsets.ISO_8859_1);
        enter("inga", OperatorRole.TREASURY);
        browser.click("#to-money");
        browser.click("#import-payments");
        browser.choose("#field-asset", "USD");
        browser.attach("#field-file", file);
        browser.type("#field-label", "Welcome");
        review("welcome gift");
        assertThat(browser.text("dialog")).contains("Credit 1 payment, 1.5 USD", "There is no account 7777");
        assertThat(browser.findings("dialog")).isEmpty();
        browser.saveScreenshot("import");
        carryOut("Credited 1 payment");

        browser.click("#set-instructions");
        browser.choose("#field-asset", "USD");
        browser.type("#field-text", MARKUP);
        confirm("new bank", "waiting for a second person");
        enter("jana", OperatorRole.TREASURY);
        approve(MARKUP);
        browser.awaitText("#result", "Customers who deposit USD see");
        browser.press(Keys.ESCAPE);
        browser.click("#to-money");
        awaitRow("USD " + MARKUP);
        browser.saveScreenshot("money");
    }

    @Test
    void shouldConfirmAReadingAndShowItsTableToTheApprover() throws IOException {
        final Path file = Files.writeString(folder.resolve("statement.csv"), """
                Date;Payer;Description;Amount;Pénznem;D/K
                01/12/2026;Ann Example;%s;1250.00;USD;K
                01/12/2026;%s;%1$s;4000.00;HUF;K
                02/12/2026;Bo Example;%1$s;7.00;USD;K
                03/12/2026;Bo Example;Recall %1$s;7.00;USD;T
                """.formatted(
                        CustomerReference.of(1006), '"' + MARKUP.replace("\"", "\"\"") + '"'));
        enter("ivy", OperatorRole.TREASURY);
        browser.click("#to-money");
        browser.click("#import-payments");
        browser.choose("#field-asset", "USD");
        browser.attach("#field-file", file);
        review("December");
        assertThat(browser.text("dialog")).contains("Nothing can be credited yet", "has two readings");
        assertThat(browser.run("return document.querySelector('dialog .submit').disabled"))
                .isEqualTo(true);
        assertThat(browser.findings("dialog")).isEmpty();
        browser.saveScreenshot("import-stopped");

        browser.choose("#reading-date-order", "day");
        browser.awaitText("#command", "--date-order=day");
        browser.type("#words-6-2", "T" + Keys.ENTER);
        browser.awaitText("#command", "6=direction::T");
        browser.type("#words-6-1", "K" + Keys.ENTER);
        browser.awaitText("dialog", "Credit 1 payment, 1250 USD");

        final String table = browser.text("[aria-label=Payments]");
        assertThat(table)
                .contains("2026-12-01", "Ann Example", "1006", MARKUP, "The debit in line 5 may recall it")
                .contains("Its currency is \"HUF\"", "exchange admin deposit 1006 USD 7 --id");
        assertThat(browser.findings("dialog")).isEmpty();
        browser.saveScreenshot("import-statement");
        browser.click("dialog .submit");
        browser.awaitText("#result", "waiting for a second person");
        browser.press(Keys.ENTER);

        enter("ines", OperatorRole.TREASURY);
        browser.click("[id^=approve-approval]");
        browser.awaitText("dialog", "Marks of a credit: k");
        assertThat(browser.text("[aria-label=Payments]")).isEqualTo(table);
        assertThat(browser.findings("dialog")).isEmpty();
        browser.saveScreenshot("import-approval");
        browser.click("dialog .submit");
        browser.awaitText("#result", "Credited 1 payment, 1250 USD");
        browser.press(Keys.ESCAPE);
    }

    private static void decide(final String button, final String result) {
        browser.click(button);
        confirm("checked", result);
        // Wait until the list is redrawn, because that moves the other buttons.
        Awaitility.await().until(() -> browser.run("return document.querySelector('" + button + "')") == null);
    }
}
