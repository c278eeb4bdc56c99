package io.unidatum.exchange.apitests.funds;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.apitests.fixtures.Books;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.RestClient.Response;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.apitests.fixtures.StandInAdapter;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.orders.GatewayRequestId;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Slow;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An Idempotency-Key moves money once, also after the cluster has forgotten it. */
class IdempotencyKeyTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(46);

    private static final String WITHDRAWALS = "/api/v1/account/withdrawals";
    private static final String TRANSFERS = "/api/v1/account/transfers";
    private static final String KEY = "Idempotency-Key";
    private static final String RENT = "{\"asset\":\"ETH46\",\"amount\":\"5\",\"address\":\"Landlord\"}";
    private static final int ETH = 464;
    private static final long FEE = 10_000_000;

    private static RestClient rest;

    /** This gateway cannot reach a ledger adapter's HTTP port, and so refuses every new withdrawal. */
    private static RestClient other;

    @BeforeAll
    static void start() {
        SANDBOX.exchange().operate(TestCommands.withdrawalRules(ETH, FEE, 1));
        final Books books = SANDBOX.books();
        rest = SANDBOX.rest(SANDBOX.gateway(ctx -> {
            books.configure(ctx);
            StandInAdapter.configure(ctx);
        }));
        other = SANDBOX.rest(SANDBOX.gateway(books::configure));
    }

    @Test
    void shouldRepeatAWithdrawalAtAnyGatewayAndRefuseOtherTerms() throws SQLException {
        final Response first = forgotten(46001, WITHDRAWALS, RENT);
        final RestClient late = other.as(46001).with(KEY, "late");

        assertRepeats(first, late.post(WITHDRAWALS, RENT));
        for (final String terms : List.of(
                RENT.replace("ETH46", "BTC46"),
                RENT.replace("\"5\"", "\"6\""),
                RENT.replace("Landlord", "Thief"),
                RENT.replace("}", ",\"beneficiary\":\"Eve\"}"),
                RENT.replace("}", ",\"max_fee\":\"1\"}"))) {
            assertRefused(late.post(WITHDRAWALS, terms), 409, "REQUEST_ID_REUSED");
        }
        assertRefused(late.post(TRANSFERS, transfer(46001, subAccount(46001, "a"), 5)), 409, "REQUEST_ID_REUSED");
        assertAvailable(46001, "994.9");
    }

    @Test
    void shouldRecogniseAWithdrawalWhoseFeeCapWasNotStored() throws SQLException {
        final Response first = forgotten(46002, WITHDRAWALS, RENT);
        execute("UPDATE withdrawals SET max_fee = NULL WHERE account_id = 46002");
        final RestClient late = rest.as(46002).with(KEY, "late");

        assertRepeats(first, late.post(WITHDRAWALS, RENT.replace("}", ",\"max_fee\":\"0.1\"}")));
        assertRefused(late.post(WITHDRAWALS, RENT.replace("}", ",\"max_fee\":\"0.09\"}")), 409, "REQUEST_ID_REUSED");
    }

    @Test
    void shouldRepeatATransferAndRefuseOtherTerms() throws SQLException {
        final String desk = subAccount(46003, "desk");
        final Response first = forgotten(46003, TRANSFERS, transfer(46003, desk, 5));
        final RestClient late = other.as(46003).with(KEY, "late");

        assertRepeats(first, late.post(TRANSFERS, transfer(46003, desk, 5)));
        assertRefused(late.post(TRANSFERS, transfer(46003, desk, 4)), 409, "REQUEST_ID_REUSED");
        assertRefused(late.post(TRANSFERS, transfer(desk, 46003, 5)), 409, "REQUEST_ID_REUSED");
        assertRefused(late.post(WITHDRAWALS, RENT), 409, "REQUEST_ID_REUSED");
        assertAvailable(46003, "995");
    }

    @Test
    void shouldExecuteConcurrentAttemptsOnce() {
        final String body = transfer(46004, subAccount(46004, "desk"), 5);

        final List<CompletableFuture<Response>> attempts = Stream.of(rest, other, rest, other)
                .map(gateway -> CompletableFuture.supplyAsync(
                        () -> gateway.as(46004).with(KEY, "race").post(TRANSFERS, body)))
                .toList();

        assertThat(attempts.stream().map(attempt -> attempt.join().json()).distinct())
                .hasSize(1);
        assertAvailable(46004, "995");
    }

    @Test
    void shouldLeaveTheKeyOfARefusedRequestFree() {
        final RestClient paying = rest.as(46005).with(KEY, "paying");
        final RestClient moving = rest.as(46005).with(KEY, "moving");
        final String desk = subAccount(46005, "desk");

        assertRefused(paying.post(WITHDRAWALS, RENT.replace("\"5\"", "\"5000\"")), 422, "INSUFFICIENT_BALANCE");
        assertRefused(moving.post(TRANSFERS, transfer(46005, desk, 5000)), 422, "INSUFFICIENT_BALANCE");

        assertThat(paying.post(WITHDRAWALS, RENT).status()).isEqualTo(201);
        assertThat(moving.post(TRANSFERS, transfer(46005, desk, 5)).status()).isEqualTo(201);
        assertAvailable(46005, "989.9");
    }

    @Test
    @Slow
    void shouldNeedTheLedgerOnlyUpToTheFirmsLastPayment() {
        final RestClient master = SANDBOX.rest(SANDBOX.gateway(ctx -> {
                    SANDBOX.books().configure(ctx);
                    ctx.limits.readWait = Duration.ofSeconds(1);
                }))
                .as(46006);
        final String desk = subAccount(46006, "desk");
        final String between = transfer(desk, subAccount(46006, "branch"), 1);
        SANDBOX.books().awaitWritten(sequence(rest.as(46006).post(TRANSFERS, transfer(46006, desk, 5))));
        SANDBOX.books().stopLedger();
        final Response first;
        try {
            assertThat(master.order("buy", "1", "1").status()).isEqualTo(201);
            first = master.with(KEY, "first").post(TRANSFERS, between);
            assertThat(first.status()).isEqualTo(201);

            assertRefused(master.with(KEY, "second").post(TRANSFERS, between), 503, "HISTORY_UNAVAILABLE");
        } finally {
            SANDBOX.books().startLedger();
        }

        assertRepeats(first, rest.as(46006).with(KEY, "first").post(TRANSFERS, between));
        assertThat(rest.as(46006).get(TRANSFERS).json().path("transfers")).hasSize(2);
    }

    @Test
    void shouldRepeatAWithdrawalThatARestoreHasLost() throws SQLException {
        execute("""
                INSERT INTO lost_withdrawals VALUES (46007, 900, 'ETH46', 500000000, 'Landlord', 1, NULL, NULL, NULL,
                  '%s', 0, NULL, encode(sha256(''), 'hex'), now(), 1, now())""".formatted(requestId(46007, "lost")));
        final RestClient lost = rest.as(46007).with(KEY, "lost");
        assertThat(lost.post(WITHDRAWALS, RENT).text("status")).isEqualTo("pending");
        execute("INSERT INTO network_forgotten VALUES ('ethereum', '0xabc', 900, 46007, 'ETH46', 500000000, true)");

        final Response again = lost.post(WITHDRAWALS, RENT);

        assertThat(again.header("Idempotent-Replayed")).isEqualTo("true");
        assertThat(Stream.of("withdrawal_id", "status", "transaction_id").map(again::text))
                .containsExactly("900", "completed", "abc");
        assertRefused(lost.post(WITHDRAWALS, RENT.replace("Landlord", "Thief")), 409, "REQUEST_ID_REUSED");
        assertAvailable(46007, "1000");
        assertThat(rest.as(46007).with(KEY, "new").post(WITHDRAWALS, RENT).status())
                .isEqualTo(201);
    }

    @Test
    void shouldRefuseWhatMayRepeatALostPaymentWhoseKeyIsUnknown() throws SQLException {
        execute("INSERT INTO network_forgotten VALUES ('ethereum', '0xdef', 901, 46008, 'ETH46', 500000000, true)");
        execute("INSERT INTO lost_withdrawals (account_id, withdrawal_id, asset, amount, address, state, sequence,"
                + " changed_at) VALUES (46008, 902, 'ETH46', 600000000, 'Landlord', 2, 1, now())");
        SANDBOX.exchange().operate(TestCommands.encode(46008, command -> command.adjustBalance()
                .assetId(ETH)
                .amount(-700_000_000L)
                .reason("withdrawal 903, paid by hand")));
        final RestClient keyed = rest.as(46008).with(KEY, "unknown");

        for (final String amount : List.of("\"5\"", "\"6\"", "\"7\"")) {
            assertRefused(keyed.post(WITHDRAWALS, RENT.replace("\"5\"", amount)), 409, "OUTCOME_UNKNOWN");
        }
        assertAvailable(46008, "993");

        final String elsewhere = RENT.replace("\"5\"", "\"6\"").replace("Landlord", "Grocer");
        assertThat(keyed.post(WITHDRAWALS, elsewhere).status()).isEqualTo(201);
        assertThat(rest.as(46009).with(KEY, "unknown").post(WITHDRAWALS, RENT).status())
                .isEqualTo(201);
    }

    /** Makes a payment, and stores it under the key "late". The cluster does not remember that key. */
    private static Response forgotten(final long account, final String path, final String body) throws SQLException {
        final Response first = rest.as(account).with(KEY, "early").post(path, body);
        assertThat(first.status()).as(first.json().toString()).isEqualTo(201);
        SANDBOX.books().awaitWritten(sequence(first));
        // This role skips the trigger that keeps transfers append-only.
        execute("SET session_replication_role = replica; UPDATE %s SET request_id = '%s' WHERE request_id = '%s'"
                .formatted(
                        path.equals(TRANSFERS) ? "transfers" : "withdrawals",
                        requestId(account, "late"),
                        requestId(account, "early")));
        return first;
    }

    private static UUID requestId(final long account, final String key) {
        final GatewayRequestId id = GatewayRequestId.of(Caller.ofTestAccount(account), key);
        return new UUID(id.high(), id.low());
    }

    private static void execute(final String sql) throws SQLException {
        try (Connection connection =
                Books.dataSource(SANDBOX.books().postgresUrl()).getConnection()) {
            Sql.execute(connection, sql);
        }
    }

    private static long sequence(final Response response) {
        return response.json().get("sequence").asLong();
    }

    private static String subAccount(final long master, final String name) {
        return rest.as(master)
                .post("/api/v1/account/sub-accounts", "{\"name\":\"" + name + "\"}")
                .text("account");
    }

    private static String transfer(final Object from, final Object to, final int amount) {
        return "{\"from_account\":\"%s\",\"to_account\":\"%s\",\"asset\":\"ETH46\",\"amount\":%d}"
                .formatted(from, to, amount);
    }

    private static void assertRepeats(final Response first, final Response again) {
        assertThat(again.json()).isEqualTo(first.json());
        assertThat(again.status()).isEqualTo(201);
        assertThat(again.header("Idempotent-Replayed")).isEqualTo("true");
    }

    private static void assertRefused(final Response response, final int status, final String code) {
        assertThat(response.code()).as(response.json().toString()).isEqualTo(code);
        assertThat(response.status()).isEqualTo(status);
    }

    private static void assertAvailable(final long account, final String amount) {
        SANDBOX.awaitSeen();
        assertThat(rest.as(account).get("/api/v1/account/balance").json().path("balances"))
                .filteredOn(balance -> balance.path("asset").asText().equals("ETH46"))
                .extracting(balance -> new BigDecimal(balance.path("available").asText()))
                .containsExactly(new BigDecimal(amount));
    }
}
