package io.unidatum.exchange.cli.operator.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.cli.operator.OperatorCommandLine;
import io.unidatum.exchange.cli.operator.admin.funds.ImportAction;
import io.unidatum.exchange.cli.operator.admin.funds.ImportProgress;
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
    void shouldCreditOnlyByAConfirmedReading() throws IOException, SQLException {
        final String header = "Date,Sender,Description,Amount,Díj\n";
        final String file = header + "2026-01-02,Ann <b>,%s,100.00,1.50\n".formatted(reference(1001));

        assertThat(importAsIs(file, "--credit"))
                .contains("nothing is credited", "--confirm", "Column 5 \"Díj\": ignore; for example \"1.50\"");
        assertThat(importAsIs(file, "--column", "Díj=fee")).startsWith("Would credit 1 payment, 98.5 USD");
        assertThat(importAsIs(file, "--credit")).as("a preview keeps nothing").contains("nothing is credited");
        importAsIs(file, "--column", "Díj=fee", "--confirm", "--credit");

        final String later = file.replace("01-02", "01-22").replace(',', ';').toUpperCase(Locale.ROOT);
        assertThat(importAsIs(later, "--column", "Díj=ignore", "--credit")).contains("nothing is credited");
        assertThat(importAsIs(later.replace('.', ','), "--credit")).contains("nothing is credited", "mark comma");
        assertThat(importAsIs(later, "--credit")).startsWith("Credited 1 payment, 98.5 USD");
        assertThat(importAsIs(file.replace("Díj", "Toll"), "--credit")).contains("nothing is credited");
        admin("create-asset", "91", "SEK", "--decimals", "2");
        assertThat(admin("import", "SEK", folder.resolve("payments.csv").toString(), "--credit"))
                .contains("nothing is credited");
        assertThat(deposits(1001)).hasSize(2);
        assertThat(text("SELECT payer FROM desk.imported_payments WHERE account_id = 1001 ORDER BY paid_on"))
                .isEqualTo("Ann <b>");
    }

    @Test
    void shouldConfirmNoFileInAnotherCurrency() throws IOException {
        final String table = "Date,Text,Amount,Id\n2026-01-02,%s,400000.00,h1".formatted(reference(1001));

        assertThat(importFile("Account 4711, currency: HUF\n" + table, "--credit"))
                .contains("nothing is credited: line 1 names the currency HUF");
        assertThat(importAsIs(table, "--credit")).contains("is not confirmed");
    }

    @Test
    void shouldNotCreditAgainWhatAnotherReadingHasCredited() throws IOException, SQLException {
        final String file =
                "Date,Memo,Amount,Díj,Azonosító\n2026-02-02,%s,100.00,2.00,A-1\n".formatted(reference(1002));
        importFile(file, "--credit");

        assertThat(importFile(file, "--column", "5=reference", "--credit"))
                .startsWith("Nothing to credit; 1 credited before");
        assertThat(importFile(file, "--column", "4=fee", "--credit"))
                .contains("Not matched: line 2 (98 USD): it may repeat the payment of 100 USD");
        assertThat(importFile(file + "2026-02-27,%s,50.00,2.00,A-2".formatted(reference(1002)), "--credit"))
                .startsWith("Credited 1 payment, 48 USD")
                .contains("Not matched: line 2 (98 USD): it may repeat the payment of 100 USD");
        assertThat(deposits(1002)).hasSize(2);
    }

    @Test
    void shouldCreditOnlyTheLaterPaymentOfAStandingOrderThatHadNoDates() throws IOException, SQLException {
        final String earlier = LocalDate.now().minusDays(3) + ";" + reference(1003) + ";50,00\n";
        final String later = LocalDate.now().plusDays(27) + ";" + reference(1003) + ";50,00\n";
        final String undated = "Tytuł;Kwota\n" + reference(1003) + ";50,00";
        importFile(undated, "--label", "January", "--credit");

        assertThat(importFile(undated, "--label", "February", "--credit")).contains("it may repeat");
        assertThat(importFile("Dzień;Tytuł;Kwota\n" + later + earlier, "--credit"))
                .startsWith("Credited 1 payment")
                .contains("New: line 2", "Not matched: line 3 (50 USD): it may repeat");
        assertThat(deposits(1003)).hasSize(2);
    }

    @Test
    void shouldRecogniseARowThatWasBookedWithItsCommand() throws IOException, SQLException {
        final String file = HEADER + "2026-11-02,Incoming %s,33.00".formatted(reference(1017));
        importFile(file, "--credit");
        final String longer = file.replace("Incoming", "SEPA credit Ann Lee");

        final String output = importFile(longer, "--credit");
        assertThat(output).contains("it may repeat", "book it: exchange admin deposit 1017 USD 33 --id=2026-11-02-");
        assertThat(deposits(1017)).hasSize(1);
        assertThat(book(output)).contains("is credited");
        assertThat(book(output)).contains("DUPLICATE_DEPOSIT");
        assertThat(importFile(longer, "--credit")).startsWith("Nothing to credit; 1 credited before, 0 not matched");
    }

    @Test
    void shouldHoldBackThePaymentThatAnUnknownMarkMayRecall() throws IOException {
        final String file =
                "Date,Text,Amount,D/C\n2026-11-02,%s,80,CR\n2026-11-03,%<s,80,RC".formatted(reference(1018));

        assertThat(importFile(file, "--credit"))
                .startsWith("Nothing to credit; 0 credited before, 2 not matched")
                .contains("line 2 (80 USD): line 3 may recall it");
    }

    @Test
    void shouldKeepAPaymentsIdentityIfAnExportAddsIds() throws IOException, SQLException {
        final String ownId = "<NtryDtls><TxDtls><Refs><AcctSvcrRef>T-1</AcctSvcrRef></Refs></TxDtls></NtryDtls></Ntry>";
        final String without = entry("2026-11-05", "7.00", "", reference(1019));
        final String with = entry("2026-11-06", "8.00", "E-2", reference(1019));
        importAsIs(camt(without + with), "--credit");

        assertThat(importAsIs(
                        camt(entry("2026-11-05", "7.00", "E-1", reference(1019)) + with.replace("</Ntry>", ownId)),
                        "--credit"))
                .startsWith("Nothing to credit; 2 credited before, 0 not matched");
        assertThat(deposits(1019)).hasSize(2);
    }

    @Test
    void shouldReportAStatementThatIsMissingSinceTheLastImport() throws IOException {
        final String head = "<Id>S%d</Id><ElctrncSeqNb>%<d</ElctrncSeqNb><Acct><Id><IBAN>DE89</IBAN></Id></Acct>";

        assertThat(importAsIs(camt(head.formatted(7)), "--credit")).doesNotContain("Warning");
        assertThat(importAsIs(camt(head.formatted(9)))).contains("between the numbers 7 and 9 are missing");
        importAsIs(camt(head.formatted(8)), "--credit");
        assertThat(importAsIs(camt(head.formatted(9)))).doesNotContain("Warning");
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
                .contains("line 3 (70 USD): it may repeat the payment of 70 USD that was credited");
        assertThat(importFile(HEADER + "2026-04-03" + payment)).contains("line 2 (70 USD): it may repeat");
        assertThat(importFile(HEADER + "2026-04-02" + payment + "2026-04-03" + payment))
                .startsWith("Would credit 1 payment")
                .doesNotContain("Warning");
        assertThat(importFile(HEADER + "2026-04-09" + payment)).startsWith("Would credit 1 payment");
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
                .startsWith("Credited 1 payment, 10 USD")
                .contains("Credited before: line 1", "line 3 (20 USD): it may repeat");
        assertThat(importFile(camt, "--credit")).startsWith("Nothing to credit; 2 credited before, 1 not matched");
        assertThat(importFile("Id,Description,Amount\nQ9,%s,20.00".formatted(reference(1006))))
                .contains("line 2 (20 USD): it may repeat");
        assertThat(deposits(1006)).hasSize(3);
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
    void shouldHoldBackThePaymentWhoseIdAReversalHas() throws IOException {
        final String id = "<NtryDtls><TxDtls><Refs><EndToEndId>E7</EndToEndId></Refs></TxDtls></NtryDtls></Ntry>";
        final String reversal = entry("2026-06-12", "43.00", "R5", "")
                .replace("CRDT</CdtDbtInd>", "DBIT</CdtDbtInd><RvslInd>true</RvslInd>");

        assertThat(importFile(
                        camt((entry("2026-06-11", "45.00", "R4", reference(1007)) + reversal).replace("</Ntry>", id))))
                .startsWith("Nothing to credit; 0 credited before, 1 not matched, 1 debit");
    }

    @Test
    void shouldNotCreditAgainIfBothTheAmountAndTheDateAreReadDifferently() throws IOException {
        final String file =
                "Booked,Value date,Text,Amount,Kulu\n2025-12-20,2025-12-19,%s,100.00,1.50\n".formatted(reference(1020));
        importFile(file, "--credit");

        assertThat(importFile(file + "\n", "--column", "Kulu=fee;Value date=date", "--credit"))
                .startsWith("Nothing to credit; 0 credited before, 1 not matched");
    }

    @Test
    void shouldCreditAPaymentToAnotherBankAccountOnTheSameDay() throws IOException {
        final String account = "<Acct><Id><IBAN>%s</IBAN></Id></Acct>";
        importAsIs(camt(account.formatted("AT61") + entry("2025-03-20", "5.00", "AT-1", reference(1020))), "--credit");

        assertThat(importAsIs(camt(account.formatted("FR14") + entry("2025-03-20", "9.00", "FR-1", reference(1020)))))
                .startsWith("Would credit 1 payment");
    }

    @Test
    void shouldHoldBackThePaymentThatAnUnreadableDebitMayRecall() throws IOException {
        assertThat(importFile(HEADER + "2025-06-20,%s,10.00\n2025-06-20,Recall, %<s,-10.00".formatted(reference(1020))))
                .startsWith("Nothing to credit; 0 credited before, 2 not matched");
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
    void shouldSayThatAnAccountIsBlocked() throws IOException {
        admin("kill-switch", "1010");

        assertThat(importFile(HEADER + "2026-08-01," + reference(1010) + ",5")).contains("; the account is blocked");
    }

    @Test
    void shouldReportItsProgress() {
        final String[] arguments = {"admin", "import", "USD", "-", "--label", "Progress", "--confirm", "--credit"};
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
