package io.unidatum.exchange.drills.mishap;

import static io.unidatum.exchange.drills.mishap.Asset.ONE;
import static io.unidatum.exchange.drills.mishap.DecoinChain.DEC;

import io.unidatum.exchange.drills.exchange.DecoinNode;
import java.io.IOException;

/** A stranger's DEC transfer has its timestamp in milliseconds. The node mines it, and can never serve that block. */
final class MillisecondTimestamp implements Mishap {
    private static final long ACCOUNT = 1_001;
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
        node.paySigned(STRANGER, 1, System.currentTimeMillis());
        customers.await(
                "the stranger's transfer is mined",
                () -> node.get("/balance/" + STRANGER).path("balance").asDouble() > 0);
        customers.deposit(ACCOUNT, DEC, 2 * ONE);
        customers.withdraw(ACCOUNT, DEC, ONE);
    }
}
