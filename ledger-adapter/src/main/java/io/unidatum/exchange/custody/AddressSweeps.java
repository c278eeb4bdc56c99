package io.unidatum.exchange.custody;

import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.PaymentRequest;
import io.unidatum.exchange.network.Price;
import io.unidatum.exchange.network.ethereum.EthereumPayments;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Brings credited deposits from their addresses into the wallets, on networks like Ethereum. An address that has tokens
 * gets ether for its fee first. Not thread safe.
 */
final class AddressSweeps {
    /** In one step. */
    private static final int PAGE = 8;

    /** Rollups take a fee besides gas, which no estimate tells: this part of {@code fee_limit} is left for it. */
    private static final BigInteger PARTS_OF_LIMIT = BigInteger.valueOf(1_000);

    private static final String UNSWEPT = """
            SELECT account_id, asset FROM network_deposits
            WHERE network = ? AND state = 'credited' AND swept_height IS NULL AND (account_id, asset) > (?, ?)
            GROUP BY account_id, asset ORDER BY account_id, asset LIMIT\s""" + PAGE;

    /** What is not certain yet, or was refused, stays where it is. */
    private static final String STAYS = """
            SELECT coalesce(sum(units - missing_units), 0) FROM network_deposits
            WHERE network = ? AND account_id = ? AND asset = ? AND state IN ('seen', 'small', 'due', 'unclaimed')""";

    private static final String SWEPT = """
            UPDATE network_deposits SET swept_height = s.height FROM (SELECT ?::text AS name, ?::bigint AS height) s
            WHERE network = s.name AND account_id = ? AND asset = ? AND state = 'credited' AND swept_height IS NULL""";

    private static final Unswept FIRST = new Unswept(0, "");

    private final NetworkSession session;
    private final NetworkSettings settings;
    private final OpenPayments payments;
    private final EthereumPayments node;
    private final Map<Integer, Sent> sent = new HashMap<>();
    private Unswept last = FIRST;

    /** Sends a deposit address ether for its fee. */
    @FunctionalInterface
    interface Fees {
        /** Returns why not; null if it is on its way. */
        String send(int account, BigInteger units) throws SQLException, NodeException;
    }

    AddressSweeps(final NetworkSession session, final OpenPayments payments, final EthereumPayments node) {
        this.session = session;
        settings = session.settings();
        this.payments = payments;
        this.node = node;
    }

    /** Whether some addresses have not had their turn in this round. */
    boolean isUnderWay() {
        return !last.equals(FIRST);
    }

    /** Each step goes on where the last one ended, so that an address that is frozen holds up no other. */
    void doWork(final Head head, final Fees fees) throws SQLException, NodeException {
        final List<Unswept> page = session.list(
                UNSWEPT, row -> new Unswept(row.getInt(1), row.getString(2)), (long) last.account(), last.asset());
        last = page.size() < PAGE ? FIRST : page.get(PAGE - 1);
        for (final Unswept each : page) {
            final NetworkAsset asset = settings.asset(each.asset());
            final String obstacle = asset == null ? null : sweep(each.account(), asset, head, fees);
            if (obstacle != null) {
                session.waits(
                        "sweep " + each,
                        each.asset() + " stays at the address of account " + each.account() + ": " + obstacle);
            }
        }
    }

    /** Returns why the asset stays at the address; null if there is nothing to tell. */
    private String sweep(final int account, final NetworkAsset asset, final Head head, final Fees fees)
            throws SQLException, NodeException {
        final String address = session.own().deposit(account);
        final long nonce = node.nonce(address, head.height());
        final Sent before = sent.get(account);
        if (before != null && before.nonce() < nonce) {
            // What it has left of the fee stays: otherwise the next one would take away the fee of a token.
            sent.remove(account);
            markSwept(account, before.asset(), before.fee(), head);
            return null;
        }
        final long nowMs = System.currentTimeMillis();
        if (isWaiting(address, before, nowMs)) {
            return null;
        }
        final PaymentRequest request = request(account, asset, nonce, head);
        if (request.units.signum() > 0) {
            try {
                final Price now =
                        node.price(address, session.own().wallets().get(request.wallet), asset, request.units);
                request.price = before == null ? now : now.orAbove(before.price());
            } catch (final NodeException ex) {
                return ex.getMessage();
            }
        }
        request.units = request.units.subtract(heldBack(request, asset));
        if (isWorthItsFee(request, asset)) {
            return send(request, asset, head, fees, nowMs);
        }
        if (before == null) {
            markSwept(account, asset, BigInteger.ZERO, head);
        }
        return null;
    }

