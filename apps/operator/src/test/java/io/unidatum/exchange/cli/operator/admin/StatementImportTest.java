package io.unidatum.exchange.cli.operator.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.cli.operator.OperatorCommandLine;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.runtime.bank.CustomerReference;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Tests that each payment of a statement is credited once, and only if it stayed. Each test has its own account. */
@Slow
class StatementImportTest extends BankHarness {
    private static final String HEADER = "Date,Description,Amount\n";

    @Test
    void shouldStopUntilAMeaningIsStatedAndThenKeepIt() throws IOException, SQLException {
        final String header = "Date,Sender,Description,Amount,Charge\n";
        final String file = header + "2026-01-02,Ann <b>,%s,100.00,1.50\n".formatted(reference(1001));

        assertThat(importFile(file, "--credit"))
                .contains("nothing is credited", "the column \"Charge\" has \"1.50\"", "Column 5 \"Charge\": not used");
        assertThat(importFile(file, "--column", "Charge=fee")).startsWith("Would credit 1 payment, 98.5 USD");
        assertThat(importFile(file)).as("a preview keeps nothing").contains("nothing is credited");
        importFile(file, "--column", "Charge=fee", "--credit");

        assertThat(importFile(file.replace("01-02", "01-22").replace(',', ';').toUpperCase(Locale.ROOT), "--credit"))
                .startsWith("Credited 1 payment, 98.5 USD");
        assertThat(importFile(file.replace("Charge", "Toll"))).contains("nothing is credited");
        assertThat(deposits(1001)).hasSize(2);
        assertThat(text("SELECT payer FROM desk.imported_payments WHERE account_id = 1001 ORDER BY paid_on"))
                .isEqualTo("Ann <b>");
    }

    @Test
    void shouldRecogniseAPaymentWhoseColumnsWereReadDifferently() throws IOException, SQLException {
        final String header = "Date,Memo,Amount,Díj,Azonosító\n";
        final String first = "2026-02-02,%s,100.00,2.00,A-1\n".formatted(reference(1002));
        final String twin = first.replace("A-1", "A-2");
        // Without the unknown columns, the row gets the id that version 0.5.0 gave it with them.
        importFile("Date,Memo,Amount\n2026-02-02,%s,100.00".formatted(reference(1002)), "--credit");

        assertThat(importFile(header + first)).startsWith("Nothing to credit; 1 credited before");
        assertThat(importFile(header + first + twin, "--column", "4=fee;5=reference", "--credit"))
                .startsWith("Credited 1 payment, 98 USD in all, labelled \"Bank transfer\"; 1 credited before")
                .contains("Warning: line 2: it was credited as 100 USD");
        assertThat(importFile(header + twin + first, "--credit")).startsWith("Nothing to credit; 2 credited before");
        assertThat(importFile(header + twin + first, "--column", "4=ignore;5=ignore", "--credit"))
                .startsWith("Nothing to credit; 2 credited before");
        assertThat(deposits(1002)).hasSize(2);
    }

    @Test
    void shouldCreditTheSecondPaymentOfAStandingOrderThatHadNoDates() throws IOException, SQLException {
        final String header = "Dzień;Tytuł;Kwota\n";
        final String earlier = LocalDate.now().minusDays(3) + ";" + reference(1003) + ";50,00\n";
        final String later = LocalDate.now().plusDays(27) + ";" + reference(1003) + ";50,00\n";
        assertThat(importFile("Tytuł;Kwota\n" + reference(1003) + ";50,00", "--label", "January", "--credit"))
                .contains("Warning: the file has neither dates nor the bank's ids");

        assertThat(importFile(header + later, "--label", "January")).contains("may be the date of the payment");
        assertThat(importFile(header + later + earlier, "--column", "1=date", "--credit"))
                .startsWith("Credited 1 payment")
                .contains("New: line 2", "Credited before: line 3");
        assertThat(importFile(header + earlier + later)).startsWith("Nothing to credit; 2 credited before");
        assertThat(deposits(1003)).hasSize(2);
    }

