package io.unidatum.exchange.drills.probe;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.driver.RestResponse;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeoutException;

/** Withdraws ether, each time to a new address, whose balance therefore shows how often the withdrawal was paid. */
final class WithdrawalActivity implements Activity {
    static final String PATH = "/account/withdrawals";

    private static final BigDecimal AMOUNT = new BigDecimal("0.01");
    private static final int ADDRESS_LENGTH = 20;

    private final Expectations requests = new Expectations();
    private final List<String> addresses = new CopyOnWriteArrayList<>();
    private final Customer customer;
    private final EthereumDevnet chain;

    WithdrawalActivity(final Customer customer, final EthereumDevnet chain) {
        this.customer = customer;
        this.chain = chain;
    }

    @Override
    public void perform(final String id) throws IOException, InterruptedException, TimeoutException {
        final String address = newAddress();
        final ObjectNode request = RestApi.object()
                .put("asset", DepositActivity.ASSET)
                .put("amount", AMOUNT.toPlainString())
                .put("address", address);
        addresses.add(address);
        requests.onSent(address);
        final RestApi.Answer answer = customer.post(PATH, request, id);
        final RestResponse response = answer.response();
        // A refusal leaves the key unused, so it does not decide the outcome of the other attempts.
        if (answer.attempts() > 1 && response.status() / 100 != 2) {
            throw new IOException("one of " + answer.attempts() + " attempts was refused: " + response);
        }
        requests.onResponse(address, response);
        customer.awaitStatus(PATH, "withdrawal_id", response.text("withdrawal_id"), "completed");
    }

    @Override
    public void audit(final Verdict verdict) throws IOException, InterruptedException {
        final List<JsonNode> all = customer.list(PATH);
        final List<String> completed = Customer.column(Customer.withStatus(all, "completed"), "address").stream()
                .map(address -> address.toLowerCase(Locale.ROOT))
                .toList();
        verdict.check("withdrawal: each acknowledged request was completed once", requests.violations(completed));
        verdict.check(
                "withdrawal: none is open or has failed",
                all.size() == completed.size(),
                completed.size() + " of " + all.size() + " are completed");
        verdict.check("withdrawal: the chain shows one payment for each", wrongPayments(completed));

        final BigDecimal deposited = DepositActivity.AMOUNT.multiply(
                BigDecimal.valueOf(DepositActivity.credited(customer).size()));
        final BigDecimal expected = deposited.subtract(AMOUNT.multiply(BigDecimal.valueOf(completed.size())));
        final BigDecimal balance = customer.balance(DepositActivity.ASSET);
        verdict.check(
                "withdrawal: the balance equals deposits less withdrawals",
                balance.compareTo(expected) == 0,
                balance + " instead of " + expected);
    }

    private List<String> wrongPayments(final List<String> completed) throws IOException {
        final List<String> wrong = new ArrayList<>();
        for (final String address : addresses) {
            final BigInteger expected = completed.contains(address) ? DepositActivity.wei(AMOUNT) : BigInteger.ZERO;
            final BigInteger paid = chain.balance(address, false);
            if (!paid.equals(expected)) {
                wrong.add(address + " has " + paid + " wei instead of " + expected);
            }
        }
        return wrong;
    }

    private static String newAddress() {
        final byte[] address = new byte[ADDRESS_LENGTH];
        ThreadLocalRandom.current().nextBytes(address);
        return "0x" + HexFormat.of().formatHex(address);
    }
}
