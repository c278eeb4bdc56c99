package io.unidatum.exchange.custody.custodian;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.unidatum.exchange.custody.session.CustodyContext;
import io.unidatum.exchange.custody.session.FundsQueries;
import io.unidatum.exchange.custody.withdrawals.WithdrawalScreeningAgent;
import io.unidatum.exchange.decoin.funds.ScriptedExchange;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.fixtures.postgres.Treasury;
import io.unidatum.exchange.ledger.cluster.AdapterCommands;
import io.unidatum.exchange.ledger.cluster.RequestId;
import io.unidatum.exchange.ledger.cluster.TransactionCredits;
import io.unidatum.exchange.ledger.cluster.TransactionCredits.Credit;
import io.unidatum.exchange.ledger.cluster.TransactionCredits.Source;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.ledger.fence.Terms;
import io.unidatum.exchange.ledger.held.HeldDecisions;
import io.unidatum.exchange.ledger.held.HeldItem.State;
import io.unidatum.exchange.ledger.held.RecoveryPause;
import io.unidatum.exchange.ledger.held.WithdrawalPauses;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.Hmac;
import io.unidatum.exchange.runtime.Sha256;
import io.unidatum.exchange.runtime.StatusServer;
import io.unidatum.exchange.runtime.health.Diagnosis;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Slow;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the API through which an operator's program credits deposits and pays withdrawals. */
class CustodianApiTest {
    private static final String SECRET = "the bank's secret";
    private static final long ALICE = 1_001;
    private static final int USD = 2;
    private static final long ONE = 100_000_000L;

    private final HttpClient http = HttpClient.newHttpClient();
    private HikariDataSource dataSource;
    private ScriptedExchange exchange;
    private StatusServer server;
    private WithdrawalScreeningAgent screening;

    @BeforeEach
    void start() throws Exception {
        final TestPostgres postgres = TestPostgres.shared();
        dataSource = postgres.dataSource(postgres.createPartitionedDatabase(), 3);
        exchange = new ScriptedExchange(dataSource);
        exchange.createAccount(ALICE);
        exchange.createAsset(3, "CHF");
        final CustodianApi api = new CustodianApi(SECRET);
        api.start(exchange, new Database(dataSource), Set.of("DEC"), 200);
        final CustodyContext context = new CustodyContext();
        context.pollMs = 0;
        screening = new WithdrawalScreeningAgent(context, exchange, Runnable::run, dataSource, Terms.always());
        screening.doWork();
        server = StatusServer.launch("127.0.0.1", 0, "ledger", () -> Diagnosis.UP);
        server.handle(CustodianApi.PATH, api);
    }

    @AfterEach
    void stop() {
        server.close();
        dataSource.close();
    }

    @Test
    void shouldCreditADepositOnceUnderItsId() throws Exception {
        final String deposit = "{\"id\":\"SEPA 7781\",\"account\":\"1001\",\"asset\":\"CHF\",\"amount\":\"100.5\"}";
        assertThat(send("POST", "deposits", deposit)).startsWith("200").contains("credited");
        assertThat(send("POST", "deposits", deposit)).startsWith("200");
        assertThat(send("POST", "deposits", deposit.replace("100.5", "100.6")))
                .startsWith("409")
                .contains("another deposit was credited under this id");
        assertThat(exchange.deposits()).isEqualTo(1);
        assertThat(send("POST", "deposits", deposit.replace("CHF", "DEC"))).startsWith("409");
        assertThat(send("POST", "deposits", deposit.replace("CHF", "EUR"))).startsWith("404");
        assertThat(send("POST", "deposits", deposit.replace("100.5", "1,5")))
                .startsWith("400")
                .contains("amount");
        assertThat(send("POST", "deposits", "[]")).startsWith("400");
    }

    @Test
    @Slow
    void shouldNotCreditADepositAgainThatTheClusterHasForgotten() throws Exception {
        final String deposit = "{\"id\":\"SEPA 1\",\"account\":\"1001\",\"asset\":\"CHF\",\"amount\":\"7\"}";
        // The database lacks the deposit, as after a restore.
        exchange.lagging(true);
        assertThat(send("POST", "deposits", deposit)).startsWith("200");
        exchange.forgetDepositIds();
        assertThat(send("POST", "deposits", deposit)).startsWith("503");

        exchange.lagging(false);
        assertThat(send("POST", "deposits", deposit)).startsWith("200");
        assertThat(send("POST", "deposits", deposit.replace("7", "8"))).startsWith("409");
        assertThat(exchange.deposits()).isEqualTo(1);
        assertThat(send("POST", "deposits", deposit.replace("SEPA 1", "SEPA 2")))
                .startsWith("200");
        assertThat(exchange.deposits()).isEqualTo(2);
    }

