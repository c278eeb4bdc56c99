package io.unidatum.exchange.cli.operator.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.cli.operator.admin.BankHarness;
import io.unidatum.exchange.cli.operator.admin.action.AdminAction;
import io.unidatum.exchange.cli.operator.admin.action.OneTimeCommand;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.ledger.cluster.AdapterCommands;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests imports, references and ids against a node and a ledger. Each test has accounts of its own. */
@Slow
class BankMoneyTest extends BankHarness {
    private static final int USD = ExchangeTestCluster.USD;
    private static final String HEADER = "Booking date,Bank reference,Description,Amount\n";

    @Test
    void shouldCreditEachRowOnceThroughOverlapsAndForgottenIds() throws IOException, SQLException {
        final String twin = "2026-12-01,,Savings rf33 1410 01,100.00\n";
        final String later = HEADER + twin + twin + """
                2026-12-02,W-1,RF06141002,"1,250.50"
                2026-12-02,W-2,Refund RF06141002,-20.00
                2026-12-02,W-3,Rent,7.00
                """;
        assertThat(importFile(HEADER + twin)).startsWith("Would credit 1 payment, 100 USD in all");
        assertThat(deposits(1001)).isEmpty();
        // An interrupted import leaves the same state as one of the file's beginning.
        assertThat(importFile(HEADER + twin, "--credit")).startsWith("Credited 1 payment, 100 USD in all");

        assertThat(importFile(later, "--credit"))
                .startsWith("Credited 2 payments, 1350.5 USD in all, labelled \"Bank transfer\"; 1 credited before,"
                        + " 1 not matched, 1 debit")
                .contains("Not matched: line 6 (7 USD): it has no customer's reference")
                .containsOnlyOnce("Warning")
                .contains("Warning: line 5: possible recall of 20 USD for account 1002");
        assertThat(admin("deposit", "1002", "USD", "7", "--id", "W-3")).contains("7 USD, reference \"W-3\"");
        final long sequence = exchange.commit(TestCommands.setCapacity(Capacity.NONE.with(Resource.DEPOSIT_IDS, 1)));
        exchange.commit(TestCommands.deposit(1001, USD, 1, sequence));

        assertThat(importFile(later.replace("2026-12-01", "01.12.2026"), "--credit"))
                .startsWith("Nothing to credit; 4 credited before, 0 not matched");
        assertThat(admin("deposit", "1002", "USD", "1250.5", "--id", "W-1")).contains("DUPLICATE_DEPOSIT");
        assertThat(deposits(1001))
                .containsExactly("100 2026-12-01 RF33141001 Bank transfer", "100 2026-12-01 RF33141001 Bank transfer");
        assertThat(deposits(1002)).containsExactly("1250.5 W-1 Bank transfer", "7 W-3");
    }

    /** Each import opens a session, whose first commands are the ones that later commands could overtake. */
    @Test
    void shouldCreditRowsInTheOrderOfTheFile() throws IOException, SQLException {
        final int files = 5;
        final int rows = 40;
        for (int file = 0; file < files; file++) {
            final String content = IntStream.rangeClosed(file * rows + 1, (file + 1) * rows)
                    .mapToObj(number -> "1015,%d,Row %<d\n".formatted(number))
                    .collect(Collectors.joining());
            importFile("account,amount,reference\n" + content, "--credit");
        }

        assertThat(deposits(1015))
                .containsExactlyElementsOf(IntStream.rangeClosed(1, files * rows)
                        .mapToObj(number -> "%d Row %<d Bank transfer".formatted(number))
                        .toList());
    }

    @Test
    void shouldLeaveSimilarAndReusedReferencesToTheOperator() throws IOException {
        importFile(HEADER + "2026-11-01,abc-1,RF76141003,5\n2026-11-01,Rent,RF76141003,9\n", "--credit");

        assertThat(importFile(HEADER + """
                        2026-11-02,ABC 1,RF76141003,5
                        2026-11-02,xyz/2,RF76141003,6
                        2026-11-02,XYZ2,RF76141003,6
                        2026-11-02,xyz/2,RF76141003,6
                        2026-12-01,Rent,RF76141003,9
                        2026-11-01,,RF76141003,9
                        """))
                .startsWith("Would credit 1 payment, 6 USD")
                .contains(
                        "Not matched: line 2 (5 USD): it may repeat the payment of 5 USD",
                        "Not matched: line 4 (6 USD): it may repeat line 3",
                        "Not matched: line 5 (6 USD): it may repeat line 3",
                        "Not matched: line 6 (9 USD): its reference \"Rent\" was credited to account 1003",
                        "Not matched: line 7 (9 USD): it may repeat the payment of 9 USD");
    }

