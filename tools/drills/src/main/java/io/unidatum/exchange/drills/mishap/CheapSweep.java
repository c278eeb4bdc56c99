package io.unidatum.exchange.drills.mishap;

import static io.unidatum.exchange.drills.mishap.MishapAsset.ONE;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.anvil.Responder;
import java.io.IOException;
import java.math.BigInteger;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The base fee rises above what a waiting sweep offers, and stays there. The node then fails for a moment, and a
 * withdrawal needs the sweep's money. Only an exchange that still knows the sweep's price can outbid it.
 */
final class CheapSweep implements Mishap {
    private static final long ACCOUNT = 1_001;
    private static final BigInteger HIGH_BASE_FEE = BigInteger.valueOf(20_000_000_000L);

    /** More than a client repeats one call, so that a whole step of the exchange fails. */
    private static final int FAILED_CALLS = 6;

    private final MishapAsset coin;
    private final EvmChain chain;
    private final CongestedPool pool;
    private final AtomicInteger failuresLeft = new AtomicInteger();

    CheapSweep(final Stage stage) throws IOException {
        coin = stage.coin();
        chain = new EvmChain(stage, node -> this::respond, coin);
        pool = new CongestedPool(chain.node()::response, CongestedPool.Winner.REPLACEMENT);
    }

    @Override
    public String promise() {
        return "a sweep that has become too cheap is replaced, also after a failed request";
    }

    @Override
    public Chain chain() {
        return chain;
    }

    @Override
    public void prepare(final Customers customers) {
        pool.congest();
    }

    @Override
    public void strike(final Customers customers) throws IOException {
        customers.deposit(ACCOUNT, coin, 100 * ONE);
        customers.await("the sweep is sent", () -> !pool.isEmpty());
        pool.admit();
        chain.holdBaseFee(HIGH_BASE_FEE);
        failuresLeft.set(FAILED_CALLS);
        customers.withdraw(ACCOUNT, coin, 50 * ONE);
    }

    private ObjectNode respond(final String method, final Object... parameters) throws IOException {
        return "eth_getBlockByNumber".equals(method) && failuresLeft.getAndUpdate(left -> Math.max(0, left - 1)) > 0
                ? Responder.error(Responder.SERVER_ERROR, "request timed out")
                : pool.respond(method, parameters);
    }
}
