package io.unidatum.exchange.apitests.retries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.retries.RetryClient.Attempt;
import io.unidatum.exchange.apitests.retries.RetryClient.Response;
import io.unidatum.exchange.apitests.retries.RetryClient.Status;
import io.unidatum.exchange.apitests.retries.RetryClient.Trader;
import io.unidatum.exchange.apitests.retries.RetryClient.Write;
import io.unidatum.exchange.apitests.retries.RetryExchange.Protocol;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.protocol.fix.session.FixPurpose;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Repeats every write over every protocol that has it, in five situations. Each case has its own account. */
@Slow
class RetryRuleTest {
    /**
     * The documented result of the second attempt. "In window" covers a lost response, a resend before the response,
     * and a resend at another gateway. Cancels and amendments of the spot API have no id of their own.
     */
    private static final String RULES = """
            protocols    | writes                                             | in window | late     | after a cancel
            REST WS      | RESTING_ORDER OCO OTOCO                            | REPLAYED  | REFUSED  | REPLAYED
            REST WS      | AMEND CANCEL CANCEL_LIST                           | REPLAYED  | REFUSED  | REPLAYED
            REST WS      | FILLED_ORDER BRACKET BATCH MASS_CANCEL PROTECTION  | REPLAYED  | EXECUTED | REPLAYED
            REST         | TRANSFER WITHDRAWAL                                | REPLAYED  | REPLAYED | REPLAYED
            REST         | QUOTES TIMER KILL_SWITCH                           | REPLAYED  | EXECUTED | REPLAYED
            REST         | RENAME LIMITS                                      | REPLAYED  | EXECUTED | REPLAYED
            REST         | SUB_ACCOUNT                                        | REPLAYED  | REFUSED  | REPLAYED
            BINARY       | RESTING_ORDER FILLED_ORDER OCO BRACKET OTOCO BATCH | REPLAYED  | REFUSED  | REPLAYED
            BINARY       | AMEND CANCEL CANCEL_LIST QUOTES TIMER PROTECTION   | REPLAYED  | REFUSED  | REPLAYED
            BINARY       | MASS_CANCEL KILL_SWITCH                            | REPLAYED  | REFUSED  | REPLAYED
            FIX          | RESTING_ORDER FILLED_ORDER BRACKET AMEND           | REPLAYED  | REPLAYED | REPLAYED
            FIX          | OCO OTOCO                                          | REPLAYED  | REPLAYED | EXECUTED
            FIX          | CANCEL CANCEL_LIST                                 | REPLAYED  | REFUSED  | REPLAYED
            FIX          | MASS_CANCEL                                        | REPLAYED  | EXECUTED | REPLAYED
            SPOT SPOT_WS | RESTING_ORDER OCO OTOCO                            | REPLAYED  | REFUSED  | EXECUTED
            SPOT SPOT_WS | FILLED_ORDER BRACKET                               | REPLAYED  | EXECUTED | REPLAYED
            SPOT SPOT_WS | REPLACE                                            | REPLAYED  | REFUSED  | REFUSED
            SPOT SPOT_WS | AMEND CANCEL CANCEL_LIST                           | REFUSED   | REFUSED  | REFUSED
            SPOT SPOT_WS | MASS_CANCEL                                        | EXECUTED  | EXECUTED | EXECUTED
            """;

    private static RetryExchange exchange;

    @BeforeAll
    static void start() {
        exchange = new RetryExchange();
    }

    @AfterAll
    static void stop() {
        CloseHelper.quietClose(exchange);
    }

    /**
     * All cases come from one factory so that the late retries run last, because the cluster's clock cannot be set
     * back.
     */
    @TestFactory
    List<DynamicTest> shouldKeepEachProtocolsRetryRule() {
        final List<Row> rows =
                RULES.lines().skip(1).flatMap(RetryRuleTest::parse).toList();
        final List<DynamicTest> tests = new ArrayList<>();
        for (final Row row : rows) {
            tests.add(dynamicTest(row + ": sent once", row::sendOnce));
            tests.add(dynamicTest(row + ": response lost", row::loseResponse));
            tests.add(dynamicTest(row + ": resent early", row::resendEarly));
            tests.add(dynamicTest(row + ": resent at another gateway", row::resendElsewhere));
            tests.add(dynamicTest(row + ": id reused after a cancel", row::reuseAfterCancel));
        }
        tests.add(dynamicTest("FIX list in doubt until the window has passed", RetryRuleTest::passWindowInDoubt));
        rows.forEach(row -> tests.add(dynamicTest(row + ": resent late", row::resendLate)));
        return tests;
    }

    private static Stream<Row> parse(final String line) {
        final String[] cells = line.split(" +\\| ");
        final Rule rule = new Rule(Status.valueOf(cells[2]), Status.valueOf(cells[3]), Status.valueOf(cells[4]));
        return Stream.of(cells[0].split(" ")).flatMap(protocol -> Stream.of(cells[1].split(" "))
                .map(write -> new Row(Protocol.valueOf(protocol), Write.valueOf(write), rule)));
    }

