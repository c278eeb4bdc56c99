package io.unidatum.exchange.custody;

import io.unidatum.exchange.custody.SweepQueue.Unswept;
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
 * Sweeps credited deposits from their addresses into the hot wallets on EVM networks. An address that holds tokens is
 * first funded with ether for gas. Not thread safe.
 */
final class AddressSweeps {
    /** The native coin is swept once an address's balance is at least this multiple of the sweep's maximum fee. */
    private static final BigInteger MIN_FEES = BigInteger.TEN;

    /**
     * The delay before a sweep is retried starts at one round and doubles after each failure, at most this many times.
     * The longest delay is about five minutes.
     */
    private static final int MAX_DOUBLINGS = 5;

    /**
     * The maximum number of times that the retry delay doubles for sweeps that cost gas but moved nothing. The longest
     * delay is about a day.
     */
    private static final int MAX_COSTLY_DOUBLINGS = 13;

    /** Rollups charge a fee that gas estimates omit. {@code fee_limit} divided by this number is reserved for it. */
    private static final BigInteger ROLLUP_FEE_DIVISOR = BigInteger.valueOf(1_000);

    /** Sums the pending and refused deposits, which must not be swept. */
    private static final String UNSWEEPABLE = """
            SELECT coalesce(sum(units - missing_units), 0) FROM network_deposits
            WHERE network = ? AND account_id = ? AND asset = ? AND state IN ('seen', 'small', 'due', 'unclaimed')""";

    private static final String SWEPT = """
            UPDATE network_deposits SET swept_height = s.height FROM (SELECT ?::text AS name, ?::bigint AS height) s
            WHERE network = s.name AND account_id = ? AND asset = ? AND state = 'credited' AND swept_height IS NULL""";

    /** Finds an unverified deposit. It may be false, in which case the balance does not show how much was swept. */
    private static final String UNCHECKED = """
            SELECT 1 FROM network_deposits
            WHERE network = ? AND account_id = ? AND asset = ? AND state IN ('seen', 'due') LIMIT 1""";

    private final NetworkSession session;
    private final NetworkSettings settings;
    private final OpenPayments payments;
    private final EthereumPayments node;
    private final Map<Integer, Sent> sent = new HashMap<>();
    private final Map<Unswept, Backoff> backoffs = new HashMap<>();
    private final SweepQueue queue;
    private final ItemFailures failures;

    /** Sends a deposit address ether for its fee. */
    @FunctionalInterface
    interface Fees {
        /** Returns null if the funding was sent, or else the reason for the failure. */
        String send(int account, BigInteger units) throws SQLException, NodeException;
    }

    AddressSweeps(final NetworkSession session, final OpenPayments payments, final EthereumPayments node) {
        this.session = session;
        settings = session.settings();
        this.payments = payments;
        this.node = node;
        queue = new SweepQueue(session);
        failures = new ItemFailures(session);
    }

    /** Whether addresses remain to be processed in this round. */
    boolean isUnderWay() {
        return queue.isUnderWay();
    }

    /**
     * Records the amount that the hot wallets lack for a withdrawal, so that small deposits are also swept to cover it.
     */
    void need(final NetworkAsset asset, final BigInteger units) {
        queue.need(asset, units);
    }

    void doWork(final Head head, final Fees fees) throws SQLException, NodeException {
        if (!queue.isUnderWay()) {
            backoffs.values().removeIf(backoff -> queue.round() - backoff.untilRound() > 1 << MAX_COSTLY_DOUBLINGS);
            for (final Sent each : List.copyOf(sent.values())) {
                failures.attempt(name(each.deposits()), () -> follow(each, head));
            }
        }
        for (final Unswept each : queue.nextPage()) {
            final Backoff backoff = backoffs.get(each);
            if (backoff == null || backoff.untilRound() <= queue.round()) {
                failures.attempt(name(each), () -> sweep(each, head, fees));
            } else {
                report(each, backoff.blocker());
            }
        }
    }

    private static String name(final Unswept deposits) {
        return "the sweep of account " + deposits.account() + "'s " + deposits.asset();
    }

