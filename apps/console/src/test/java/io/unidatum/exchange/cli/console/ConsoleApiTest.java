package io.unidatum.exchange.cli.console;

import static io.unidatum.exchange.cli.console.ConsoleExchange.ONE;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.USD;
import static io.unidatum.exchange.fixtures.cluster.TestCommands.limitOrder;
import static io.unidatum.exchange.fixtures.cluster.TestCommands.requestWithdrawal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.accounts.OneTimeCodes;
import io.unidatum.exchange.cli.operator.admin.OperatorRole;
import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.driver.RestDriver;
import io.unidatum.exchange.driver.RestRequest;
import io.unidatum.exchange.driver.RestResponse;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.testing.Slow;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the API behind the operators' page against a real exchange. {@link ConsolePageTest} uses it in a browser. */
class ConsoleApiTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static ConsoleExchange exchange;
    private static RestDriver rest;
    private static Path dataDir;

    @BeforeAll
    static void start(@TempDir final Path folder) throws IOException {
        dataDir = folder;
        exchange = new ConsoleExchange(folder.resolve("desk"), 3);
        rest = new RestDriver(RestDriver.newHttp1Client(TIMEOUT), "127.0.0.1", exchange.port(), TIMEOUT);
    }

    @AfterAll
    static void stop() {
        exchange.close();
    }

    @Test
    void shouldShowTheNodeAndItsAlertsOnlyDuringASession() throws Exception {
        exchange.fire(Map.of("NodeDown", "Node 2 is away"));
        final Operator ivy = Operator.enrol("ivy");

        await().untilAsserted(() -> assertThat(ivy.get("overview").toString()).contains("node-0", "Node 2 is away"));
        ivy.post("session/end", "{}");
        assertThat(ivy.send("GET", "overview", null).errorCode()).isEqualTo("LOG_IN");
    }

    @Test
    @Slow
    void shouldReportTheLossOfTheClusterInItsHealth(@TempDir final Path folder) throws IOException {
        try (ConsoleExchange own = new ConsoleExchange(folder, 1)) {
            final Supplier<String> status =
                    () -> Health.of("127.0.0.1:" + own.port()).summary().status();
            await().atMost(TIMEOUT).until(() -> status.get().equals("UP"));

            own.stopNode();

            await().atMost(TIMEOUT).until(() -> status.get().equals("DEGRADED"));
        }
    }

    @Test
    void shouldHaltAMarketOnlyWithTheRoleAndRecordTheReason() throws Exception {
        final String halt = """
                {"action": "halt", "values": {"SYMBOL": "ETH/USD"}, "reason": "news"}""";
        final Operator max = Operator.enrol("max", OperatorRole.MARKETS);

        assertThat(Operator.enrol("lou").post("actions/perform", halt).errorCode())
                .isEqualTo("ROLE_NEEDED");
        assertThat(max.post("actions/perform", halt).text("result")).startsWith("ETH/USD is halted");

        assertThat(max.get("markets").get("markets"))
                .filteredOn(market -> market.path("status").asText().equals("halted"))
                .extracting(market -> market.path("symbol").asText())
                .containsExactly("ETH/USD");
        assertThat(max.get("audit").toString()).contains("exchange admin halt '--reason=max: news' -- ETH/USD");
    }

    @Test
    void shouldMoveALargeAmountOnlyWhenASecondOperatorApproves() throws Exception {
        final Operator ana = Operator.enrol("ana", OperatorRole.TREASURY);
        final RestResponse asked = ana.post("actions/perform", """
                {"action": "adjust", "values": {"ACCOUNT": "1003", "ASSET": "USD", "AMOUNT": "-500"},
                 "reason": "booked twice"}""");
        final String request = "{\"id\": " + asked.text("waiting") + "}";

        assertThat(ana.post("actions/approve", request).errorCode()).isEqualTo("SECOND_PERSON");
        assertThat(dollarsOf(ana.get("account?account=1003"))).isEqualTo("1000000");

        assertThat(Operator.enrol("ben", OperatorRole.TREASURY)
                        .post("actions/approve", request)
                        .text("result"))
                .contains("is adjusted by -500 USD");
        assertThat(dollarsOf(ana.get("account?account=1003"))).isEqualTo("999500");
    }

    @Test
    @Slow
    void shouldEndAWithdrawalOnceAndKeepTheOperatorsNameFromTheCustomer() throws Exception {
        final String failure = """
                {"action": "end-withdrawal", "values": {"ID": "%d", "--failed": "true"}, "reason": "wrong IBAN"}""";
        final String payment = """
                {"action": "end-withdrawal", "values": {"ID": "%d", "--completed": "wire-3"}, "reason": "paid"}""";
        final Operator tom = Operator.enrol("tom", OperatorRole.TREASURY);
        exchange.trade(List.of(
                requestWithdrawal(1001, USD, 20 * ONE, "DE03"), requestWithdrawal(1001, USD, 20 * ONE, "DE03")));
        final long id = exchange.number("SELECT max(withdrawal_id) FROM withdrawals");
        exchange.decide(id - 1, "accepted");

        for (final String request : List.of(failure.formatted(id), payment.formatted(id - 1))) {
            assertThat(tom.post("actions/perform", request).text("result"))
                    .containsPattern("has failed;|is completed,");
            assertThat(tom.post("actions/perform", request).text("result")).endsWith("Nothing is changed");
        }
        assertThat(exchange.number("SELECT max(withdrawal_id) FROM withdrawals WHERE reason = 'wrong IBAN'"))
                .isEqualTo(id);
    }

    @Test
    void shouldMarkAnUnpayableWithdrawalAsPaidOnlyIfItsObstaclesAreConfirmed() throws Exception {
        final Operator una = Operator.enrol("una", OperatorRole.TREASURY);
        final long id = withdraw(20, "waiting");
        final String payment = "'ID': '" + id + "', '--completed': 'wire-4'";

        assertThat(una.get("withdrawals")).anySatisfy(row -> assertThat(row.toString())
                .contains(
                        "\"id\":\"" + id + "\"",
                        "\"payable\":false,\"ending\":\"never-payable\",\"obstacles\":[\"the check is waiting\"]"));
        assertThat(una.perform("end-withdrawal", payment).errorCode()).isEqualTo("CONFIRMATION_NEEDED");

        exchange.execute("INSERT INTO held_items (kind, item, reason, detail) VALUES ('withdrawal', '%d', '', '')"
                .formatted(id));
        final String obstacles = "Not payable: the payment is a held item; the check is waiting";
        assertThat(una.perform("end-withdrawal", payment + ", 'confirmed': 'Not payable: the check is waiting'")
                        .errorCode())
                .isEqualTo("CONFIRMATION_NEEDED");
        assertThat(una.perform("end-withdrawal", payment + ", 'confirmed': '" + obstacles + "'")
                        .text("result"))
                .contains("is completed");
        assertThat(una.get("audit").toString())
                .contains("confirmed the payment of withdrawal " + id + ". " + obstacles);
    }

    @Test
    @Slow
    void shouldNeitherOfferNorRefundAWithdrawalWhosePaymentAwaitsApproval() throws Exception {
        final Operator ava = Operator.enrol("ava", OperatorRole.TREASURY);
        final long id = withdraw(500, "accepted");
        final long other = withdraw(500, "accepted");
        final String payment = "'ID': '%d', '--completed': 'wire-6'";
        final String first =
                ava.perform("end-withdrawal", payment.formatted(id)).text("waiting");

        assertThat(listed(ava, id)).contains("\"payable\":false", "it has been marked as paid");
        assertThat(ava.perform("end-withdrawal", "'ID': '" + id + "', '--failed': 'true', '--unpaid': 'true'")
                        .error())
                .contains("has been marked as paid");
        assertThat(ava.perform("end-withdrawal", payment.formatted(other)).error())
                .contains("withdrawal " + id + " is already marked as paid by the reference");

        ava.post("actions/refuse", "{\"id\": " + first + "}");
        assertThat(listed(ava, id)).contains("\"payable\":true", "may-be-paid");

        final String second =
                ava.perform("end-withdrawal", payment.formatted(id)).text("waiting");
        assertThat(Operator.enrol("bo", OperatorRole.TREASURY)
                        .post("actions/approve", "{\"id\": " + second + "}")
                        .text("result"))
                .contains("is completed");
    }

    @Test
    @Slow
    void shouldStopAWithdrawalWhoseRefundAwaitsApproval() throws Exception {
        final Operator cy = Operator.enrol("cy", OperatorRole.TREASURY);
        final long id = withdraw(500, "accepted");
        final String request = cy.perform(
                        "end-withdrawal", "'ID': '" + id + "', '--failed': 'true', '--unpaid': 'true'")
                .text("waiting");

        assertThat(listed(cy, id)).contains("\"payable\":false", "it has been cancelled or refused");
        assertThat(Operator.enrol("di", OperatorRole.TREASURY)
                        .post("actions/approve", "{\"id\": " + request + "}")
                        .text("result"))
                .contains("has failed");
    }

    @Test
    @Slow
    void shouldGiveTheCustomerTheWholeReasonOfARefusal() throws Exception {
        final long id = withdraw(20, "waiting");
        final String reason =
                "Имя получателя не совпадает с владельцем счёта. ".repeat(6).strip();

        Operator.enrol("eli", OperatorRole.TREASURY).post("actions/perform", """
                {"action": "checks", "values": {"WHAT": "withdrawal", "WHICH": "%d", "--refuse": "true"},
                 "reason": "%s"}""".formatted(id, reason));

        await().until(() ->
                exchange.number("SELECT max(withdrawal_id) FROM withdrawals WHERE reason = '" + reason + "'") == id);
    }

    @Test
    @Slow
    void shouldNotApproveAPaymentThatHasBecomeUnpayable() throws Exception {
        final long id = withdraw(500, "accepted");
        final String request = Operator.enrol("vic", OperatorRole.TREASURY)
                .perform("end-withdrawal", "'ID': '" + id + "', '--completed': 'wire-5'")
                .text("waiting");
        exchange.execute("UPDATE withdrawal_checks SET state = 'refused' WHERE withdrawal_id = " + id);

        assertThat(Operator.enrol("wes", OperatorRole.TREASURY)
                        .post("actions/approve", "{\"id\": " + request + "}")
                        .body()
                        .toString())
                .contains("its effect has changed", "Not payable: it has been cancelled or refused");

        final Operator xia = Operator.enrol("xia", OperatorRole.TREASURY);
        xia.post("actions/refuse", "{\"id\": " + request + "}");
        assertThat(listed(xia, id)).doesNotContain("it has been marked as paid");
    }

    @Test
    void shouldFindACustomerByEmailAndListTheirFills() throws Exception {
        exchange.trade(
                List.of(limitOrder(1001, 1, Side.SELL, 100 * ONE, ONE), limitOrder(1002, 1, Side.BUY, 100 * ONE, ONE)));
        exchange.execute("""
                INSERT INTO people.person (email, email_key, account)
                VALUES ('zoe@example.org', 'zoe@example.org', 1001)""");
        final Operator sue = Operator.enrol("sue", OperatorRole.SUPPORT);

        assertThat(sue.get("search?find=zoe").at("/hits/0/account").asText()).isEqualTo("1001");
        assertThat(sue.get("account/lists?account=1001&lists=fills").get("fills"))
                .hasSize(1);
    }

    @Test
    @Slow
    void shouldCloseAnAccountWithDustAndFlagMoneyThatReachesIt() throws Exception {
        final Operator kim = Operator.enrol("kim", OperatorRole.SUPPORT, OperatorRole.TREASURY);
        final Operator lee = Operator.enrol("lee", OperatorRole.SUPPORT);
        kim.perform("create-account", "'ACCOUNT': '1900'");
        kim.perform("adjust", "'ACCOUNT': '1900', 'ASSET': 'USD', 'AMOUNT': '0.00000001'");
        assertThat(kim.perform("close-account", "'ACCOUNT': '1002'").body().toString())
                .contains("still has money");
        assertThat(kim.perform("close-account", "'ACCOUNT': '1900'").body().toString())
                .contains("0.00000001 USD", "add --give-up-dust");

        final String closing = "'ACCOUNT': '1900', '--give-up-dust': 'true'";
        for (final String result :
                List.of("0.00000001 USD of account 1900 is moved to the house", "1900 is closed already")) {
            final String request =
                    "{\"id\": " + kim.perform("close-account", closing).text("waiting") + "}";
            assertThat(lee.post("actions/approve", request).body().toString()).contains(result);
        }
        assertThat(kim.get("account?account=1900").path("status").asText()).isEqualTo("closed");

        kim.perform("deposit", "'ACCOUNT': '1900', 'ASSET': 'USD', 'AMOUNT': '50', '--id': 'late wire'");
        await().untilAsserted(
                        () -> assertThat(kim.get("checks").path("closed-funds").toString())
                                .isEqualTo("[{\"account\":\"1900\",\"asset\":\"USD\",\"amount\":\"50\"}]"));
        assertThat(kim.post("actions/show", "{\"action\": \"statement\", \"values\": {\"ACCOUNT\": \"1900\"}}")
                        .text("effect"))
                .containsPattern("USD +0 +50");

        kim.perform("set-account", "'ACCOUNT': '1900', '--status': 'active'");
        await().until(() -> kim.get("checks").path("closed-funds").isEmpty());
    }

    @Test
    void shouldImportAnUploadedFileOnceItsTotalIsApproved(@TempDir final Path folder) throws Exception {
        final String rows = "account,amount,reference\n1002,60,Wire-A\n1002,60,Wire-B\n";
        final Path local = Files.writeString(folder.resolve("local.csv"), rows);
        final String request = """
                {"action": "import", "reason": "December",
                 "values": {"ASSET": "USD", "FILE": "%s", "--confirm": "true", "--credit": "true", "upload": "%s"}}""";
        final ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            out.write(rows.getBytes(StandardCharsets.UTF_8));
        }
        final String upload = Base64.getEncoder().encodeToString(packed.toByteArray());
        final Operator ida = Operator.enrol("ida", OperatorRole.TREASURY);

        assertThat(ida.post("actions/show", request.formatted(local, "")).body().toString())
                .as("the host's files are not read")
                .contains("cannot be unpacked");
        final RestResponse shown = ida.post("actions/show", request.formatted("december.csv", upload));
        final RestResponse asked = ida.post("actions/perform", request.formatted("december.csv", upload));
        final String approval = "{\"id\": " + asked.text("waiting") + "}";
        final Operator jon = Operator.enrol("jon", OperatorRole.TREASURY);
        assertThat(shown.body().at("/review/rows")).hasSize(2);
        assertThat(jon.post("actions/show-waiting", approval).body().path("review"))
                .isEqualTo(shown.body().path("review"));
        assertThat(Operator.enrol("joy", OperatorRole.SUPPORT)
                        .post("actions/show-waiting", approval)
                        .status())
                .isEqualTo(403);
        assertThat(jon.post("actions/approve", approval).text("result"))
                .startsWith("Credited 2 payments, 120 USD in all");

        await().untilAsserted(() -> assertThat(
                        ida.get("account/lists?account=1002&lists=deposits").toString())
                .contains("Wire-B", "Bank transfer"));
        for (final String sought : List.of("wirea", "RF06141002")) {
            assertThat(ida.get("search?find=" + sought).at("/hits/0/account").asText())
                    .isEqualTo("1002");
        }
        final String deposit = """
                {"action": "deposit", "values": {"ACCOUNT": "1002", "ASSET": "USD", "AMOUNT": "6", "--id": "WIRE A"}}
                """;
        assertThat(ida.post("actions/show", deposit).text("effect")).contains("is similar to \"Wire-A\"");
    }

    @Test
    void shouldKeepAnOperatorsRolesInANewInvitation() throws Exception {
        Operator.enrol("bea", OperatorRole.SUPPORT);

        assertThat(Operator.accept(inviteOnHost("bea")).roles()).isEqualTo("[viewer,support]");
        assertThatThrownBy(() -> inviteOnHost("bae")).hasMessageContaining("must name the roles");
    }

    @Test
    void shouldEndTheRolesThatAnInvitationOnTheHostLeavesOut() throws Exception {
        final Operator cal = Operator.enrol("cal", OperatorRole.SUPPORT, OperatorRole.TREASURY);
        final String request = cal.perform("adjust", "'ACCOUNT': '1002', 'ASSET': 'USD', 'AMOUNT': '500'")
                .text("waiting");
        final String earlier = inviteOnHost("cal", "--roles", "treasury,support,owner");

        final String later = inviteOnHost("cal", "--roles", "support,markets");

        assertThat(cal.roles()).isEqualTo("[viewer,support]");
        assertThat(open(earlier).errorCode()).isEqualTo("INVITATION_OVER");
        assertThat(Operator.enrol("cat", OperatorRole.TREASURY).approve(request).errorCode())
                .isEqualTo("NOT_FOUND");
        assertThat(cal.get("audit").toString())
                .contains("invited cal as support, markets", "ended approval " + request + " of cal");
        assertThat(Operator.accept(later).roles()).isEqualTo("[viewer,support,markets]");
    }

    @Test
    void shouldTakeARoleAwayAtOnceAndGiveOneOnlyWithApproval() throws Exception {
        final Operator dan = Operator.enrol("dan", OperatorRole.SUPPORT, OperatorRole.TREASURY);
        final Operator one = Operator.enrol("don", OperatorRole.OWNER);
        final Operator two = Operator.enrol("dot", OperatorRole.OWNER);
        final String stale = one.perform("set-roles", "'NAME': 'dan', 'ROLES': 'support,treasury,markets'")
                .text("waiting");

        final String request = one.perform("set-roles", "'NAME': 'dan', 'ROLES': 'treasury,markets'")
                .text("waiting");

        assertThat(dan.perform("kill-switch", "'ACCOUNT': '1002'").errorCode()).isEqualTo("ROLE_NEEDED");
        assertThat(dan.roles()).isEqualTo("[viewer,treasury]");
        assertThat(two.approve(stale).errorCode()).isEqualTo("NOT_FOUND");
        two.approve(request);
        assertThat(dan.roles()).isEqualTo("[viewer,markets,treasury]");
        one.perform("set-roles", "'NAME': 'dan', 'ROLES': 'viewer'");
        assertThat(dan.roles()).isEqualTo("[viewer]");
        assertThat(one.perform("set-roles", "'NAME': 'don', 'ROLES': 'viewer'").error())
                .contains("only another owner");
    }

    @Test
    void shouldEndARemovedOperatorsRequestsAndInvitations() throws Exception {
        final Operator eda = Operator.enrol("eda", OperatorRole.values());
        final Operator eve = Operator.enrol("eve", OperatorRole.values());
        final String request = eda.perform("adjust", "'ACCOUNT': '1002', 'ASSET': 'USD', 'AMOUNT': '500'")
                .text("waiting");
        final String link = eda.approve(eve.perform("invite", "'NAME': 'emil', 'ROLES': 'owner'")
                        .text("waiting"))
                .text("result");
        final String token = link.substring(link.indexOf('=') + 1);
        assertThat(open(token).status()).isEqualTo(200);
        exchange.execute("""
                INSERT INTO people.support_request (account, kind, email, asked_by, approved_by)
                VALUES (1002, 'email', 'thief@example.org', 'eda', 'eve'), (1003, 'close', NULL, 'eve', NULL)""");

        assertThat(eve.perform("remove-operator", "'NAME': 'eda'").text("result"))
                .isEqualTo("eda is removed");

        assertThat(eda.send("GET", "session", null).errorCode()).isEqualTo("LOG_IN");
        assertThat(eve.approve(request).errorCode()).isEqualTo("NOT_FOUND");
        assertThat(open(token).errorCode()).isEqualTo("INVITATION_OVER");
        await().until(() ->
                exchange.number("SELECT min(account) FROM people.support_request WHERE ended_at IS NULL") == 1003);
    }

    @Test
    void shouldKeepAWithdrawalUnpayableThatARemovedOperatorHasMarkedAsPaid() throws Exception {
        final long id = withdraw(500, "accepted");
        final String request = Operator.enrol("fay", OperatorRole.TREASURY)
                .perform("end-withdrawal", "'ID': '" + id + "', '--completed': 'wire-7'")
                .text("waiting");
        final Operator fox = Operator.enrol("fox", OperatorRole.OWNER, OperatorRole.TREASURY);

        fox.perform("remove-operator", "'NAME': 'fay'");
        Operator.accept(inviteOnHost("fay", "--roles", "treasury"));

        assertThat(fox.approve(request).error()).contains("fay has lost the role");
        assertThat(listed(fox, id)).contains("\"payable\":false");
        fox.post("actions/refuse", "{\"id\": " + request + "}");
        assertThat(listed(fox, id)).contains("\"payable\":true");
    }

    @Test
    void shouldRecordRefusalsAndEndedSessions() throws Exception {
        final Operator gia = Operator.enrol("gia", OperatorRole.TREASURY);
        final Operator gus = Operator.enrol("gus", OperatorRole.OWNER);
        final String request = gia.perform("adjust", "'ACCOUNT': '1002', 'ASSET': 'USD', 'AMOUNT': '500'")
                .text("waiting");
        gus.approve(request);
        gia.perform("halt", "'SYMBOL': 'BTC/USD'");
        gia.post("session", "{\"name\": \"gia\", \"password\": \"correct horse battery\", \"code\": \"1\"}");
        gia.post("actions/refuse", "{\"id\": " + request + "}");
        gus.post("session/end", "{\"id\": " + gia.get("people").get("current") + "}");

        assertThat(gus.get("audit").toString())
                .containsSubsequence(
                        "ended gia's session",
                        "rejected approval " + request + " of gia",
                        "right password, but a wrong or used code",
                        "tried halt",
                        "tried to give approval " + request + " of gia",
                        "this needs the role treasury",
                        "Adjust account 1002 by");
    }

    @Test
    void shouldRefuseACostAboveTheFeeInTheReview() throws Exception {
        final String payment = """
                {"action": "end-withdrawal", "values": {"ID": "%d", "--completed": "wire-8", "--network-fee": "1.01"}}
                """.formatted(withdraw(20, "accepted"));

        assertThat(Operator.enrol("hal", OperatorRole.TREASURY)
                        .post("actions/show", payment)
                        .body()
                        .toString())
                .contains("between 0 and the withdrawal's fee of 1 USD");
    }

    private static String inviteOnHost(final String... arguments) throws IOException {
        return exchange.inviteOnHost(dataDir, arguments).replaceFirst(".*#invitation=", "");
    }

    private static RestResponse open(final String token) {
        return rest.call(Operator.request("POST", "invitation", "{\"token\": \"" + token + "\"}"));
    }

    /** Requests a withdrawal, records its check, and returns its id. */
    private static long withdraw(final long dollars, final String check) throws SQLException {
        exchange.trade(List.of(requestWithdrawal(1001, USD, dollars * ONE, "DE03")));
        final long id = exchange.number("SELECT max(withdrawal_id) FROM withdrawals");
        exchange.decide(id, check);
        return id;
    }

    private static String listed(final Operator operator, final long withdrawal) throws Exception {
        return operator.get("withdrawals")
                .valueStream()
                .filter(row -> row.path("id").asLong() == withdrawal)
                .findFirst()
                .orElseThrow()
                .toString();
    }

    private static String dollarsOf(final JsonNode account) {
        return account.get("balances")
                .valueStream()
                .filter(balance -> balance.path("asset").asText().equals("USD"))
                .findFirst()
                .orElseThrow()
                .path("available")
                .asText();
    }

    /** A logged-in operator's session cookie. */
    private record Operator(String cookie) {
        static Operator enrol(final String name, final OperatorRole... roles) throws IOException, InterruptedException {
            return accept(exchange.invite(name, roles));
        }

        static Operator accept(final String token) throws IOException, InterruptedException {
            final String body = "{\"token\": \"%s\", \"password\": \"correct horse battery\", \"code\": \"%s\"}"
                    .formatted(token, OneTimeCodes.codeAt(exchange.secretOf(token), Instant.now()));
            final HttpResponse<String> response = rest.callRaw(request("POST", "invitation/accept", body));
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
            return new Operator(
                    response.headers().firstValue("Set-Cookie").orElseThrow().replaceAll(";.*", ""));
        }

        JsonNode get(final String path) {
            final RestResponse response = send("GET", path, null);
            assertThat(response.status()).as(response.body().toString()).isEqualTo(200);
            return response.body();
        }

        RestResponse post(final String path, final String body) {
            return send("POST", path, body);
        }

        /** Requests an action, whose values are JSON fields in single quotes. */
        RestResponse perform(final String action, final String values) {
            final String wish = "{'action': '" + action + "', 'values': {" + values + "}, 'reason': 'asked'}";
            return post("actions/perform", wish.replace('\'', '"'));
        }

        RestResponse approve(final String id) {
            return post("actions/approve", "{\"id\": " + id + "}");
        }

        String roles() {
            return get("session").get("roles").toString().replace("\"", "");
        }

        RestResponse send(final String method, final String path, final String body) {
            return rest.call(request(method, path, body).with("Cookie", cookie));
        }

        private static RestRequest request(final String method, final String path, final String body) {
            return RestRequest.of(method, "/api/" + path, body).with("X-Desk", "1");
        }
    }
}