    /** Whether the address's last sweep may still get into a block, or ether for its fee is on its way. */
    private boolean isWaiting(final String address, final Sent before, final long nowMs) {
        return before != null && nowMs - before.timeMs() < TimeUnit.SECONDS.toMillis(settings.replaceAfterS())
                || payments.unmined().stream()
                        .anyMatch(payment -> payment.outputs().get(0).address().equals(address));
    }

    /** For all that can be moved, without a price yet. */
    private PaymentRequest request(final int account, final NetworkAsset asset, final long nonce, final Head head)
            throws SQLException, NodeException {
        final PaymentRequest request = payments.request();
        request.account = account;
        request.wallet = account % session.own().wallets().size();
        request.nonce = nonce;
        request.asset = asset.asset();
        request.units = movable(account, asset, head);
        return request;
    }

    private BigInteger fee(final PaymentRequest request) {
        return request.price.total().add(settings.feeLimitUnits().divide(PARTS_OF_LIMIT));
    }

    /** The coin pays for its own sweep; a token cannot. */
    private BigInteger heldBack(final PaymentRequest request, final NetworkAsset asset) {
        return asset.contract() == null ? fee(request) : BigInteger.ZERO;
    }

    /** What is left of a fee is not worth another one: the next deposit brings it along. */
    private static boolean isWorthItsFee(final PaymentRequest request, final NetworkAsset asset) {
        return request.units.signum() > 0
                && (asset.contract() != null || request.units.compareTo(request.price.total()) >= 0);
    }

    /** Sends the sweep, or first the ether that a token lacks for it; returns why not, or null. */
    private String send(
            final PaymentRequest request, final NetworkAsset asset, final Head head, final Fees fees, final long nowMs)
            throws SQLException, NodeException {
        final BigInteger missing = fee(request).subtract(movable(request.account, settings.coin(), head));
        if (asset.contract() != null && missing.signum() > 0) {
            // Half as much again, in case the price rises meanwhile.
            return fees.send(
                    request.account,
                    missing.add(request.price.total().shiftRight(1)).min(settings.feeLimitUnits()));
        }
        final String obstacle = payments.sweep(request);
        if (obstacle == null) {
            sent.put(request.account, new Sent(request.nonce, asset, request.price, heldBack(request, asset), nowMs));
        }
        return obstacle;
    }

    /** Only if the address really has nothing left but some of a fee: a sweep can fail, or miss a deposit. */
    private void markSwept(final int account, final NetworkAsset asset, final BigInteger fee, final Head head)
            throws SQLException, NodeException {
        if (movable(account, asset, head).subtract(fee).compareTo(asset.units(asset.minimum())) < 0) {
            session.change(SWEPT, head.height(), (long) account, asset.asset());
        }
    }

    private BigInteger movable(final int account, final NetworkAsset asset, final Head head)
            throws SQLException, NodeException {
        final BigDecimal stays = session.list(STAYS, row -> row.getBigDecimal(1), (long) account, asset.asset())
                .get(0);
        return node.balance(session.own().deposit(account), asset, head.height())
                .subtract(stays.toBigInteger());
    }

    private record Unswept(int account, String asset) {}

    /** A sweep that is on its way, and what was held back of the asset for its fee. */
    private record Sent(long nonce, NetworkAsset asset, Price price, BigInteger fee, long timeMs) {}
}