    @Test
    void shouldCreditAnAirdropOncePerLabel() throws IOException, SQLException {
        final String airdrop = "account;amount\n1004;2,5\n1005;2,5\n2;1\n7777;1\n";

        assertThat(importFile(airdrop, "--credit")).contains("give one with --label");
        assertThat(importFile(airdrop, "--label", "Frühling", "--credit"))
                .contains("account 2 belongs to the exchange", "there is no account 7777");
        assertThat(importFile(airdrop, "--label", "Frühling", "--credit")).startsWith("Nothing to credit");
        assertThat(importFile(airdrop, "--label", "Summer", "--credit")).startsWith("Credited 2 payments");
        assertThat(deposits(1004)).containsExactly("2.5 Frühling Frühling", "2.5 Summer Summer");
    }

    @Test
    void shouldCreditATransactionOnceHoweverItWasTyped() throws IOException, SQLException {
        final String fresh = "ab".repeat(32);
        final String old = "cd".repeat(32);
        // This is what a released build sent for an id with a prefix.
        final ExchangeTestCluster cluster = exchange.cluster();
        final long checked = exchange.commit(TestCommands.recordStateHash());
        try (OperatorClient client = OperatorClient.connect(
                cluster.operatorKey(), cluster.members(), "127.0.0.1", TimeUnit.MINUTES.toNanos(1))) {
            AdminAction.apply(
                    client, AdapterCommands.deposit(1006, USD, 500, Bootstrap.depositId("0x" + old), checked)::encode);
        }

        assertThat(admin("deposit", "1006", "USD", "5", "--id", "0x" + fresh)).contains("is credited");
        for (final String id : List.of(fresh, " 0X" + fresh.toUpperCase(Locale.ROOT) + "\u00a0", old, "0x" + old)) {
            assertThat(admin("deposit", "1007", "USD", "5", "--id", id)).as(id).contains("DUPLICATE_DEPOSIT");
        }
        assertThat(importFile("account,amount,tx hash\n1006,5," + fresh + "\n1006,0.000005," + old, "--credit"))
                .startsWith("Nothing to credit; 2 credited before");
        assertThat(deposits(1006)).containsExactly("5 0x" + fresh);
    }

    @Test
    void shouldSetShowAndRemoveDepositInstructions() {
        admin("deposit-instructions", "USD", "--text", "Old Ltd");
        admin("deposit-instructions", "usd", "--text", " Example Ltd\r\nIBAN DE89\u202e 3704 ");

        assertThat(admin("deposit-instructions", "USD")).endsWith("instructions:\nExample Ltd\nIBAN DE89 3704\n");
        admin("deposit-instructions", "USD", "--remove");
        assertThat(admin("deposit-instructions", "USD")).startsWith("USD has no deposit instructions");
    }

    @Test
    void shouldRecognisePaymentsThatShareAReferenceOrWereBookedByHand() throws IOException {
        final String hash = "ef".repeat(32);
        final String shared =
                "account,amount,reference\n1008,3,Drop\n1009,3,Drop\n1008,4,%s\n1009,4,%<s\n".formatted(hash);
        assertThat(importFile(shared, "--label", "Gift", "--credit")).startsWith("Credited 4 payments");

        assertThat(importFile(shared, "--label", "Gift")).startsWith("Nothing to credit; 4 credited before");
        assertThat(importFile(shared)).startsWith("Nothing to credit; 0 credited before, 4 not matched");
        assertThat(admin("deposit", "1009", "USD", "4", "--id", hash)).contains("DUPLICATE_DEPOSIT");
        admin("deposit", "1009", "USD", "500", "--id", "wire-17");
        assertThat(importFile("date,account,amount\n" + LocalDate.now().minusDays(2) + ",1009,500"))
                .contains("Not matched: line 2 (500 USD): it may repeat the payment of 500 USD that was credited");
    }

    @Test
    void shouldNotBookARowAgainThatSharesItsReference() throws IOException, SQLException {
        importFile("account,amount,reference\n1010,3,Batch 7\n1010,4,Batch 7\n", "--credit");

        assertThat(admin("deposit", "1010", "USD", "4", "--id", "Batch 7")).contains("DUPLICATE_DEPOSIT");
        assertThat(admin("deposit", "1010", "USD", "5", "--id", "Batch 7")).contains("is credited");
        assertThat(admin("deposit", "1010", "USD", "5", "--id", "Batch 7")).contains("DUPLICATE_DEPOSIT");
        assertThat(deposits(1010)).containsExactly("3 Batch 7 Bank transfer", "4 Batch 7 Bank transfer", "5 Batch 7");
    }

    @Test
    void shouldCreditPaymentsWhoseIdsDifferOnlyBeyondWhatAStatementShows() throws SQLException {
        final String shown = "x".repeat(280);
        admin("deposit", "1013", "USD", "7", "--id", shown + "1");
        assertThat(deposits(1013)).hasSize(1);

        assertThat(admin("deposit", "1013", "USD", "7", "--id", shown + "2")).contains("is credited");
        assertThat(admin("deposit", "1013", "USD", "7", "--id", shown + "2")).contains("DUPLICATE_DEPOSIT");
    }

