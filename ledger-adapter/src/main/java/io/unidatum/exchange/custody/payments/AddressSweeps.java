package io.unidatum.exchange.custody.payments;

import io.unidatum.exchange.custody.deposits.AddressHistory;
import io.unidatum.exchange.custody.payments.SweepQueue.Unswept;
import io.unidatum.exchange.custody.payments.Wallets.Cause;
import io.unidatum.exchange.custody.session.ItemFailures;
import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.ledger.held.WithdrawalPauses;
import io.unidatum.exchange.network.Broadcast.Outcome;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.Payment;
import io.unidatum.exchange.network.Payment.Output;
import io.unidatum.exchange.network.PaymentRequest;
import io.unidatum.exchange.network.Price;
import io.unidatum.exchange.network.ethereum.EthereumPayments;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Sweeps credited deposits from their addresses into the hot wallets on EVM networks. An address that holds tokens is
 * first funded with ether for gas. Once signed, a sweep is one of the {@link OpenPayments}. Not thread safe.
 */
final class AddressSweeps {
    /** The native coin is swept once an address's balance is at least this multiple of the sweep's maximum fee. */
    private static final BigInteger MIN_FEES = BigInteger.TEN;

    /** The maximum number of sweeps that wait for their confirmation, since each step looks all of them up. */
    private static final int MAX_OPEN = 2_000;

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
    private final WalletStates wallets;
    private final EthereumPayments node;
    private final Fees fees;

    /** The numbers of the mined sweeps whose addresses were checked. Checking one again after a restart is harmless. */
    private final Set<Long> followed = new HashSet<>();

    private final SweepQueue queue;
    private final ItemFailures failures;

    /** Sends a deposit address ether for its fee. */
    @FunctionalInterface
    interface Fees {
        /** Returns null if the funding was sent, or else the reason for the failure. */
        String send(int account, BigInteger units, Head head) throws SQLException, NodeException;
    }

