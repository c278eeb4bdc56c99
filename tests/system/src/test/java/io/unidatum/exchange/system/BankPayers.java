package io.unidatum.exchange.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.driver.RestResponse;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A clerk and a custodian who pay whatever their lists call payable, each id once. They pay and report in later steps
 * than they list, so anything can happen in between. Each leaves out only the other's asset.
 */
final class BankPayers {
    static final String CLERKS_ASSET = "NOK";
    static final String CUSTODIANS_ASSET = "CHF";

    private static final Duration TIMEOUT = Duration.ofSeconds(120);

    private final RunningExchange exchange;
    private final List<Long> accounts;
    private final Set<String> taken = new HashSet<>();
    private final Deque<Payment> toPay = new ArrayDeque<>();
    private final Deque<Payment> toReport = new ArrayDeque<>();
    private final List<Payment> paid = new ArrayList<>();

    record Payment(String withdrawal, boolean isCustodians) {}

    BankPayers(final RunningExchange exchange, final List<Long> accounts) {
        this.exchange = exchange;
        this.accounts = accounts;
    }

    /** Reads both lists, takes up their new withdrawals, and returns the ids of all that they call payable. */
    List<String> list() {
        final List<Payment> listed = new ArrayList<>();
        for (final JsonNode row : custodian("GET", "withdrawals", null).body().path("withdrawals")) {
            if (accounts.contains(row.path("account").asLong())
                    && !row.path("asset").asText().equals(CLERKS_ASSET)) {
                listed.add(new Payment(row.path("withdrawal_id").asText(), true));
            }
        }
        for (final long account : accounts) {
            SharedExchange.admin(exchange, "withdrawals", Long.toString(account))
                    .lines()
                    .takeWhile(line -> !line.startsWith("Warning"))
                    .filter(line -> line.matches("\\d+ .*") && !line.contains(CUSTODIANS_ASSET))
                    .forEach(line -> listed.add(new Payment(line.split(" ")[0], false)));
        }
        listed.stream().filter(each -> taken.add(each.withdrawal())).forEach(toPay::add);
        return listed.stream().map(Payment::withdrawal).toList();
    }

    /** Makes the oldest payment that was listed. Returns false if there is none. */
    boolean pay() {
        final Payment payment = toPay.poll();
        return payment != null && paid.add(payment) && toReport.add(payment);
    }

    /** Reports the oldest payment that was made, which the exchange must accept. Returns false if there is none. */
    boolean report() {
        final Payment payment = toReport.poll();
        if (payment == null) {
            return false;
        }
        final String id = payment.withdrawal();
        if (payment.isCustodians()) {
            final RestResponse response = custodian("POST", "withdrawals/" + id, "{\"status\":\"completed\"}");
            assertThat(response.isOk()).as(response.error()).isTrue();
        } else {
            SharedExchange.admin(exchange, "end-withdrawal", id, "--completed", "wire-once-" + id);
        }
        return true;
    }

    /** Has the custodian confirm each cancel that it is asked about, unless it has taken that withdrawal up. */
    void confirmCancels() {
        for (final JsonNode row : custodian("GET", "cancels", null).body().path("withdrawals")) {
            final String id = row.path("withdrawal_id").asText();
            assertThat(row.path("asset").asText()).isEqualTo(CUSTODIANS_ASSET);
            if (taken.add(id)) {
                custodian("POST", "withdrawals/" + id, "{\"status\":\"failed\",\"reason\":\"cancelled\"}");
            }
        }
    }

    /** Has the clerk state that a withdrawal is unpaid, unless a payer has taken it up. */
    void confirmUnpaid(final String id) {
        if (taken.add(id)) {
            SharedExchange.admin(exchange, "end-withdrawal", id, "--failed", "--unpaid");
        }
    }

    long payments(final String withdrawal) {
        return paid.stream()
                .filter(each -> each.withdrawal().equals(withdrawal))
                .count();
    }

    /** Asks the two ledger adapters in turn until the active one has answered. */
    private RestResponse custodian(final String method, final String resource, final String body) {
        final AtomicInteger attempts = new AtomicInteger();
        return await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .ignoreException(UncheckedIOException.class)
                .until(
                        () -> CustodianClient.call(exchange, attempts.getAndIncrement() % 2, method, resource, body),
                        response -> !response.isTransient());
    }
}