    /** Ends a sweep once it is in a block. */
    private void follow(final Sent sweep, final Head head) throws SQLException, NodeException {
        final Unswept deposits = sweep.deposits();
        if (node.nonce(session.own().deposit(deposits.account()), head.height()) > sweep.nonce()) {
            sent.remove(deposits.account());
            queue.onSwept(settings.asset(deposits.asset()));
            // Leave the unused part of the fee: sweeping it could remove the gas funding for a token sweep.
            if (isEmpty(deposits, sweep.fee(), head)) {
                markSwept(deposits, head);
            } else {
                // Funds remain, so back off. A new deposit is not delayed by this, because the back-off is keyed by the
                // unswept amount, which that deposit changes.
                backOff(
                        deposits,
                        backoffs.containsKey(deposits) ? "the sweep did not move it" : null,
                        MAX_COSTLY_DOUBLINGS);
            }
        }
    }

    private void sweep(final Unswept deposits, final Head head, final Fees fees) throws SQLException, NodeException {
        final NetworkAsset asset = settings.asset(deposits.asset());
        final String address = session.own().deposit(deposits.account());
        final Sent before = sent.get(deposits.account());
        if (isWaiting(address, before, System.currentTimeMillis())) {
            return;
        }
        final PaymentRequest request = request(deposits.account(), asset, node.nonce(address, head.height()), head);
        if (before != null && before.nonce() < request.nonce) {
            return;
        }
        final boolean hasLeft = before == null && request.units.compareTo(deposits.units()) < 0;
        if (request.units.signum() > 0) {
            try {
                final Price now =
                        node.price(address, session.own().wallets().get(request.wallet), asset, request.units);
                request.price = before == null ? now : now.orAbove(before.price());
            } catch (final NodeException ex) {
                if (ItemFailures.isOutage(ex)) {
                    throw ex;
                }
                backOff(deposits, ex.getMessage(), MAX_DOUBLINGS);
                return;
            }
        }
        request.units = request.units.subtract(heldBack(request, asset));
        if (isWorthItsFee(request, asset, deposits.isNeeded())) {
            final String blocker = send(request, deposits, head, fees);
            if (blocker != null) {
                backOff(deposits, blocker, MAX_DOUBLINGS);
            }
        } else if (hasLeft && isEmpty(deposits, BigInteger.ZERO, head)) {
            // Either the address was swept before a restart, or the funds are missing.
            markSwept(deposits, head);
        } else {
            backOff(deposits, null, MAX_DOUBLINGS);
        }
    }

    private void backOff(final Unswept deposits, final String blocker, final int maxDoublings) {
        final int count =
                backoffs.containsKey(deposits) ? backoffs.get(deposits).count() + 1 : 0;
        backoffs.put(deposits, new Backoff(count, queue.round() + (1L << Math.min(count, maxDoublings)), blocker));
        report(deposits, blocker);
    }

    private void report(final Unswept deposits, final String blocker) {
        if (blocker != null) {
            session.waits(
                    "obstacle to " + name(deposits),
                    deposits.asset() + " stays at the address of account " + deposits.account() + ": " + blocker);
        }
    }

    /** Whether the address's last sweep is too recent to replace, or its gas funding is not yet mined. */
    private boolean isWaiting(final String address, final Sent before, final long nowMs) {
        return before != null && nowMs - before.timeMs() < TimeUnit.SECONDS.toMillis(settings.replaceAfterS())
                || payments.unmined().stream()
                        .anyMatch(payment -> payment.outputs().get(0).address().equals(address));
    }

