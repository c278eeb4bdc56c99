package io.unidatum.exchange.network.ethereum;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.network.AsyncRequest;
import io.unidatum.exchange.network.JsonRpc;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.NodeException.Kind;
import io.unidatum.exchange.network.Price;
import java.math.BigInteger;
import java.net.URI;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.function.Function;

/**
 * Prices and simulates payments on one EVM node. Gas is estimated each time, since forks change its costs. A failed
 * execution does not say whose fault it is, so the cause is isolated with a control call that differs in one respect,
 * such as the recipient. Blocks for a bounded time. Thread safe.
 */
public final class EthereumPayments {
    /** A margin on gas estimates, since a contract may need more gas by the time the transaction is mined. */
    private static final int GAS_PERCENT = 125;

    /**
     * Limits gas to this multiple of an ordinary payment, so that a recipient cannot run costly code at our expense.
     */
    private static final int MAX_GAS_FACTOR = 10;

    private static final int PERCENT = 100;
    private static final int HEX = 16;
    private static final int ADDRESS_BYTES = 20;

    /** The maximum bit length of a gas estimate, which prevents overflow in calculations. */
    private static final int MAX_GAS_BITS = 48;

    private static final String REFUSED = "the network refuses to pay this address";
    private static final SecureRandom RANDOM = new SecureRandom();

    private final JsonRpc node;
    private final EthereumBalances balances;

    /** Creates a client without contacting the node. */
    public EthereumPayments(final URI url) {
        node = new JsonRpc(url);
        balances = new EthereumBalances(url);
    }

    /** Returns an address's balance after a recent block, in the asset's smallest units. */
    public BigInteger balance(final String address, final NetworkAsset asset, final long height) throws NodeException {
        return balances.at(address, asset, height);
    }

    /** Returns the first nonce of an address that no transaction in a block or in the node's mempool uses. */
    public long pendingNonce(final String address) throws NodeException {
        return Quantity.readLong(
                node.call("eth_getTransactionCount", address, "pending").asText());
    }

    /** Returns an address's next nonce after a recent block. */
    public long nonce(final String address, final long height) throws NodeException {
        return Quantity.readLong(node.call("eth_getTransactionCount", address, Quantity.of(height))
                .asText());
    }

    /**
     * Prices a transfer between the exchange's own addresses. The sender need not have the fee yet.
     *
     * @throws NodeException that is definite if the transfer would fail.
     */
    public Price price(final String sender, final String recipient, final NetworkAsset asset, final BigInteger units)
            throws NodeException {
        final Call call = new Call(sender, recipient, asset, units);
        return price(controlled(() -> estimate(call.fields()), () -> intrinsicGas(call), NodeException::getMessage));
    }

    /** Returns the current price for a gas limit. */
    public Price price(final long gas) throws NodeException {
        final BigInteger priority = Quantity.read(node.call("eth_maxPriorityFeePerGas"));
        final JsonNode newest = node.call("eth_getBlockByNumber", "latest", false);
        // Double the base fee. This covers about six consecutive full blocks, each of which raises it by 12.5%.
        final BigInteger base = Quantity.read(newest.path("baseFeePerGas")).shiftLeft(1);
        return new Price(gas, base.add(priority), priority);
    }

    /**
     * Prices a payment to a customer, and simulates it with that price and gas limit, which contracts can read.
     *
     * @param feeLimit the maximum total fee; a higher price is returned without a simulation.
     * @throws NodeException that is definite, with a message for the customer, if the recipient is at fault; or
     *     permanent if this sender cannot make the payment now, as when it is frozen or the token is paused.
     */
    public Price payoutPrice(
            final String sender,
            final String recipient,
            final NetworkAsset asset,
            final BigInteger units,
            final BigInteger feeLimit)
            throws NodeException {
        final Call call = new Call(sender, recipient, asset, units);
        final Baseline baseline = baseline(call);
        final Price price = price(payoutGas(call, baseline));
        if (price.total().compareTo(feeLimit) > 0) {
            return price;
        }
        final Price control = new Price(Math.max(price.gas(), baseline.gas()), price.maxFee(), price.priorityFee());
        return controlled(() -> simulate(call, price), () -> simulate(baseline.call(), control), failure -> REFUSED);
    }

    /**
     * Estimates the gas limit for replacing a signed payment. If the payment would now fail, returns the intrinsic gas,
     * because it must still be mined to consume its nonce. So it does if the node refuses to estimate the payment.
     */
    public long replacementGas(
            final String sender, final String recipient, final NetworkAsset asset, final BigInteger units)
            throws NodeException {
        final Call call = new Call(sender, recipient, asset, units);
        try {
            return payoutGas(call, baseline(call));
        } catch (final NodeException ex) {
            if (ex.isTransient()) {
                throw ex;
            }
            return intrinsicGas(call);
        }
    }

