package io.unidatum.exchange.apitests.users;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.DEC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpServer;
import io.unidatum.exchange.accounts.AccountsContext;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.orders.GatewayRequestId;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The second factor of withdrawals, and e-mail about withdrawals and security changes. */
abstract class PeopleWithdrawalCases extends PeopleExchange {
    private static final String WITHDRAWALS = "/api/v1/account/withdrawals";
    private static final String PEOPLE = "/api/v1/people";
    private static final String KEY = "Idempotency-Key";

    @Test
    void shouldNeedTheSecondFactorFromASessionButNotFromAnApiKey() {
        final Person person = funded("guarded@example.com");
        final Program program = person.program("{\"label\":\"bot\",\"withdraw\":true}");
        assertThat(withdraw(person.here(), 1, "").status()).isEqualTo(201);
        final String code = person.enrol().nextCode();

        assertThat(withdraw(person.here(), 2, "").code()).isEqualTo("CODE_NEEDED");
        assertThat(withdraw(person.here(), 2, "wrong").code()).isEqualTo("WRONG_CODE");
        assertThat(withdraw(person.here(), 2, code).status()).isEqualTo(201);
        assertThat(withdraw(person.here(), 2, code).code()).isEqualTo("WRONG_CODE");
        assertThat(program.send("POST", WITHDRAWALS, body(4, "")).status()).isEqualTo(201);

        assertHeld(person, "7");
    }

    @Test
    @Slow
    void shouldRepeatTheOutcomeForAUsedCodeAtAnyGateway() {
        final Person person = funded("retrying@example.com");
        final String code = person.enrol().nextCode();
        final RestClient here = person.here().with(KEY, "rent");
        final RestClient there = person.at(other.restPort()).with(KEY, "rent");
        assertThat(withdraw(here, 3, "").code()).isEqualTo("CODE_NEEDED");

        final CompletableFuture<RestClient.Response> concurrent =
                CompletableFuture.supplyAsync(() -> outcome(there, code));
        final RestClient.Response first = outcome(here, code);
        final RestClient.Response later = outcome(there, code);

        assertThat(List.of(first, concurrent.join(), later)).allSatisfy(response -> {
            assertThat(response.status()).isEqualTo(201);
            assertThat(response.text("withdrawal_id")).isEqualTo(first.text("withdrawal_id"));
        });
        assertThat(later.header("Idempotent-Replayed")).isEqualTo("true");
        assertThat(withdraw(there, 4, code).code()).isEqualTo("REQUEST_ID_REUSED");
        assertHeld(person, "3");
    }

    @Test
    @Slow
    void shouldNotPayAgainOnceTheClusterHasForgottenTheRequest() throws SQLException {
        final Person person = funded("late@example.com");
        final String code = person.enrol().nextCode();
        final RestClient.Response first = withdraw(person.here().with(KEY, "early"), 3, code);
        books.awaitWritten(first.json().get("sequence").asLong());
        // Instead of waiting for the request to expire, give it an id that the cluster does not remember.
        final GatewayRequestId id = GatewayRequestId.of(Caller.ofTestAccount(Long.parseLong(person.account())), "late");
        for (final String table : List.of("people.withdrawal_confirmation", "withdrawals")) {
            execute("UPDATE %s SET request_id = '%s' WHERE request_id =".formatted(table, new UUID(id.high(), id.low()))
                    + " (SELECT request_id FROM withdrawals WHERE account_id = " + person.account() + ")");
        }
        final RestClient late = person.here().with(KEY, "late");

        assertThat(outcome(late, code).text("withdrawal_id")).isEqualTo(first.text("withdrawal_id"));
        execute("UPDATE people.withdrawal_confirmation SET expires_at = expires_at - interval '5 minutes'");
        assertThat(outcome(late, "").text("withdrawal_id")).isEqualTo(first.text("withdrawal_id"));
        assertThat(outcome(person.here().with(KEY, "another"), code).code()).isEqualTo("WRONG_CODE");
        assertHeld(person, "3");
    }

    @Test
    @Slow
    void shouldLeaveTheKeyFreeAfterARefusalButConfirmOnlyTheSameTerms() {
        final Person person = funded("refused.first@example.com");
        final App app = person.enrol();
        final String code = app.nextCode();
        final RestClient keyed = person.here().with(KEY, "rent");
        assertThat(withdraw(keyed, 200, code).code()).isEqualTo("INSUFFICIENT_BALANCE");
        assertThat(withdraw(keyed, 200, code).code()).isEqualTo("INSUFFICIENT_BALANCE");

        assertThat(withdraw(keyed, 3, "").code()).isEqualTo("CODE_NEEDED");
        assertThat(withdraw(keyed, 3, code).code()).isEqualTo("WRONG_CODE");
        assertThat(withdraw(keyed, 3, app.recoveryCodes().get(0)).status()).isEqualTo(201);

        person.receive(DEC, 200 * UNIT);
        assertThat(withdraw(keyed, 200, code).code()).isEqualTo("REQUEST_ID_REUSED");
        assertHeld(person, "3");
    }

