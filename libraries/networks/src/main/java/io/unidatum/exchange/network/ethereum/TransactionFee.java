package io.unidatum.exchange.network.ethereum;

import io.unidatum.exchange.network.NodeException;
import java.math.BigInteger;
import java.util.Set;

/**
 * Computes what a transaction cost its sender. No receipt states the total, and each family of chains adds charges of
 * its own, so {@code exchange test-network} compares this formula with the senders' balances. Blobs are
 * left out, since the exchange sends none.
 */
final class TransactionFee {
    /** The fields of a receipt that the formula reads. */
    static final Set<String> FIELDS = Set.of(
            "gasUsed",
            "effectiveGasPrice",
            "l1Fee",
            "operatorFeeScalar",
            "operatorFeeConstant",
            "daFootprintGasScalar");

    private static final BigInteger ISTHMUS_DIVISOR = BigInteger.valueOf(1_000_000);
    private static final BigInteger JOVIAN_FACTOR = BigInteger.valueOf(100);

    private TransactionFee() {}

    static BigInteger of(final StreamedFields receipt) throws NodeException {
        final BigInteger gas = receipt.number("gasUsed").multiply(receipt.numberOrZero("effectiveGasPrice"));
        // Rollups also charge for the data that they publish on Ethereum.
        return gas.add(receipt.numberOrZero("l1Fee")).add(operatorFee(receipt));
    }

    /** The OP Stack's upgrade Jovian changed the scalar's unit, and added the field that tells its receipts apart. */
    private static BigInteger operatorFee(final StreamedFields receipt) throws NodeException {
        final BigInteger scaled = receipt.number("gasUsed").multiply(receipt.numberOrZero("operatorFeeScalar"));
        final BigInteger variable =
                receipt.has("daFootprintGasScalar") ? scaled.multiply(JOVIAN_FACTOR) : scaled.divide(ISTHMUS_DIVISOR);
        return variable.add(receipt.numberOrZero("operatorFeeConstant"));
    }
}