    @Test
    void shouldHoldBackARecalledPaymentButNotItsRepetition() throws IOException {
        final String file = HEADER + """
                2026-03-01,%s,900.00
                2026-03-01,%<s,35.00
                2026-03-02,Rent,-900.00
                2026-03-02,RECALL %<s,-885.00
                2026-03-03,%<s,900.00
                """.formatted(reference(1004));

        assertThat(importFile(file, "--credit"))
                .startsWith("Credited 2 payments, 935 USD")
                .contains(
                        "Not matched: line 2 (900 USD): the debit in line 5 may recall it",
                        "Warning: line 5: possible recall of 885 USD for account 1004; line 2 is held back",
                        "Debits, left out: lines 4, 5");
        assertThat(importFile(file + "2026-03-04,RECALL %s,-35.00".formatted(reference(1004)), "--credit"))
                .startsWith("Nothing to credit; 2 credited before, 1 not matched")
                .contains("Warning: line 7: possible recall of 35 USD for account 1004; line 3 was credited before");
    }

    @Test
    void shouldHoldBackThePaymentsOfAPartialOrAJointRecall() throws IOException {
        assertThat(importFile("Date,Id,Description,Amount\n"
                        + """
                        2026-03-11,P1,%s,900
                        2026-03-12,P2,Recall %<s,-500
                        2026-03-11,P3,%s,450
                        2026-03-11,P4,%<s,450
                        2026-03-10,P5,Recall %<s,-900
                        2026-03-11,P6,%s,100
                        2026-03-12,P6,Return,-100
                        """.formatted(reference(1011), reference(1012), reference(1013))))
                .startsWith("Nothing to credit; 0 credited before, 4 not matched, 3 debits");
    }

    @Test
    void shouldRecogniseAPaymentWhoseHeadingWasRenamed() throws IOException {
        final String row = "\n2026-09-01," + reference(1014) + ",5";
        importFile("Viesti,Amount\n" + reference(1014) + ",5", "--label", "September", "--credit");

        assertThat(importFile("Päivä,Memo,Määrä" + row, "--column", "1=date;3=amount"))
                .contains("Warning: line 2: it may be the payment");
        assertThat(importFile("Päivä,Viesti,Määrä" + row, "--column", "1=date;3=amount"))
                .startsWith("Nothing to credit; 1 credited before");
    }

    @Test
    void shouldReadAStatementWithAPlaceholderForADate() throws IOException {
        assertThat(importFile("Date,Description,Amount,Status\n0001-01-01,%s,5,Pending\n2026-10-01,%<s,6,Booked"
                        .formatted(reference(1015))))
                .startsWith("Would credit 1 payment, 6 USD");
    }

    @Test
    void shouldNotCreditAPaymentAgainWhoseDateHasMoved() throws IOException {
        final String interest = "2026-04-01,Interest,1.00\n";
        final String payment = ",%s,70.00\n".formatted(reference(1005));
        importFile(HEADER + interest + "2026-04-02" + payment, "--credit");

        assertThat(importFile(HEADER + interest + "2026-04-03" + payment))
                .startsWith("Nothing to credit; 0 credited before, 2 not matched")
                .contains("line 3 (70 USD): it seems to be the payment of 70 USD that was credited before");
        assertThat(importFile(HEADER + "2026-04-03" + payment)).contains("Warning: line 2: it may be the payment");
        assertThat(importFile(HEADER + "2026-04-02" + payment + "2026-04-03" + payment))
                .startsWith("Would credit 1 payment")
                .doesNotContain("Warning");
        assertThat(importFile(HEADER + "2026-04-09" + payment)).doesNotContain("Warning");
        assertThat(importFile(HEADER + interest + "2026-04-05,Interest,1.00"))
                .contains("Warning: the statement lacks 1 payment", "70 USD to account 1005 on 2026-04-02");
    }

