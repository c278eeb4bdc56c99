package io.unidatum.exchange.network.ethereum;

import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.JsonRpc;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.Payment;
import java.net.URI;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The outcome of a withdrawal's payment, as agreed by all nodes of its network. */
public enum PaymentOutcome {
    /** The payment was mined and did not revert. */
    EXECUTED,

    /**
     * The payment reverted in a confirmed block, or an empty transfer took its place there. Its nonce is used, so no
     * other version can be mined.
     */
    REVERTED,

    UNKNOWN;

    private static final Set<String> RECEIPT = Set.of("status", "blockNumber");

    /** Queries every node. Blocks for a bounded time. */
    public static PaymentOutcome of(final NetworkSettings network, final Payment payment) throws NodeException {
        final Set<PaymentOutcome> outcomes = EnumSet.noneOf(PaymentOutcome.class);
        for (final URI node : network.nodes()) {
            outcomes.add(at(new JsonRpc(node, network), network, payment));
        }
        return outcomes.size() == 1 ? outcomes.iterator().next() : UNKNOWN;
    }

    private static PaymentOutcome at(final JsonRpc node, final NetworkSettings network, final Payment payment)
            throws NodeException {
        for (final String id : payment.ids()) {
            final Optional<StreamedFields> receipt;
            try {
                receipt = node.call(
                        StreamedFields.nullable(parser -> StreamedFields.read(parser, RECEIPT)),
                        "eth_getTransactionReceipt",
                        id);
            } catch (final NodeException ex) {
                if (ex.isTooLarge()) {
                    return EXECUTED;
                }
                throw ex;
            }
            if (receipt.isEmpty()) {
                continue;
            }
            final Payment.Output output = payment.outputs().get(0);
            final boolean isEmpty = output.leftOut()
                    && id.equals(payment.ids().get(payment.ids().size() - 1));
            if (!isEmpty && receipt.get().number("status").signum() != 0) {
                return EXECUTED;
            }
            final Head head = new Ethereum(network, node, List.of()).head();
            final long height = Quantity.readLong(receipt.get().text("blockNumber"));
            final boolean isConfirmed = network.confirmations(network.asset(output.asset()))
                    .areMet(head, height, output.withdrawal().amount());
            return isConfirmed ? REVERTED : UNKNOWN;
        }
        return UNKNOWN;
    }
}
