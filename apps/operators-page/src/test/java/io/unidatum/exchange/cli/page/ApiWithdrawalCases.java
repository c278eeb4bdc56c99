package io.unidatum.exchange.cli.page;

import static io.unidatum.exchange.cli.page.PageExchange.ONE;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.USD;
import static io.unidatum.exchange.fixtures.cluster.TestCommands.requestWithdrawal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import io.unidatum.exchange.testing.Slow;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Cases of {@link PageApiTest} for how withdrawals are paid, stopped and refused. */
abstract class ApiWithdrawalCases extends ApiCases {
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
}