    @Test
    @Slow
    void shouldLetABlockedOwnerLogInAndCancelWithoutASecondFactor() {
        final Person person = funded("emptied@example.com");
        final Program trader = person.program("{\"label\":\"trader\",\"trade\":true}");
        final Program payer = person.program("{\"label\":\"payer\",\"withdraw\":true}");
        final String path = WITHDRAWALS + "/" + withdraw(person.here(), 1, "").text("withdrawal_id");
        assertThat(person.here().post("/api/v1/account/kill-switch", "{}").status())
                .isEqualTo(200);

        final Person again = Person.of(logIn("emptied@example.com", PASSWORD));
        again.enrol();

        assertThat(again.here().delete(path).status()).isEqualTo(202);
        assertThat(payer.send("DELETE", path, null).status()).isEqualTo(202);
        assertThat(trader.send("DELETE", path, null).code()).isEqualTo("NOT_PERMITTED");
    }

    @Test
    @Slow
    void shouldLeaveASessionNoOtherWayToWithdraw() {
        final Person person = funded("firm.guarded@example.com");
        person.enrol();
        final String token = signUp("unguarded@example.com").cookie().replaceAll(".*\\.", "");
        final Person mixed = new Person(person.account(), person.cookie().replaceAll("[^.]+$", token));

        assertThat(withdraw(mixed.here(), 1, "").code()).isEqualTo("NOT_LOGGED_IN");
        assertThat(person.here()
                        .post(PEOPLE + "/keys", "{\"label\":\"x\",\"withdraw\":true}")
                        .code())
                .isEqualTo("CODE_NEEDED");

        final RestClient.Response forStream =
                person.here().post(PEOPLE + "/session/signature", "{\"connection_id\":\"" + "0".repeat(32) + "\"}");
        final RestClient asKey = person.here()
                .with("X-API-Key", forStream.text("api_key"))
                .with("X-Timestamp", forStream.text("timestamp"))
                .with("X-Signature", forStream.text("signature"));
        assertThat(withdraw(asKey, 1, "").code()).isEqualTo("INVALID_SIGNATURE");

        final Person sub = switchTo(person, person.subAccount("desk"));
        assertThat(withdraw(sub.here(), 1, "").code()).isEqualTo("NOT_PERMITTED");
        final Person master = switchTo(sub, person.account());
        assertThat(withdraw(master.here(), 1, "").code()).isEqualTo("CODE_NEEDED");
        assertHeld(master, "0");
    }

    @Test
    @Slow
    void shouldRefuseWithdrawalsThatAMissingServiceCannotVerify() throws IOException {
        final Person plain = funded("unverified@example.com");
        final HttpServer relay = relayToService();
        try (EdgeGateway other = gateway(ctx -> ctx.neighbours.accounts =
                List.of("127.0.0.1:" + relay.getAddress().getPort()))) {
            final int port = other.restPort();
            assertThat(withdraw(plain.at(port), 1, "").status()).isEqualTo(201);

            relay.stop(0);

            assertThat(withdraw(plain.at(port), 1, "").code()).isEqualTo("PEOPLE_UNAVAILABLE");
            assertThat(new RestClient(port)
                            .get("/api/v1/status")
                            .json()
                            .at("/services/log_in")
                            .asText())
                    .isEqualTo("down");
        } finally {
            relay.stop(0);
        }
    }

