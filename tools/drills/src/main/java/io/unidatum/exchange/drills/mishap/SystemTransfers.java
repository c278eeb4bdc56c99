package io.unidatum.exchange.drills.mishap;

import static io.unidatum.exchange.drills.mishap.MishapAsset.ONE;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;

/** Strangers use Arbitrum's bridge. Its node traces the ether that the system moves as a call of type INVALID. */
final class SystemTransfers implements Mishap {
    private static final long ACCOUNT = 1_001;
    private static final String BRIDGE = "0x%040x".formatted(0x64);
    private static final int STRANGERS = 3;

    private final MishapAsset coin;
    private final EvmChain chain;

    SystemTransfers(final Stage stage) throws IOException {
        coin = stage.coin();
        chain = new EvmChain(stage, node -> this::respond, coin);
    }

    @Override
    public String promise() {
        return "strangers' bridge transactions make no work for operators";
    }

    @Override
    public Chain chain() {
        return chain;
    }

    @Override
    public void prepare(final Customers customers) {
        // The strangers need nothing from the exchange.
    }

    @Override
    public void strike(final Customers customers) throws IOException {
        for (int i = 0; i < STRANGERS; i++) {
            chain.pay(BRIDGE, coin, ONE);
        }
        // Its credit shows that the strangers' blocks have been read.
        customers.deposit(ACCOUNT, coin, ONE);
    }

    private ObjectNode respond(final String method, final Object... parameters) throws IOException {
        final ObjectNode response = chain.node().response(method, parameters);
        if (method.startsWith("debug_trace")) {
            for (final JsonNode call : response.findParents("to")) {
                if (BRIDGE.equals(call.path("to").asText())) {
                    ((ObjectNode) call)
                            .putArray("calls")
                            .addObject()
                            .put("type", "INVALID")
                            .put("from", BRIDGE)
                            .put("to", "0x%040x".formatted(0))
                            .put("value", call.path("value").asText())
                            .put("gas", "0x0")
                            .put("input", "0x");
                }
            }
        }
        return response;
    }
}
