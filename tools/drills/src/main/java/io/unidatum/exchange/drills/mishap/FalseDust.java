package io.unidatum.exchange.drills.mishap;

import static io.unidatum.exchange.drills.mishap.MishapAsset.ONE;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;

/**
 * A stranger sends less than the minimum to a customer's address, through a contract that anvil's tracer reports as
 * paying twice. The customer then deposits tokens there, and withdraws more than the wallets have without them.
 */
final class FalseDust implements Mishap {
    private static final long ACCOUNT = 1_001;
    private static final BigInteger DUST_WEI = BigInteger.TEN.pow(13);
    private static final String CONTRACT = "0x" + "d0".repeat(20);

    /** Forwards its ether to the address, and self-destructs with itself as the beneficiary. */
    private static final String CODE = "0x5f5f5f5f3473%s5af15030ff";

    private final MishapAsset token;
    private final EvmChain chain;

    FalseDust(final Stage stage) throws IOException {
        token = stage.token();
        chain = new EvmChain(stage, stage.coin(), token);
    }

    @Override
    public String promise() {
        return "a tiny false deposit does not keep tokens at their address";
    }

    @Override
    public Chain chain() {
        return chain;
    }

    @Override
    public void prepare(final Customers customers) throws IOException {
        final String address = customers.address(ACCOUNT, token);
        chain.node().call("anvil_setCode", CONTRACT, CODE.formatted(address.substring(2)));
    }

    @Override
    public void strike(final Customers customers) throws IOException {
        final String id = chain.node().send(CONTRACT, DUST_WEI, "");
        final JsonNode trace = chain.node().call("debug_traceTransaction", id, Map.of("tracer", "callTracer"));
        final String address = customers.address(ACCOUNT, token);
        final List<String> recipients = trace.findValuesAsText("to");
        if (recipients.stream().filter(address::equalsIgnoreCase).count() != 2) {
            throw new IllegalStateException("this anvil does not trace the payment twice: " + trace);
        }
        customers.deposit(ACCOUNT, token, 50_000 * ONE);
        customers.awaitCredits();
        customers.withdraw(ACCOUNT, token, 40_000 * ONE);
    }
}