    private static void passWindowInDoubt() {
        final Trader trader = exchange.trader(Protocol.FIX, Write.OCO);
        final EdgeGateway impatient = exchange.gateway(Duration.ofSeconds(1));
        try (FixRetryClient client = new FixRetryClient(impatient.fixPort(FixPurpose.ORDERS), trader.account())) {
            final Supplier<Response> response;
            exchange.holdDisk(true);
            try {
                response = client.send(Write.OCO, Attempt.FIRST);
                client.flush();
                // Wait for a later order to time out, which implies that the order list has timed out too.
                assertThat(new RestClient(impatient.restPort())
                                .order("buy", "1", "50")
                                .code())
                        .isEqualTo("IN_DOUBT");
                client.flush();
            } finally {
                exchange.holdDisk(false);
            }
            await().until(() -> exchange.state(trader, Write.OCO).contains("[new, new]"));
            exchange.passRetryWindow();

            assertThat(response.get().text()).contains("|431=3|");
        }
    }

    private record Rule(Status inWindow, Status late, Status afterCancel) {}

    private static final class Row {
        private final Protocol protocol;
        private final Write write;
        private final Rule rule;
        private Trader lateTrader;
        private String executedOnce;

        Row(final Protocol protocol, final Write write, final Rule rule) {
            this.protocol = protocol;
            this.write = write;
            this.rule = rule;
        }

        void sendOnce() throws IOException {
            lateTrader = exchange.trader(protocol, write);
            final String before = exchange.state(lateTrader, write);
            sendFirst(lateTrader);
            executedOnce = exchange.state(lateTrader, write);
            assertThat(executedOnce).isNotEqualTo(before);
        }

        void loseResponse() throws IOException {
            final Trader trader = exchange.trader(protocol, write);
            try (RetryClient client = exchange.connect(protocol, exchange.first, trader)) {
                client.send(write, Attempt.FIRST);
                await().until(() -> exchange.state(trader, write), executedOnce::equals);
            }
            assertSecondAttempt(trader, exchange.first, Attempt.RETRY, rule.inWindow());
        }

        void resendEarly() throws IOException {
            final Trader trader = exchange.trader(protocol, write);
            try (RetryClient client = exchange.connect(protocol, exchange.first, trader)) {
                final Supplier<Response> first = client.send(write, Attempt.FIRST);
                final Supplier<Response> second = client.send(write, Attempt.RETRY);

                // Either attempt may be the one that is executed.
                assertThat(List.of(first.get(), second.get()))
                        .filteredOn(response -> response.status() == Status.REFUSED)
                        .hasSizeLessThanOrEqualTo(rule.inWindow() == Status.REPLAYED ? 0 : 1);
            }
            assertThat(exchange.state(trader, write)).isEqualTo(executedOnce);
        }

        void resendElsewhere() throws IOException {
            final Trader trader = exchange.trader(protocol, write);
            sendFirst(trader);
            assertSecondAttempt(trader, exchange.second, Attempt.RETRY, rule.inWindow());
        }

        void reuseAfterCancel() throws IOException {
            final Trader trader = exchange.trader(protocol, write);
            sendFirst(trader);
            assertThat(exchange.rest(trader.account())
                            .delete("/api/v1/orders?all=true")
                            .status())
                    .isEqualTo(200);

            final Response response = assertSecondAttempt(trader, exchange.first, Attempt.REUSE, rule.afterCancel());

            if (rule.afterCancel() == Status.EXECUTED) {
                assertSecondAttempt(trader, exchange.second, Attempt.RETRY, rule.inWindow());
            } else if (List.of(Write.OCO, Write.BRACKET, Write.OTOCO).contains(write)) {
                assertThat(response.text()).as("a closed list").doesNotContain("\"new\"", "EXECUTING", "|431=3|");
            }
        }

        void resendLate() throws IOException {
            assertSecondAttempt(lateTrader, exchange.first, Attempt.RETRY, rule.late());
        }

        private void sendFirst(final Trader trader) throws IOException {
            final Response response = send(trader, exchange.first, Attempt.FIRST);
            assertThat(response.status()).as("%s: %s", this, response).isIn(Status.EXECUTED, Status.ACCEPTED);
        }

        private Response assertSecondAttempt(
                final Trader trader, final EdgeGateway gateway, final Attempt attempt, final Status expected)
                throws IOException {
            if (write == Write.MASS_CANCEL) {
                // Place a new order, so that a second execution of the mass cancel would have a visible effect.
                assertThat(exchange.rest(trader.account())
                                .order("buy", "1", "50")
                                .status())
                        .isEqualTo(201);
            }
            final String before = exchange.state(trader, write);
            final Response response = send(trader, gateway, attempt);
            final String after = exchange.state(trader, write);

            final Status byEffect = after.equals(before) ? Status.REPLAYED : Status.EXECUTED;
            assertThat(response.status() == Status.ACCEPTED ? byEffect : response.status())
                    .as("%s: %s", this, response)
                    .isEqualTo(expected);
            if (expected != Status.EXECUTED) {
                assertThat(after).isEqualTo(before);
            }
            return response;
        }

        private Response send(final Trader trader, final EdgeGateway gateway, final Attempt attempt)
                throws IOException {
            try (RetryClient client = exchange.connect(protocol, gateway, trader)) {
                return client.send(write, attempt).get();
            }
        }

        @Override
        public String toString() {
            return protocol + " " + write;
        }
    }
}