    AddressSweeps(
            final NetworkSession session,
            final OpenPayments payments,
            final WalletStates wallets,
            final EthereumPayments node,
            final Fees fees) {
        this.session = session;
        settings = session.settings();
        this.payments = payments;
        this.wallets = wallets;
        this.node = node;
        this.fees = fees;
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

    void doWork(final Head head) throws SQLException, NodeException {
        if (!queue.isUnderWay()) {
            for (final Payment sweep : open()) {
                if (payments.mined(sweep).isPresent()) {
                    failures.attempt("following " + OpenPayments.name(sweep), () -> follow(sweep, head));
                } else {
                    followed.remove(sweep.number());
                }
            }
        }
        final List<Unswept> page = queue.nextPage();
        final Set<String> paused = page.isEmpty() ? Set.of() : paused();
        for (final Unswept each : page) {
            if (paused.contains(each.asset()) || isBusy(each.account())) {
                continue;
            }
            if (each.attempts().isDelayed()) {
                report(each, each.attempts().blocker());
            } else if (each.isNeeded() || open().size() < MAX_OPEN) {
                failures.attempt(name(each.account(), each.asset()), () -> sweep(each, head));
            }
        }
    }

    /** Finishes a sweep whose nonce is used. */
    void settle(final Payment sweep, final Head head) throws SQLException, NodeException {
        follow(sweep, head);
        followed.remove(sweep.number());
    }

    /** Implements {@link Wallets#raise}. The amount is measured again, since the new fee may come out of it. */
    String raise(final Payment sweep, final Cause cause, final Head head) throws SQLException, NodeException {
        final Output output = sweep.outputs().get(0);
        final NetworkAsset asset = output.leftOut() ? settings.coin() : settings.asset(output.asset());
        final Outcome outcome = payments.broadcast(sweep);
        if (payments.isRefused(sweep) || outcome == Outcome.UNFUNDED || asset == null) {
            // No payment waits behind a sweep, and the address's next sweep will conflict with this one.
            final String reason = payments.broadcastError(sweep);
            payments.close(sweep);
            return reason;
        }
        final PaymentRequest request = request(-sweep.wallet(), asset, head);
        request.wallet = Math.max(0, session.own().wallets().indexOf(output.address()));
        request.nonce = sweep.nonce();
        final Price offered = sweep.price();
        // Later deposits wait for a sweep of their own, which checks its wallet and any pause again.
        request.units = output.leftOut()
                ? BigInteger.ZERO
                : request.units.min(output.units().add(heldBack(offered, asset)));
        if (!output.leftOut()
                && (request.units.signum() <= 0
                        || isBeingFunded(request.account)
                        || paused().contains(asset.asset()))) {
            return null;
        }
        final Price now = price(request, asset);
        if (cause == Cause.REJECTED && outcome != Outcome.UNDERPRICED && offered.covers(now)) {
            return null;
        }
        request.price = now.orAbove(new Price(now.gas(), offered.maxFee(), offered.priorityFee()));
        if (output.leftOut()) {
            return payments.sweep(request, output, sweep);
        }
        request.units = request.units.subtract(heldBack(request.price, asset));
        final boolean wasNeeded = output.units().compareTo(offered.total().multiply(MIN_FEES)) < 0;
        return isWorthItsFee(request, asset, wasNeeded)
                ? send(request, asset, sweep, head)
                : "a higher fee would take too much of it";
    }

    private static String name(final int account, final String asset) {
        return "the sweep of account " + account + "'s " + asset;
    }

    /** The wallets may be where a paused asset is being lost, and they pay nothing during the pause. */
    private Set<String> paused() throws SQLException {
        return session.database().byIndex(WithdrawalPauses::assets);
    }

    private List<Payment> open() {
        return payments.all().stream().filter(OpenPayments::isSweep).toList();
    }

    /** Marks a mined sweep's deposits as swept, unless it has failed or left some behind. */
    private void follow(final Payment sweep, final Head head) throws SQLException, NodeException {
        final Output output = sweep.outputs().get(0);
        final NetworkAsset asset = settings.asset(output.asset());
        if (asset == null || followed.contains(sweep.number())) {
            return;
        }
        queue.onSwept(asset);
        // Leave the unused part of the fee: sweeping it could remove the gas funding for a token sweep.
        final BigInteger fee = output.leftOut() ? BigInteger.ZERO : heldBack(sweep.price(), asset);
        if (isEmpty(-sweep.wallet(), asset, fee, head)) {
            markSwept(-sweep.wallet(), asset, head);
        }
        followed.add(sweep.number());
    }

    private void sweep(final Unswept deposits, final Head head) throws SQLException, NodeException {
        final int account = deposits.account();
        final NetworkAsset asset = settings.asset(deposits.asset());
        final PaymentRequest request = request(account, asset, head);
        final boolean hasLeft = request.units.compareTo(deposits.units()) < 0;
        if (request.units.signum() > 0) {
            final String blocker = prepare(request, asset, deposits.attempts().sweeps(), head);
            if (blocker != null) {
                backOff(deposits, blocker);
                return;
            }
        }
        if (isWorthItsFee(request, asset, deposits.isNeeded())) {
            final String blocker = send(request, asset, null, head);
            if (blocker != null) {
                backOff(deposits, blocker);
            } else if (!isBeingFunded(account)) {
                queue.backOffInCaseItFails(deposits);
            }
        } else if (!hasLeft || !isEmpty(account, asset, BigInteger.ZERO, head) || !markSwept(account, asset, head)) {
            backOff(deposits, null);
        }
    }

    /**
     * Chooses a first version's wallet, nonce and price, and withholds its fee.
     *
     * @param attempt the number of earlier sweeps that did not move the funds. Each tries the next wallet.
     * @return the reason for a failure, or null.
     */
    private String prepare(final PaymentRequest request, final NetworkAsset asset, final int attempt, final Head head)
            throws NodeException {
        final List<Integer> receivers = wallets.receivers(asset, head);
        if (receivers.isEmpty()) {
            wallets.needHeldUpWallets();
            return "no wallet could send it on";
        }
        request.wallet = receivers.get(Math.floorMod(request.account + attempt, receivers.size()));
        request.nonce = wallets.nonce(session.own().deposit(request.account), head);
        try {
            request.price = price(request, asset);
        } catch (final NodeException ex) {
            if (ex.isTransient()) {
                throw ex;
            }
            return ex.getMessage();
        }
        request.units = request.units.subtract(heldBack(request.price, asset));
        return null;
    }

    private void backOff(final Unswept deposits, final String blocker) throws SQLException {
        queue.backOff(deposits, blocker);
        report(deposits, blocker);
    }

    private void report(final Unswept deposits, final String blocker) {
        if (blocker != null) {
            session.waits(
                    "obstacle to " + name(deposits.account(), deposits.asset()),
                    deposits.asset() + " stays at the address of account " + deposits.account() + ": " + blocker);
        }
    }

    /** Whether an account's last sweep or its gas funding is still under way. */
    private boolean isBusy(final int account) {
        return open().stream().anyMatch(sweep -> sweep.wallet() == -account && !followed.contains(sweep.number()))
                || isBeingFunded(account);
    }

    private boolean isBeingFunded(final int account) {
        final String address = session.own().deposit(account);
        return payments.unmined().stream()
                .anyMatch(payment -> payment.outputs().get(0).address().equals(address));
    }

    /** Begins a request to sweep the movable balance. */
    private PaymentRequest request(final int account, final NetworkAsset asset, final Head head)
            throws SQLException, NodeException {
        final PaymentRequest request = payments.request();
        request.account = account;
        request.asset = asset.asset();
        request.units = movable(account, asset, head);
        return request;
    }

    private Price price(final PaymentRequest request, final NetworkAsset asset) throws NodeException {
        return node.price(session.own().deposit(request.account), recipient(request), asset, request.units);
    }

    private String recipient(final PaymentRequest request) {
        return session.own().wallets().get(request.wallet);
    }

    private BigInteger fee(final Price price) {
        return price.total().add(settings.feeLimitUnits().divide(ROLLUP_FEE_DIVISOR));
    }

    /** Returns the amount withheld for the fee: zero for a token, whose fee is paid in the native coin. */
    private BigInteger heldBack(final Price price, final NetworkAsset asset) {
        return asset.contract() == null ? fee(price) : BigInteger.ZERO;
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

    /**
     * Sends the sweep, or first the gas funding that a token needs.
     *
     * @param before the sweep that it replaces; null if there is none.
     * @return the reason for a failure, or null.
     */
    private String send(final PaymentRequest request, final NetworkAsset asset, final Payment before, final Head head)
            throws SQLException, NodeException {
        final BigInteger total = request.price.total();
        if (total.compareTo(settings.feeLimitUnits()) > 0) {
            return "it would cost more than fee_limit";
        }
        if (asset.contract() != null) {
            final BigInteger coin = movable(request.account, settings.coin(), head);
            if (coin.signum() < 0) {
                return "the address has less of the coin than its open deposits claim";
            }
            final BigInteger missing = fee(request.price).subtract(coin);
            // Surplus funding would be stranded at the address, so absorb a small price rise by lowering the fee cap.
            final BigInteger room = before != null ? BigInteger.ZERO : total.shiftRight(2);
            if (missing.compareTo(room) > 0) {
                return fees.send(request.account, missing.min(settings.feeLimitUnits()), head);
            }
            request.price = request.price.within(total.subtract(missing));
        }
        return payments.sweep(
                request, new Output(recipient(request), asset.asset(), request.units, null, false), before);
    }

    /** Whether less than a minimum deposit remains, apart from the unused fee. A sweep can fail or miss a deposit. */
    private boolean isEmpty(final int account, final NetworkAsset asset, final BigInteger fee, final Head head)
            throws SQLException, NodeException {
        return movable(account, asset, head).subtract(fee).compareTo(asset.units(asset.minimum())) < 0;
    }

    /**
     * Marks an empty address as swept if the exchange's own transactions account for all credited funds, and otherwise
     * raises an alarm. Returns false if that cannot be decided yet.
     */
    private boolean markSwept(final int account, final NetworkAsset asset, final Head head)
            throws SQLException, NodeException {
        final BigInteger balance = node.balance(session.own().deposit(account), asset, head.height());
        final BigInteger shortfall = AddressHistory.shortfall(session, account, asset, head.height(), balance);
        if (shortfall.signum() > 0) {
            session.alarm(
                    "shortfall in " + name(account, asset.asset()),
                    "the address of account " + account + " lacks " + asset.text(shortfall) + " " + asset.asset()
                            + " of what was credited");
            return true;
        }
        if (AddressHistory.isIncomplete(session, account)
                || !session.list(UNCHECKED, row -> 1, (long) account, asset.asset())
                        .isEmpty()) {
            return false;
        }
        session.change(SWEPT, head.height(), (long) account, asset.asset());
        queue.endDelay(account, asset);
        return true;
    }

    private BigInteger movable(final int account, final NetworkAsset asset, final Head head)
            throws SQLException, NodeException {
        final BigDecimal stays = session.list(UNSWEEPABLE, row -> row.getBigDecimal(1), (long) account, asset.asset())
                .get(0);
        return node.balance(session.own().deposit(account), asset, head.height())
                .subtract(stays.toBigInteger());
    }
}