    @Test
    @Slow
    void shouldMailEachWithdrawalAndSecurityChange() throws IOException, SQLException {
        final Person person = funded("informed@example.com");
        final RestClient session = person.here();
        final Program program = person.program("{\"label\":\"bot\",\"withdraw\":true}");
        session.post(PEOPLE + "/addresses", "{\"label\":\"x\",\"asset\":\"DEC\",\"address\":\"" + ADDRESS + "\"}");
        final String address =
                session.get(PEOPLE + "/addresses").json().at("/addresses/0/id").asText();
        final String token = session.post(PEOPLE, "{\"email\":\"informed@example.com\",\"reset\":true}")
                .text("message")
                .replaceAll("(?s).*#choose-password=([\\w-]+).*", "$1");
        try (MailServer server = new MailServer()) {
            restartWithMail(server, database);

            withdraw(session.with(KEY, "once"), 3, "");
            withdraw(session.with(KEY, "once"), 3, "");
            assertThat(server.receive()).contains("To: informed@example.com").containsOnlyOnce("3 DEC to " + ADDRESS);

            program.send("POST", WITHDRAWALS, body(4, ""));
            session.delete(PEOPLE + "/keys/" + program.key());
            session.delete(PEOPLE + "/addresses/" + address);
            session.put(PEOPLE + "/addresses", "{\"on\":true}");
            final String recovery = renewCodes(person, person.enrol().nextCode())
                    .json()
                    .at("/recovery_codes/0")
                    .asText();
            session.put(PEOPLE + "/second-factor", "{\"present_code\":\"" + recovery + "\"}");
            session.put(PEOPLE + "/password", "{\"token\":\"" + token + "\",\"password\":\"" + PASSWORD + "\"}");

            final List<String> expected = List.of(
                    "Withdrawal requested",
                    "API key revoked",
                    "Withdrawal address removed",
                    "Address book turned on",
                    "Authenticator app turned on",
                    "New recovery codes",
                    "Recovery code used",
                    "Authenticator app turned off",
                    "Password changed");
            final List<String> subjects = new ArrayList<>();
            while (subjects.size() < expected.size()) {
                final String message = server.receive();
                assertThat(message).contains("To: informed@example.com").doesNotContain(recovery, "3 DEC");
                subjects.add(message.replaceAll("(?s).*Subject: Harbour Exchange: ([^\n]*).*", "$1"));
            }
            assertThat(subjects).containsExactlyInAnyOrderElementsOf(expected);
        } finally {
            restart(AccountsContext.SHOW, database);
        }
    }

    @Test
    void shouldReplaceRecoveryCodesOnlyWithTheSecondFactor() {
        final Person person = signUp("renewing@example.com");
        assertThat(renewCodes(person, "").code()).isEqualTo("NO_SECOND_FACTOR");
        final App app = person.enrol();

        assertThat(renewCodes(person, "").code()).isEqualTo("CODE_NEEDED");
        assertThat(renewCodes(person, app.nextCode()).json().get("recovery_codes"))
                .hasSize(10);
        assertThat(renewCodes(person, app.recoveryCodes().get(0)).code()).isEqualTo("WRONG_CODE");
    }

    /** Passes requests on to the real service, and has no health report. */
    private static HttpServer relayToService() throws IOException {
        final String path = "/internal/people";
        final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext(path, call -> {
            final String request = new String(call.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            call.sendResponseHeaders(200, 0);
            RestClient.JSON.writeValue(
                    call.getResponseBody(),
                    new RestClient(accounts.port()).post(path, request).json());
            call.close();
        });
        server.start();
        return server;
    }

    private static Person funded(final String email) {
        final Person person = signUp(email);
        person.receive(DEC, 100 * UNIT);
        return person;
    }

    private static Person switchTo(final Person person, final String account) {
        final Person switched = Person.of(await().until(
                        () -> person.here().put(PEOPLE + "/session", "{\"account\":\"" + account + "\"}"),
                        response -> response.status() != 503));
        await().until(() -> switched.here().get("/api/v1/account/info").status() == 200);
        return switched;
    }

    private static RestClient.Response renewCodes(final Person person, final String code) {
        return person.here().post(PEOPLE + "/recovery-codes", "{\"code\":\"" + code + "\"}");
    }

    /** Withdraws 3 DEC, and resends after a 503 as the manual says. */
    private static RestClient.Response outcome(final RestClient client, final String code) {
        return await().until(() -> withdraw(client, 3, code), response -> response.status() != 503);
    }

    private static RestClient.Response withdraw(final RestClient client, final int amount, final String code) {
        return client.post(WITHDRAWALS, body(amount, code));
    }

    private static String body(final int amount, final String code) {
        final ObjectNode body = RestClient.JSON
                .createObjectNode()
                .put("asset", "DEC")
                .put("amount", amount)
                .put("address", ADDRESS);
        return (code.isEmpty() ? body : body.put("code", code)).toString();
    }

    private static void assertHeld(final Person person, final String amount) {
        assertThat(new BigDecimal(person.here()
                        .get("/api/v1/account/balance")
                        .json()
                        .at("/balances/0/held")
                        .asText()))
                .isEqualByComparingTo(amount);
    }
}
