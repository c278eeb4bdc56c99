package io.unidatum.exchange.drills.probe;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;

/** Sends ether to a customer's deposit address, and waits until it is credited. */
final class DepositActivity implements Activity {
    static final String PATH = "/account/deposits";
    static final String ASSET = "ETH";
    /** One deposit covers many withdrawals, so that they do not depend on later deposits. */
    static final BigDecimal AMOUNT = new BigDecimal("5");

    private final List<String> transactions = new CopyOnWriteArrayList<>();
    private final Customer customer;
    private final EthereumDevnet chain;

    DepositActivity(final Customer customer, final EthereumDevnet chain) {
        this.customer = customer;
        this.chain = chain;
    }

    static BigInteger wei(final BigDecimal ether) {
        return ether.movePointRight(18).toBigIntegerExact();
    }

    @Override
    public void perform(final String id) throws IOException, InterruptedException, TimeoutException {
        final String address = customer.get("/account/deposit-address?asset=" + ASSET)
                .required("address")
                .asText();
        final String transaction = chain.pay(address, wei(AMOUNT));
        transactions.add(transaction);
        customer.awaitStatus(PATH, "transaction_id", transaction, "credited");
    }

    @Override
    public void audit(final Verdict verdict) throws IOException, InterruptedException {
        verdict.check(
                "deposit: each transaction was credited once",
                Expectations.of(transactions).violations(Customer.column(credited(customer), "transaction_id")));
    }

    /** Returns a customer's credited deposits of ether. */
    static List<JsonNode> credited(final Customer customer) throws IOException, InterruptedException {
        return Customer.withStatus(customer.list(PATH), "credited").stream()
                .filter(deposit -> deposit.path("asset").asText().equals(ASSET))
                .toList();
    }
}