    private long payoutGas(final Call call, final Baseline baseline) throws NodeException {
        final long gas = controlled(
                () -> estimate(call.fields()), () -> estimate(baseline.call().fields()), failure -> REFUSED);
        if (gas > baseline.gas() * MAX_GAS_FACTOR) {
            throw NodeException.definite("paying this address takes too much gas");
        }
        // The recipient may empty its token balance first, and writing to a zero balance costs more gas.
        return call.asset().contract() == null ? gas : Math.max(gas, baseline.gas());
    }

    /** Estimates a payment to an unused address, which is the most expensive ordinary payment. */
    private Baseline baseline(final Call call) throws NodeException {
        try {
            final Call toUnused = call.to(unusedAddress());
            return new Baseline(toUnused, estimate(toUnused.fields()));
        } catch (final NodeException ex) {
            if (ex.isTransient() || call.asset().contract() == null) {
                throw ofControl(ex);
            }
            // Fall back to a self-transfer, because some tokens can be sent only to addresses on their issuer's
            // allowlist.
            final Call toSelf = call.to(call.sender());
            return new Baseline(toSelf, control(() -> estimate(toSelf.fields())));
        }
    }

    /**
     * Estimates the gas for a transaction of the same size that runs no code. On rollups, this varies with the L1 gas
     * price.
     */
    private long intrinsicGas(final Call call) throws NodeException {
        final Map<String, Object> fields = call.fields();
        fields.put("to", unusedAddress());
        fields.put("value", "0x0");
        return estimate(fields);
    }

    private long estimate(final Map<String, Object> fields) throws NodeException {
        final BigInteger gas = Quantity.read(node.call("eth_estimateGas", fields));
        if (gas.signum() == 0 || gas.bitLength() > MAX_GAS_BITS) {
            throw new NodeException("the node at " + node.place() + " gives an impossible estimate", Kind.MALFORMED);
        }
        return gas.longValue() * GAS_PERCENT / PERCENT;
    }

    private Price simulate(final Call call, final Price price) throws NodeException {
        final Map<String, Object> fields = call.fields();
        fields.put("gas", Quantity.of(price.gas()));
        fields.put("maxFeePerGas", "0x" + price.maxFee().toString(HEX));
        fields.put("maxPriorityFeePerGas", "0x" + price.priorityFee().toString(HEX));
        final JsonNode result = node.call("eth_call", fields, "latest");
        if (!result.asText().startsWith("0x")) {
            throw new NodeException("the node at " + node.place() + " gives no result of a call", Kind.MALFORMED);
        }
        if (call.asset().contract() != null && result.asText().matches("0x0{64}")) {
            throw NodeException.definite("the token's transfer returns false");
        }
        return price;
    }

    /**
     * Sends a request. If its execution fails, sends the control request to rule out a general failure, and then sends
     * the request again, since the state may have changed in between. Only a second failed execution is definite.
     */
    private static <T> T controlled(
            final AsyncRequest.Request<T> request,
            final AsyncRequest.Request<?> control,
            final Function<NodeException, String> reason)
            throws NodeException {
        try {
            return request.send();
        } catch (final NodeException ex) {
            if (!ex.isDefinite()) {
                throw ex;
            }
        }
        control(control);
        try {
            return request.send();
        } catch (final NodeException ex) {
            throw ex.isDefinite() ? NodeException.definite(reason.apply(ex)) : ex;
        }
    }

    private static <T> T control(final AsyncRequest.Request<T> request) throws NodeException {
        try {
            return request.send();
        } catch (final NodeException ex) {
            throw ofControl(ex);
        }
    }

    /** If an ordinary payment fails too, the question about the recipient remains unanswered. */
    private static NodeException ofControl(final NodeException failure) {
        return failure.isDefinite() ? NodeException.permanent(failure.getMessage()) : failure;
    }

    /** Returns a random address. Anyone could fund a fixed one, which would lower the baseline gas estimate. */
    private static String unusedAddress() {
        final byte[] bytes = new byte[ADDRESS_BYTES];
        RANDOM.nextBytes(bytes);
        return "0x" + HexFormat.of().formatHex(bytes);
    }

    private record Baseline(Call call, long gas) {}

    private record Call(String sender, String recipient, NetworkAsset asset, BigInteger units) {
        Call to(final String other) {
            return new Call(sender, other, asset, units);
        }

        Map<String, Object> fields() {
            final Map<String, Object> fields = new HashMap<>();
            fields.put("from", sender);
            fields.put("to", asset.contract() == null ? recipient : asset.contract());
            fields.put("value", "0x" + (asset.contract() == null ? units : BigInteger.ZERO).toString(HEX));
            fields.put("data", "0x" + HexFormat.of().formatHex(EthereumTransfer.data(recipient, asset, units)));
            return fields;
        }
    }
}