    @Test
    void shouldListNoWithdrawalOfAPausedAssetOrAfterARecovery() throws Exception {
        exchange.requestWithdrawal(ALICE, 3, ONE, 0, "CH9300762011623852957");
        change("INSERT INTO withdrawal_checks SELECT withdrawal_id, 'accepted', '', 'test' FROM withdrawals");
        assertThat(list()).contains("CHF");

        new Database(dataSource).change(RecoveryPause::beginUnrepaired);
        assertThat(list()).startsWith("200").doesNotContain("CHF");

        new Database(dataSource).change(Treasury::releasePauses);
        assertThat(list()).contains("CHF");

        new Database(dataSource).change(connection -> WithdrawalPauses.pauseForNegativeBalance(connection, 7, 3, -1));
        assertThat(list()).startsWith("200").doesNotContain("CHF");
    }

    @Test
    void shouldKeepToTheDecimalsAndTheScaleOfAnAsset() throws Exception {
        change("UPDATE assets SET decimals = 2, scale = 1000 WHERE name = 'CHF'");

        assertThat(deposit("A", "amount", "1.005")).startsWith("422").contains("CHF has 2 decimals");
        assertThat(deposit("A", "coins", "1005")).startsWith("422").contains("this is 1.005 CHF");
        assertThat(deposit("A", "coins", "0.000001")).startsWith("400").contains("over 8 decimals");
        assertThat(deposit("A", "coins", "1250.0")).startsWith("200");
        change("UPDATE assets SET decimals = 0 WHERE name = 'CHF'");
        assertThat(deposit("A", "amount", "1.25")).as("a retry").startsWith("200");
        assertThat(text("SELECT string_agg(reference || ' ' || amount, ', ') FROM deposits"))
                .isEqualTo("A 125000000");

        final long id = exchange.requestWithdrawal(ALICE, 3, ONE / 4, 0, "CH9300762011623852957");
        change("UPDATE withdrawals SET beneficiary = 'Zoë Müller'");
        change("INSERT INTO withdrawal_checks VALUES (" + id + ", 'accepted', '', 'exchange')");
        assertThat(list()).contains("\"amount\":\"0.25\"", "\"coins\":\"250\"", "\"beneficiary\":\"Zoë Müller\"");
        assertThat(send("POST", "withdrawals/" + id, "{\"status\":\"completed\",\"reference\":\"a\\nb\"}"))
                .startsWith("400");
        assertThat(send("POST", "withdrawals/" + id, "{\"status\":\"completed\",\"reference\":\"Überweisung 7\"}"))
                .startsWith("200");
        assertThat(text("SELECT reference FROM withdrawals")).isEqualTo("Überweisung 7");
    }

    @Test
    @Slow
    void shouldNotConvertCoinsWithAScaleThatHasJustChanged() throws Exception {
        exchange.lagging(true);
        exchange.changeScale(3, 1_000);
        assertThat(deposit("A", "coins", "2000")).startsWith("503");

        exchange.lagging(false);
        assertThat(deposit("A", "coins", "2000")).startsWith("200");
        assertThat(text("SELECT amount FROM deposits")).isEqualTo("200000000");
    }

    @Test
    void shouldCountItsCreditOfATransactionOnce() throws Exception {
        final String transaction = "0x" + "ab".repeat(32);
        assertThat(deposit(transaction, "amount", "5")).startsWith("200");

        try (Connection connection = dataSource.getConnection()) {
            assertThat(TransactionCredits.find(connection, transaction, ALICE, 3))
                    .extracting(Credit::source)
                    .containsExactly(Source.CUSTODIAN);
        }
    }

    @Test
    @Slow
    void shouldCreditATransactionOnceHoweverItsIdIsSpelled() throws Exception {
        final String own = "ab".repeat(32);
        final String first = deposit("0x" + own, "amount", "5");
        assertThat(first).startsWith("200");
        assertThat(deposit(own.toUpperCase(Locale.ROOT), "amount", "5")).isEqualTo(first);
        assertThat(deposit(own, "amount", "6")).startsWith("409");

        // Earlier releases hashed an operator's id if it had a prefix.
        final String byHand = "cd".repeat(32);
        final byte[] hashed = Sha256.of(("io.unidatum.exchange deposit\n0x" + byHand).getBytes(StandardCharsets.UTF_8));
        exchange.execute(AdapterCommands.deposit(ALICE, 3, ONE, hashed, exchange.sequence()), RequestId.random(), 0);
        assertThat(deposit(byHand, "amount", "1")).startsWith("409").contains("an operator has credited");
        assertThat(exchange.deposits()).isEqualTo(2);
    }