    @Test
    void shouldWarnOfAPaymentByHandThatResemblesAnImportedOne() throws IOException {
        assertThat(importFile("account,amount,reference\n1014,8,Lot 3\n1014,9,Lot 3\n", "--credit"))
                .startsWith("Credited 2 payments");

        assertThat(admin("deposit", "1014", "USD", "8", "--id", "customer's text"))
                .contains("is credited", "credited the same amount before (Lot 3)");
        assertThat(admin("deposit", "1014", "USD", "10", "--id", "another text"))
                .doesNotContain("Warning");
    }

    @Test
    void shouldNotTakeALaterPaymentForOneThatWasBookedByHand() throws IOException {
        final LocalDate today = LocalDate.now();
        admin("deposit", "1011", "USD", "50", "--id", "Savings plan");

        assertThat(importFile(HEADER + today.minusDays(1) + ",Savings plan,,50"))
                .startsWith("Nothing to credit; 1 credited before");
        assertThat(importFile(HEADER + today.plusDays(7) + ",Savings plan,,50"))
                .startsWith("Nothing to credit; 0 credited before, 1 not matched");
    }

    @Test
    void shouldSayHowAWithdrawalHasEnded() throws SQLException {
        final String paid = withdraw(1012);
        final String failed = withdraw(1012);
        admin("end-withdrawal", paid, "--completed", "wire-9");
        admin("end-withdrawal", failed, "--failed");

        assertThat(admin("end-withdrawal", paid, "--completed", "wire-9"))
                .contains("is completed already, reference \"wire-9\", network fee 0 USD. Nothing is changed");
        assertThat(admin("end-withdrawal", failed, "--failed")).contains("has failed already. Nothing is changed");
        assertThat(List.of(
                        admin("end-withdrawal", paid, "--completed", "wire-10"),
                        admin("end-withdrawal", paid, "--completed", "wire-9", "--network-fee", "1"),
                        admin("end-withdrawal", paid, "--failed"),
                        admin("end-withdrawal", failed, "--completed", "wire-9")))
                .allMatch(answer -> answer.contains("and cannot end differently"));
        assertThat(admin("end-withdrawal", "777", "--failed")).contains("there is no open withdrawal 777");
    }

    @Test
    void shouldAdjustOncePerId() {
        final String[] adjustment = {"adjust", "1008", "USD", "5", "--id", "refund-17", "--reason", "fee"};

        assertThat(admin(adjustment)).startsWith("Account 1008 is adjusted by 5 USD, reference \"refund-17\"");
        assertThat(admin(adjustment)).contains("an adjustment with this id was made before");
    }

    @Test
    void shouldNotRepeatAnAdjustmentWithoutId() {
        assertThat(admin("adjust", "1008", "USD", "7", "--reason", "goodwill")).contains("is adjusted by 7 USD");

        assertThat(admin("adjust", "1008", "usd", "7.00", "--reason", "goodwill"))
                .contains("the same account, amount and reason", "--id");
        assertThat(admin("adjust", "1008", "USD", "7", "--reason", "goodwill", "--id", "again"))
                .contains("is adjusted");
        assertThat(admin("adjust", "1008", "USD", "7", "--reason", "more goodwill"))
                .contains("is adjusted");
    }

    @Test
    void shouldRefuseMoreDecimalsThanTheAssetHas() throws IOException {
        admin("create-asset", "90", "CHF", "--decimals", "2");
        Files.writeString(folder.resolve("francs.csv"), "account,amount\n1009,0.125\n");

        assertThat(admin("deposit", "1009", "CHF", "10.125", "--id", "chf-1")).contains("CHF have at most 2");
        assertThat(admin("import", "CHF", folder.resolve("francs.csv").toString(), "--label", "Gift"))
                .contains("0.125 is no amount of CHF, which has 2 decimals");
    }

    /** Requests a withdrawal, and returns its id. */
    private static String withdraw(final long account) throws SQLException {
        admin("withdrawal-rules", "USD", "--enable");
        final ExchangeTestCluster cluster = exchange.cluster();
        try (TestSession gateway = cluster.connect(cluster.gatewayKey());
                Connection connection = DriverManager.getConnection(database.url(), TestPostgres.USER, "")) {
            final TestCommands.Command request = TestCommands.requestWithdrawal(account, USD, 10_000_000_000L, "DE03");
            OneTimeCommand.awaitLedger(
                    connection, ExchangeTestCluster.accept(gateway, request).lastSequence());
            return Sql.find(connection, "SELECT max(withdrawal_id) FROM withdrawals", row -> row.getString(1));
        }
    }
}