    @Test
    void shouldCreditNothingTwiceAfterAChangeToCamt() throws IOException, SQLException {
        importFile(HEADER + "2026-05-04,%s,10.00\n2026-05-06,%<s,20.00".formatted(reference(1006)), "--credit");
        final String camt = camt(entry("2026-05-04", "10.00", "C1", reference(1006))
                + entry("2026-05-04", "10.00", "C2", reference(1006))
                + entry("2026-05-05", "20.00", "C3", reference(1006)));

        assertThat(importFile(camt, "--credit"))
                .startsWith("Credited 2 payments, 30 USD")
                .contains(
                        "Not matched: line 1 (10 USD): it seems to be the payment of 10 USD",
                        "Warning: line 3: it may be the payment of 20 USD");
        assertThat(importFile(camt, "--credit")).startsWith("Nothing to credit; 2 credited before, 1 not matched");
        assertThat(importFile("Id,Description,Amount\nQ9,%s,20.00".formatted(reference(1006))))
                .contains("Warning: line 2: it may be the payment of 20 USD");
        assertThat(deposits(1006)).hasSize(4);
    }

    @Test
    void shouldHoldBackEveryPaymentThatAnAnonymousReversalMayMean() throws IOException {
        final String reversal = entry("2026-06-02", "44.00", "R3", "")
                .replace("CRDT</CdtDbtInd>", "DBIT</CdtDbtInd><RvslInd>true</RvslInd>");

        assertThat(importFile(camt(entry("2026-06-01", "44.00", "R1", reference(1007))
                        + entry("2026-06-01", "44.00", "R2", reference(1008))
                        + reversal)))
                .startsWith("Nothing to credit; 0 credited before, 2 not matched, 1 debit");
    }

    @Test
    void shouldCompareTheClosingBalanceWithTheBooks() throws IOException, SQLException {
        deposits(1009);
        final BigDecimal owed = new BigDecimal(text("SELECT sum(decimal8(available + held)) + 5 FROM balances"
                        + " JOIN assets USING (asset_id) WHERE name = 'USD' AND account_id >= 1000"))
                .stripTrailingZeros();
        final String file = "Date,Description,Amount,Balance\n2026-07-01," + reference(1009) + ",5,";

        assertThat(importFile(file + owed.toPlainString())).contains("owe customers " + owed.toPlainString(), "covers");
        assertThat(importFile(file + owed.subtract(BigDecimal.TEN).toPlainString()))
                .contains("is 10 USD short");
    }

    @Test
    void shouldWarnOfAPaymentToABlockedAccount() throws IOException {
        admin("kill-switch", "1010");

        assertThat(importFile(HEADER + "2026-08-01," + reference(1010) + ",5"))
                .contains("Warning: line 2: account 1010 is blocked");
    }

    @Test
    void shouldReportItsProgress() {
        final String[] arguments = {"admin", "import", "USD", "-", "--label", "Progress", "--credit"};
        final CommandLine command = OperatorCommandLine.of(environment, arguments);
        final ImportAction action = command.getSubcommands()
                .get("admin")
                .getSubcommands()
                .get("import")
                .getCommand();
        final List<ImportProgress> reports = new ArrayList<>();
        final String file = "account,amount\n" + "1016,1\n".repeat(40);
        action.upload(file.getBytes(StandardCharsets.UTF_8), Long.MAX_VALUE, reports::add);

        command.setOut(new PrintWriter(new StringWriter())).execute(arguments);

        assertThat(reports).containsExactly(new ImportProgress(0, 40), new ImportProgress(32, 40), ImportProgress.IDLE);
    }

    private static String reference(final long account) {
        return CustomerReference.of(account);
    }

    private static String camt(final String entries) {
        return "<?xml version=\"1.0\"?><Document><BkToCstmrStmt><Stmt>" + entries
                + "</Stmt></BkToCstmrStmt></Document>";
    }

    private static String entry(final String date, final String amount, final String id, final String text) {
        return """
                <Ntry><Amt Ccy="USD">%s</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts>BOOK</Sts><BookgDt><Dt>%s</Dt></BookgDt>
                <AcctSvcrRef>%s</AcctSvcrRef><AddtlNtryInf>%s</AddtlNtryInf></Ntry>
                """.formatted(amount, date, id, text);
    }

    private static String text(final String query) throws SQLException {
        try (Connection connection = DriverManager.getConnection(database.url(), TestPostgres.USER, "")) {
            return Sql.find(connection, query, row -> row.getString(1));
        }
    }
}