    @Test
    @Slow
    void shouldCreditTwoSpellingsOnceThoughTheLedgerLacksTheFirst() throws Exception {
        final String digits = "ab".repeat(32);
        exchange.lagging(true);
        final String first = deposit("0x" + digits.toUpperCase(Locale.ROOT), "amount", "5");
        assertThat(first).startsWith("200");
        // A concurrent request has finished its wait for the ledger before the first one is credited.
        exchange.understateJournalEnd();
        assertThat(deposit(digits, "amount", "5")).startsWith("503");

        exchange.lagging(false);
        assertThat(deposit(digits, "amount", "5")).isEqualTo(first);
        assertThat(exchange.deposits()).isEqualTo(1);
    }

    @Test
    @Slow
    void shouldRecogniseATransactionThatAnEarlierReleaseCreditedUnderItsSpelling() throws Exception {
        final String typed = "0x" + "aB".repeat(32);
        final byte[] released = Sha256.of(("custodian\0" + typed).getBytes(StandardCharsets.UTF_8));
        exchange.lagging(true);
        exchange.execute(AdapterCommands.deposit(ALICE, 3, ONE, released, exchange.sequence()), RequestId.random(), 0);
        assertThat(deposit(typed, "amount", "1")).startsWith("503");

        exchange.lagging(false);
        assertThat(deposit(typed, "amount", "1"))
                .startsWith("200")
                .contains(HexFormat.of().formatHex(released));
        assertThat(deposit(typed, "amount", "2")).startsWith("409");
        assertThat(exchange.deposits()).isEqualTo(1);
    }

    @Test
    void shouldListPayoutsAndRecordTheirOutcomes() throws Exception {
        final long paid = exchange.requestWithdrawal(ALICE, USD, 25 * ONE, 0, "DE89370400440532013000");
        final long refused = exchange.requestWithdrawal(ALICE, USD, ONE, 0, "DE89370400440532013001");
        assertThat(send("GET", "withdrawals", "")).isEqualTo("200 {\"withdrawals\":[]}");
        try (Connection connection = dataSource.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("INSERT INTO withdrawal_checks (withdrawal_id, state, decided_by)"
                    + " SELECT withdrawal_id, 'accepted', 'exchange' FROM withdrawals");
        }
        assertThat(list())
                .contains("\"amount\":\"25\",\"address\":\"DE89370400440532013000\"")
                .contains("DE89370400440532013001");
        assertThat(send("GET", "withdrawals?after=" + paid, "")).doesNotContain("DE89370400440532013000");
        final String completed = "{\"status\":\"completed\"}";
        assertThat(send("POST", "withdrawals/" + paid, completed)).startsWith("200");
        assertThat(send("POST", "withdrawals/" + paid, completed)).startsWith("200");
        final String failed = "{\"status\":\"failed\",\"reason\":\"the account is closed\"}";
        assertThat(send("POST", "withdrawals/" + paid, failed)).startsWith("409");
        assertThat(send("POST", "withdrawals/" + refused, failed)).startsWith("200");
        assertThat(list()).isEqualTo("200 {\"withdrawals\":[]}");
        assertThat(send("POST", "withdrawals/99", completed)).startsWith("404");
        assertThat(send("POST", "withdrawals/" + refused, "{\"status\":\"paid\"}"))
                .startsWith("400");
    }

    @Test
    @Slow
    void shouldListNoPayoutThatTheStandbyMayLack() throws Exception {
        try (TestPostgres primary = TestPostgres.own()) {
            final Database database = new Database(primary.connections(primary.createDatabase()));
            database.change(connection -> Sql.change(
                    connection,
                    "INSERT INTO journal_position (consumer, sequence, position, chain_hash, frame_sequence,"
                            + " frame_position, frame_chain_hash) VALUES ('ledger', 99, 0, 0, 99, 0, 0)"));
            final CustodianWithdrawals service = new CustodianWithdrawals(exchange, database, 1_000);
            primary.loseStandby();

            final FutureTask<?> listing = new FutureTask<>(() -> service.payable(0));
            Daemons.start("custodian", listing);
            await().until(() -> listing.isDone() || primary.cancelWaitsForStandby());

            assertThatThrownBy(listing::get).hasMessageContaining("may not have reached a standby");
        }
    }

