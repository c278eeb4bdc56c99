package io.unidatum.exchange.cli.page;

import static io.unidatum.exchange.cli.page.PageExchange.ONE;
import static io.unidatum.exchange.fixtures.cluster.TestCommands.limitOrder;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import io.unidatum.exchange.driver.RestResponse;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.testing.Slow;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Cases of {@link PageApiTest} for finding, correcting, crediting and closing customers' accounts. */
abstract class ApiAccountCases extends ApiCases {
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
    void shouldQueryOverConnectionsThatStayOpen() throws Exception {
        final String lastQuery = """
                SELECT coalesce(max(extract(epoch FROM query_start) * 1e6), 0)::bigint FROM pg_stat_activity
                WHERE datname = current_database() AND application_name = 'exchange-checks'""";
        final Operator pam = Operator.enrol("pam", OperatorRole.SUPPORT);

        for (final String page : List.of("search?find=1001", "checks", "revenue", "status")) {
            final long before = exchange.number(lastQuery);
            pam.get(page);
            assertThat(exchange.number(lastQuery)).as(page).isGreaterThan(before);
        }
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

    private static String dollarsOf(final JsonNode account) {
        return account.get("balances")
                .valueStream()
                .filter(balance -> balance.path("asset").asText().equals("USD"))
                .findFirst()
                .orElseThrow()
                .path("available")
                .asText();
    }
}
