package io.unidatum.exchange.drills.mishap;

import static io.unidatum.exchange.drills.mishap.MishapAsset.ONE;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.math.BigInteger;

/** As on an OP Stack chain, receipts report half of each fee as an operator fee, and only the rest as gas. */
final class OperatorFee implements Mishap {
    private static final long ACCOUNT = 1_001;
    private static final String GAS_PRICE = "effectiveGasPrice";

    private final MishapAsset coin;
    private final EvmChain chain;

    OperatorFee(final Stage stage) throws IOException {
        coin = stage.coin();
        chain = new EvmChain(stage, node -> this::respond, coin);
    }

    @Override
    public String promise() {
        return "a deposit after a sweep is credited on a chain with an operator fee";
    }

    @Override
    public Chain chain() {
        return chain;
    }

    @Override
    public void prepare(final Customers customers) throws IOException {
        customers.deposit(ACCOUNT, coin, ONE);
        customers.awaitCredits();
    }

    @Override
    public void strike(final Customers customers) throws IOException {
        customers.awaitSweep(ACCOUNT, coin);
        customers.deposit(ACCOUNT, coin, ONE);
        customers.withdraw(ACCOUNT, coin, ONE / 2);
    }

    private ObjectNode respond(final String method, final Object... parameters) throws IOException {
        final ObjectNode response = chain.node().response(method, parameters);
        for (final JsonNode receipt : response.findParents(GAS_PRICE)) {
            final BigInteger price = number(receipt.path(GAS_PRICE));
            final BigInteger operators = price.shiftRight(1);
            ((ObjectNode) receipt)
                    .put(GAS_PRICE, hex(price.subtract(operators)))
                    .put("l1Fee", "0x0")
                    .put("operatorFeeScalar", "0x0")
                    .put("operatorFeeConstant", hex(operators.multiply(number(receipt.path("gasUsed")))));
        }
        return response;
    }

    private static BigInteger number(final JsonNode hex) {
        return new BigInteger(hex.asText().substring(2), 16);
    }

    private static String hex(final BigInteger number) {
        return "0x" + number.toString(16);
    }
}
