package io.unidatum.exchange.decoin.funds;

import static io.unidatum.exchange.decoin.funds.FundsHarness.FIRST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.unidatum.exchange.runtime.OperatorChecks;
import io.unidatum.exchange.testing.Slow;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a withdrawal is paid only if both the address book and the operator's screening program accept it. */
@Execution(ExecutionMode.CONCURRENT)
@Slow
class WithdrawalChecksTest {
    private static final long DEC = 100_000_000;
    private static final long FEE = 1_000;
    private static final Path PEOPLE = Path.of("../apps/accounts/src/main/resources/db/people");

    private FundsHarness harness;
    private ScriptedExchange exchange;

    @BeforeEach
    void launch() throws Exception {
        harness = new FundsHarness();
        exchange = harness.exchange();
        exchange.book(FIRST, 100 * DEC);
        exchange.book(FIRST + 1, 50 * DEC);
    }

    @AfterEach
    void close() {
        harness.close();
    }

    /** The first schema is that of an accounts service which is not upgraded yet. */
    @ParameterizedTest
    @ValueSource(
            strings = {"V2__address_books.sql", "V2__address_books.sql V13__beneficiaries.sql V15__bank_codes.sql"})
    void shouldPayOnlyToTheAddressBook(final String migrations) throws Exception {
        final String known = harness.outsider();
        final String young = harness.outsider();
        final String unknown = harness.outsider();
        harness.execute("CREATE SCHEMA people");
        for (final String file : ("V1__people.sql " + migrations).split(" ")) {
            harness.execute("SET search_path = people;" + Files.readString(PEOPLE.resolve(file))
                    + "; SET search_path = public");
        }
        harness.execute(
                "INSERT INTO people.person (email, email_key, account) VALUES ('a@b.cd', 'a@b.cd', " + FIRST + ")");
        harness.execute("INSERT INTO people.address_book SELECT person_id FROM people.person");
        harness.execute("INSERT INTO people.withdrawal_address (person_id, label, asset, address, good_from, stop_hash)"
                + " SELECT person_id, 'x', 'DEC', a, now() + w, a::bytea FROM people.person, (VALUES ('" + known
                + "', interval '-1 hour'), ('" + young + "', interval '1 hour')) AS v (a, w)");
        harness.start();

        withdraw(FIRST, known);
        withdraw(FIRST, young);
        withdraw(FIRST, unknown);
        withdraw(FIRST + 1, unknown);
        runUntilEnded(4);

        assertThat(harness.text("SELECT string_agg(state || coalesce(' ' || reason, ''), '; ' ORDER BY withdrawal_id)"
                        + " FROM withdrawals"))
                .isEqualTo("2; 3 the address is too new in your address book;"
                        + " 3 the address is not in your address book; 2");
        assertThat(harness.balance(young)).isZero();
        assertThat(harness.balance(unknown)).isEqualTo(DEC);
        harness.runUntil("at rest", harness::isAtRest);
        harness.assertChainEqualsLedger();
    }

    @Test
    void shouldFollowTheDecisionOfTheOperatorsProgram() throws Exception {
        final HttpServer program = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        program.createContext("/", request -> {
            final String question = new String(request.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            final String decision = question.contains("\"account\":\"" + FIRST + "\"") ? "wait" : "refuse";
            final byte[] answer =
                    ("{\"decision\":\"" + decision + "\",\"reason\":\"by the list\"}").getBytes(StandardCharsets.UTF_8);
            request.sendResponseHeaders(200, answer.length);
            request.getResponseBody().write(answer);
            request.close();
        });
        program.start();
        try {
            final URI url =
                    URI.create("http://127.0.0.1:" + program.getAddress().getPort() + "/");
            harness.checks(new OperatorChecks(url, "a secret"));
            harness.start();
            final String address = harness.outsider();
            withdraw(FIRST, address);
            withdraw(FIRST + 1, address);
            runUntilEnded(1);
            harness.runUntil(
                    "waiting",
                    () -> harness.number("SELECT count(*) FROM withdrawal_checks WHERE state = 'waiting'") == 1);
            harness.runFor(200);
            assertThat(harness.balance(address)).isZero();

            // Simulate 'exchange admin checks withdrawal ... --accept'.
            harness.execute("UPDATE withdrawal_checks SET state = 'accepted' WHERE state = 'waiting'");
            runUntilEnded(2);
            assertThat(harness.text("SELECT string_agg(state || coalesce(' ' || reason, ''), '; ' ORDER BY"
                            + " withdrawal_id) FROM withdrawals"))
                    .isEqualTo("2; 3 by the list");
            assertThat(harness.balance(address)).isEqualTo(DEC);
        } finally {
            program.stop(0);
        }
    }

    @Test
    void shouldOfferDecToNoOtherPayerWhileNoNodeIsNamed() throws Exception {
        final String address = harness.outsider();
        harness.startWithoutNode();
        withdraw(FIRST, address);

        await().untilAsserted(
                        () -> assertThat(harness.column("SELECT concat(payer, ' ', check_state) FROM open_withdrawals"))
                                .containsExactly("adapter accepted"));

        harness.start();
        runUntilEnded(1);
        assertThat(harness.balance(address)).isEqualTo(DEC);
    }

    private void withdraw(final long account, final String address) {
        exchange.requestWithdrawal(account, ScriptedExchange.DEC, DEC, FEE, address);
    }

    private void runUntilEnded(final int count) {
        harness.runUntil(
                count + " ended", () -> harness.number("SELECT count(*) FROM withdrawals WHERE state <> 1") == count);
    }
}