    /** Builds a request to sweep the movable balance. The gas price is not yet set. */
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
        return request.price.total().add(settings.feeLimitUnits().divide(ROLLUP_FEE_DIVISOR));
    }

    /** Returns the amount withheld for the fee: zero for a token, whose fee is paid in the native coin. */
    private BigInteger heldBack(final PaymentRequest request, final NetworkAsset asset) {
        return asset.contract() == null ? fee(request) : BigInteger.ZERO;
    }

    /**
     * Whether the amount justifies the sweep's fee. A token's value cannot be compared with a fee in the native coin,
     * so any positive amount that {@link SweepQueue} has selected is accepted.
     */
    private static boolean isWorthItsFee(
            final PaymentRequest request, final NetworkAsset asset, final boolean isNeeded) {
        final BigInteger minimum = request.price.total().multiply(isNeeded ? BigInteger.ONE : MIN_FEES);
        return request.units.signum() > 0 && (asset.contract() != null || request.units.compareTo(minimum) >= 0);
    }

    /** Sends the sweep, or first the gas funding that a token needs. Returns the reason for a failure, or null. */
    private String send(final PaymentRequest request, final Unswept deposits, final Head head, final Fees fees)
            throws SQLException, NodeException {
        final NetworkAsset asset = settings.asset(deposits.asset());
        final BigInteger total = request.price.total();
        if (total.compareTo(settings.feeLimitUnits()) > 0) {
            return "it would cost more than fee_limit";
        }
        if (asset.contract() != null) {
            final BigInteger coin = movable(request.account, settings.coin(), head);
            if (coin.signum() < 0) {
                return "the address has less of the coin than its open deposits claim";
            }
            final BigInteger missing = fee(request).subtract(coin);
            // Surplus funding would be stranded at the address, so absorb a small price rise by lowering the fee cap.
            final BigInteger room = sent.containsKey(request.account) ? BigInteger.ZERO : total.shiftRight(2);
            if (missing.compareTo(room) > 0) {
                return fees.send(request.account, missing.min(settings.feeLimitUnits()));
            }
            request.price = request.price.within(total.subtract(missing));
        }
        final String blocker = payments.sweep(request);
        if (blocker == null) {
            sent.put(
                    request.account,
                    new Sent(
                            request.nonce,
                            deposits,
                            request.price,
                            heldBack(request, asset),
                            System.currentTimeMillis()));
        }
        return blocker;
    }

    /** Whether less than a minimum deposit remains, apart from the unused fee. A sweep can fail or miss a deposit. */
    private boolean isEmpty(final Unswept deposits, final BigInteger fee, final Head head)
            throws SQLException, NodeException {
        final NetworkAsset asset = settings.asset(deposits.asset());
        return movable(deposits.account(), asset, head).subtract(fee).compareTo(asset.units(asset.minimum())) < 0;
    }

    /**
     * Marks an empty address as swept, provided that the exchange's own transactions account for all credited funds.
     */
    private void markSwept(final Unswept deposits, final Head head) throws SQLException, NodeException {
        final NetworkAsset asset = settings.asset(deposits.asset());
        final long account = deposits.account();
        final BigInteger balance = node.balance(session.own().deposit(deposits.account()), asset, head.height());
        final BigInteger shortfall = AddressHistory.shortfall(session, account, asset, head.height(), balance);
        if (shortfall.signum() > 0) {
            session.alarm(
                    "shortfall in " + name(deposits),
                    "the address of account " + account + " lacks " + asset.text(shortfall) + " " + asset.asset()
                            + " of what was credited");
        } else if (!AddressHistory.isIncomplete(session, account)
                && session.list(UNCHECKED, row -> 1, account, asset.asset()).isEmpty()) {
            session.change(SWEPT, head.height(), account, asset.asset());
            backoffs.remove(deposits);
        } else {
            backOff(deposits, null, MAX_DOUBLINGS);
        }
    }

    private BigInteger movable(final int account, final NetworkAsset asset, final Head head)
            throws SQLException, NodeException {
        final BigDecimal stays = session.list(UNSWEEPABLE, row -> row.getBigDecimal(1), (long) account, asset.asset())
                .get(0);
        return node.balance(session.own().deposit(account), asset, head.height())
                .subtract(stays.toBigInteger());
    }

    /** The back-off after attempts that moved nothing. {@code blocker} is null if there is nothing to report. */
    private record Backoff(int count, long untilRound, String blocker) {}

    /** A sweep in flight. {@code fee} is the amount of the swept asset that was withheld for gas. */
    private record Sent(long nonce, Unswept deposits, Price price, BigInteger fee, long timeMs) {}
}
