package io.unidatum.exchange.drills.mishap;

import static io.unidatum.exchange.drills.mishap.DecoinChain.DEC;
import static io.unidatum.exchange.drills.mishap.MishapAsset.ONE;

import io.unidatum.exchange.drills.exchange.DecoinNode;
import java.io.IOException;

/**
 * A stranger's DEC transfer has its timestamp in milliseconds. The node mines it with an honest deposit, and can never
 * serve that block. Another such transfer goes to a customer, whose history the node then cannot serve either.
 */
final class MillisecondTimestamp implements Mishap {
    private static final long ACCOUNT = 1_001;
    private static final long DUSTED_ACCOUNT = 1_002;
    private static final String STRANGER = "DEC" + "57".repeat(20);

    private final DecoinChain chain;

    MillisecondTimestamp(final Stage stage) {
        chain = new DecoinChain(stage.exchange().decoin());
    }

    @Override
    public String promise() {
        return "DEC deposits go on after a block that the node cannot serve";
    }

    @Override
    public Chain chain() {
        return chain;
    }

    @Override
    public void prepare(final Customers customers) throws IOException {
        customers.deposit(ACCOUNT, DEC, ONE);
        customers.awaitCredits();
    }

    @Override
    public void strike(final Customers customers) throws IOException {
        final DecoinNode node = chain.node();
        final long nowMs = System.currentTimeMillis();
        final String deposit = node.sign(customers.address(ACCOUNT, DEC), 2 * ONE, nowMs / 1_000);
        final String betweenStrangers = node.sign(STRANGER, 1, nowMs);
        final String dustedAddress = customers.address(DUSTED_ACCOUNT, DEC);
        final String dust = node.sign(dustedAddress, 1, nowMs);
        node.fault("mining=false");
        try {
            node.submit(deposit);
            customers.claims().addDeposit(ACCOUNT, DEC, 2 * ONE);
            node.submit(betweenStrangers);
        } finally {
            node.fault("mining=true");
        }
        awaitFunds(customers, STRANGER);
        node.submit(dust);
        awaitFunds(customers, dustedAddress);
        customers.deposit(DUSTED_ACCOUNT, DEC, 3 * ONE);
        customers.withdraw(ACCOUNT, DEC, ONE);
    }

    private void awaitFunds(final Customers customers, final String address) {
        customers.await(
                "the stranger's transfer is mined",
                () -> chain.node().get("/balance/" + address).path("balance").asDouble() > 0);
    }
}
