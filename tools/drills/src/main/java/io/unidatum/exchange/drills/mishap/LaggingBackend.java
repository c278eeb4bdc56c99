package io.unidatum.exchange.drills.mishap;

import static io.unidatum.exchange.drills.mishap.MishapAsset.ONE;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.anvil.Responder;
import java.io.IOException;
import java.util.Map;
import java.util.Random;

/**
 * Many customers have tokens that are too few to sweep. One simulated transfer in ten reaches a server behind the load
 * balancer that lacks the block, which looks like a freeze to whoever takes any error for an answer.
 */
final class LaggingBackend implements Mishap {
    private static final long FIRST_ACCOUNT = 1_011;
    private static final int ACCOUNTS = 30;
    private static final int CALLS_PER_ERROR = 10;

    /** A pause takes two runs in one term of the adapter, and the other faults spoil some. */
    private static final int RECONCILIATIONS = 8;

    private final MishapAsset token;
    private final EvmChain chain;
    private final Random random = new Random(1);
    private volatile boolean isLagging;

    LaggingBackend(final Stage stage) throws IOException {
        token = stage.token();
        chain = new EvmChain(stage, node -> this::respond, token);
    }

    @Override
    public String promise() {
        return "\"header not found\" does not count as a freeze";
    }

    @Override
    public Chain chain() {
        return chain;
    }

    @Override
    public void prepare(final Customers customers) throws IOException {
        for (int i = 0; i < ACCOUNTS; i++) {
            customers.deposit(FIRST_ACCOUNT + i, token, 15 * ONE);
        }
        customers.awaitCredits();
    }

    @Override
    public void strike(final Customers customers) {
        isLagging = true;
        customers.awaitReconciliations(RECONCILIATIONS);
        customers.withdraw(FIRST_ACCOUNT, token, 10 * ONE);
    }

    @Override
    public void end() {
        isLagging = false;
    }

    private ObjectNode respond(final String method, final Object... parameters) throws IOException {
        final boolean isSimulationAtABlock = "eth_call".equals(method)
                && ((Map<?, ?>) parameters[0]).containsKey("from")
                && !"latest".equals(parameters[1]);
        return isLagging && isSimulationAtABlock && random.nextInt(CALLS_PER_ERROR) == 0
                ? Responder.error(Responder.SERVER_ERROR, "header not found")
                : chain.node().response(method, parameters);
    }
}