    @Test
    @Slow
    void shouldLeaveAHeldWithdrawalToTwoOperators() throws Exception {
        final long doubtful = exchange.requestWithdrawal(ALICE, USD, ONE, 0, "DE01");
        exchange.requestWithdrawal(ALICE, USD, ONE, 0, "DE02");
        final String held = "{\"status\":\"held\",\"reason\":\"the name does not match\"}";
        try (Connection connection = dataSource.getConnection()) {
            Sql.change(
                    connection,
                    "INSERT INTO withdrawal_checks (withdrawal_id, state, decided_by)"
                            + " SELECT withdrawal_id, 'accepted', 'exchange' FROM withdrawals");
            assertThat(send("POST", "withdrawals/" + doubtful, held)).startsWith("200");
            assertThat(list()).contains("DE02").doesNotContain("DE01");
            final FundsQueries.WithdrawalFilter filter =
                    new FundsQueries.WithdrawalFilter(ALICE, 0, doubtful + 1, null, null, 1);
            assertThat(FundsQueries.withdrawals(connection, filter, List.of()).get(0))
                    .containsEntry("status", "pending")
                    .containsEntry("reason", "held because the name does not match");

            final long number = HeldDecisions.list(connection).get(0).number();
            HeldDecisions.decide(connection, number, State.REJECTED, "ann", "");
            HeldDecisions.decide(connection, number, State.RELEASED, "ben", "");
            assertThat(list()).doesNotContain("DE01");
            HeldDecisions.decide(connection, number, State.RELEASED, "ann", "");
            assertThat(list()).contains("DE01");

            assertThat(send("POST", "withdrawals/" + doubtful, held)).startsWith("200");
            HeldDecisions.decide(connection, number, State.REJECTED, "ann", "");
            HeldDecisions.decide(connection, number, State.REJECTED, "ben", "");
            assertThat(list()).doesNotContain("DE01");
            screening.doWork();
            assertThat(text("SELECT withdrawal_id || ' ' || reason FROM withdrawals WHERE state = 3"))
                    .isEqualTo(doubtful + " the name does not match");
        }
    }

    @Test
    void shouldAskTheCustodianOnlyAboutCancelsOfItsOwnAssets() throws Exception {
        final long paid = exchange.requestWithdrawal(ALICE, USD, ONE, 0, "DE01");
        final long own = exchange.requestWithdrawal(ALICE, USD, ONE, 0, "DE02");
        final long clerks = exchange.requestWithdrawal(ALICE, 3, ONE, 0, "CH01");
        assertThat(list()).contains("DE01", "DE02", "CH01");
        send("POST", "withdrawals/" + paid, "{\"status\":\"completed\"}");

        change("UPDATE withdrawals SET cancel_requested_at = now() WHERE state = 1");

        assertThat(list()).doesNotContain("DE02", "CH01");
        assertThat(send("GET", "cancels", "")).contains("DE02").doesNotContain("CH01");
        for (final long id : List.of(own, clerks)) {
            send("POST", "withdrawals/" + id, "{\"status\":\"held\",\"reason\":\"not by me\"}");
        }
        list();
        screening.doWork();
        assertThat(text("SELECT string_agg(state::text, ' ' ORDER BY withdrawal_id) FROM withdrawals"))
                .isEqualTo("2 3 1");
    }

    @Test
    void shouldRequireAValidSignature() throws Exception {
        final long nowMs = System.currentTimeMillis();
        assertThat(send("GET", "withdrawals", "", nowMs, "another secret")).startsWith("401");
        assertThat(send("GET", "withdrawals", "", nowMs - 31_000, SECRET)).startsWith("401");
        assertThat(send("GET", "elsewhere", "")).startsWith("404");
        exchange.away(true);
        assertThat(send("POST", "deposits", "{\"id\":\"1\",\"account\":1001,\"asset\":\"USD\",\"amount\":1}"))
                .startsWith("503")
                .contains("send it again");
    }

    /** Lets the ledger adapter take a step, and returns the custodian's list. */
    private String list() throws Exception {
        screening.doWork();
        return send("GET", "withdrawals", "");
    }

    private String deposit(final String id, final String field, final String value) throws Exception {
        final String body = "{\"id\":\"%s\",\"account\":\"1001\",\"asset\":\"CHF\",\"%s\":\"%s\"}";
        return send("POST", "deposits", body.formatted(id, field, value));
    }

    private void change(final String sql) throws SQLException {
        new Database(dataSource).change(connection -> Sql.change(connection, sql));
    }

    private String text(final String query) throws SQLException {
        return new Database(dataSource).transact(connection -> Sql.find(connection, query, row -> row.getString(1)));
    }

    private String send(final String method, final String path, final String body) throws Exception {
        return send(method, path, body, System.currentTimeMillis(), SECRET);
    }

    private String send(
            final String method, final String path, final String body, final long timeMs, final String secret)
            throws Exception {
        final String full = CustodianApi.PATH + path;
        final HttpResponse<String> response = http.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + full))
                        .header("X-Timestamp", String.valueOf(timeMs))
                        .header("X-Signature", Hmac.sign(secret, timeMs + "\n" + method + "\n" + full + "\n" + body))
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }
}
