package io.unidatum.exchange.drills.mishap;

import static io.unidatum.exchange.drills.mishap.MishapAsset.ONE;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;

/** Every payout, sweep and gas funding waits until the node has accepted its replacement, and is then mined itself. */
final class LostReplacement implements Mishap {
    private static final long FIRST_ACCOUNT = 1_001;
    private static final long SECOND_ACCOUNT = 1_003;

    private final MishapAsset token;
    private final EvmChain chain;
    private final CongestedPool pool;

    LostReplacement(final Stage stage) throws IOException {
        token = stage.token();
        chain = new EvmChain(stage, node -> this::respond, token);
        pool = new CongestedPool(chain.node()::response, CongestedPool.Winner.FIRST_VERSION);
    }

    @Override
    public String promise() {
        return "each withdrawal is paid once when first versions are mined after their replacements";
    }

    @Override
    public Chain chain() {
        return chain;
    }

    @Override
    public void prepare(final Customers customers) throws IOException {
        customers.deposit(FIRST_ACCOUNT, token, 1_000 * ONE);
        customers.awaitSweep(FIRST_ACCOUNT, token);
    }

    @Override
    public void strike(final Customers customers) throws IOException {
        pool.congest();
        customers.withdraw(FIRST_ACCOUNT, token, 400 * ONE);
        customers.deposit(SECOND_ACCOUNT, token, 2_000 * ONE);
        customers.awaitCredits();
        customers.withdraw(SECOND_ACCOUNT, token, 1_900 * ONE);
        customers.await("a payout and a gas funding are replaced", () -> pool.replacements() >= 2);
    }

    @Override
    public void end() throws IOException {
        pool.drain();
    }

    private ObjectNode respond(final String method, final Object... parameters) throws IOException {
        return pool.respond(method, parameters);
    }
}
