package io.unidatum.exchange.custody.payments;

import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.Payment;
import io.unidatum.exchange.network.ethereum.EthereumPayments;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tells what the payout wallets of an EVM network hold, and which of them can send. Nothing may be sent to an address
 * that cannot send it on. The nodes are asked once for each block. Not thread safe.
 */
final class WalletStates {
    private final NetworkSettings settings;
    private final List<String> wallets;
    private final OpenPayments payments;
    private final List<EthereumPayments> nodes;
    private final FreezeCheck freezes;
    private final Map<List<String>, BigInteger> balances = new HashMap<>();
    private final Map<List<String>, Boolean> frozen = new HashMap<>();
    private final Map<String, Long> nonces = new HashMap<>();

    /** The numbers of refused payments for whose wallets other work waits. That work asks again each round. */
    private final Set<Long> inTheWay = new HashSet<>();

    private Head knownAt;

    WalletStates(final NetworkSession session, final OpenPayments payments, final List<EthereumPayments> nodes) {
        settings = session.settings();
        wallets = session.own().wallets();
        this.payments = payments;
        this.nodes = nodes;
        freezes = new FreezeCheck(settings, session.own());
    }

    /**
     * Returns the wallets that are neither frozen nor held up by a refused payment. One that the nodes refuse to
     * simulate is left out too, and the refusal is thrown only if no other remains.
     */
    List<Integer> senders(final NetworkAsset asset, final Head head) throws NodeException {
        final List<Integer> senders = new ArrayList<>();
        NodeException refusal = null;
        for (int wallet = 0; wallet < wallets.size(); wallet++) {
            try {
                if (unmined(wallet).stream().noneMatch(payments::isRefused)
                        && !isFrozen(wallets.get(wallet), asset, head)) {
                    senders.add(wallet);
                }
            } catch (final NodeException ex) {
                if (ex.isTransient()) {
                    throw ex;
                }
                refusal = ex;
            }
        }
        if (senders.isEmpty() && refusal != null) {
            needHeldUpWallets();
            throw refusal;
        }
        return senders;
    }

    /** Returns the senders whose keys nobody else seems to use. */
    List<Integer> receivers(final NetworkAsset asset, final Head head) throws NodeException {
        final List<Integer> receivers = new ArrayList<>();
        for (final int wallet : senders(asset, head)) {
            final List<Payment> unmined = unmined(wallet);
            final long next = unmined.isEmpty() ? 0 : nonce(wallets.get(wallet), head);
            if (unmined.stream().noneMatch(payment -> payment.nonce() < next)) {
                receivers.add(wallet);
            }
        }
        return receivers;
    }

    /** Asks for the wallets that refused payments hold up, and returns whether there are any. */
    boolean needHeldUpWallets() {
        inTheWay.clear();
        payments.unmined().stream()
                .filter(payment -> !OpenPayments.isSweep(payment) && payments.isRefused(payment))
                .forEach(payment -> inTheWay.add(payment.number()));
        return !inTheWay.isEmpty();
    }

    /** Whether a later payment or other work waits for a refused payment's wallet. */
    boolean isInTheWay(final Payment payment) {
        return inTheWay.contains(payment.number())
                || unmined(payment.wallet()).stream().anyMatch(other -> other.nonce() > payment.nonce());
    }

    /** Whether a node proves that an address cannot send a token, because it is frozen or the token is paused. */
    boolean isFrozen(final String address, final NetworkAsset asset, final Head head) throws NodeException {
        if (asset.contract() == null) {
            return false;
        }
        forgetBefore(head);
        final List<String> key = List.of(address, asset.asset());
        if (!frozen.containsKey(key)) {
            frozen.put(key, freezes.isFrozen(address, asset, balance(address, asset, head), head.height()));
        }
        return frozen.get(key);
    }

    boolean hasFees(final int wallet, final Head head) throws NodeException {
        return spare(wallet, settings.coin(), head).signum() >= 0;
    }

    /** Returns a wallet's free balance, less its gas reserve. */
    BigInteger spare(final int wallet, final NetworkAsset asset, final Head head) throws NodeException {
        return free(wallet, asset, head)
                .subtract(asset.contract() == null ? settings.feeLimitUnits() : BigInteger.ZERO);
    }

    /** Returns a wallet's balance, less its unmined payments and their fees. */
    BigInteger free(final int wallet, final NetworkAsset asset, final Head head) throws NodeException {
        BigInteger free = balance(wallets.get(wallet), asset, head);
        for (final Payment payment : unmined(wallet)) {
            final Payment.Output output = payment.outputs().get(0);
            free = free.subtract(output.asset().equals(asset.asset()) ? output.units() : BigInteger.ZERO)
                    .subtract(asset.contract() == null ? payment.fee() : BigInteger.ZERO);
        }
        return free;
    }

    /** Returns the lowest nonce that any node reports for an address, since one that is too high would leave a gap. */
    long nonce(final String address, final Head head) throws NodeException {
        forgetBefore(head);
        if (!nonces.containsKey(address)) {
            long lowest = Long.MAX_VALUE;
            for (final EthereumPayments node : nodes) {
                lowest = Math.min(lowest, node.nonce(address, head.height()));
            }
            nonces.put(address, lowest);
        }
        return nonces.get(address);
    }

    List<Payment> unmined(final int wallet) {
        return payments.unmined().stream()
                .filter(payment -> payment.wallet() == wallet)
                .toList();
    }

    private BigInteger balance(final String address, final NetworkAsset asset, final Head head) throws NodeException {
        forgetBefore(head);
        final List<String> key = List.of(address, asset.asset());
        if (!balances.containsKey(key)) {
            balances.put(key, nodes.get(0).balance(address, asset, head.height()));
        }
        return balances.get(key);
    }

    private void forgetBefore(final Head head) {
        if (!head.equals(knownAt)) {
            balances.clear();
            frozen.clear();
            nonces.clear();
            knownAt = head;
        }
    }
}
