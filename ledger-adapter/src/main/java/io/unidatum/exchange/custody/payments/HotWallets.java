package io.unidatum.exchange.custody.payments;

import io.unidatum.exchange.custody.payments.DueWithdrawals.Due;
import io.unidatum.exchange.custody.session.ItemFailures;
import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.network.Broadcast.Outcome;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.Payment;
import io.unidatum.exchange.network.PaymentRequest;
import io.unidatum.exchange.network.Price;
import io.unidatum.exchange.network.ethereum.EthereumPayments;
import java.math.BigInteger;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Pays withdrawals on EVM networks, where each payment uses one nonce of one wallet. Every wallet reserves
 * {@code fee_limit} of the native coin for gas.
 */
final class HotWallets implements Wallets {
    /** The maximum number of withdrawals per step, so that deposit processing is not delayed for long. */
    private static final int PAGE = 16;

    /**
     * The maximum number of unmined payouts per account. It bounds how many can fail before {@link FailedPayouts} sees
     * the first failure.
     */
    private static final int MAX_IN_FLIGHT = 8;

    private static final int MAX_FILLED = 16;

    private final NetworkSession session;
    private final NetworkSettings settings;
    private final List<String> wallets;
    private final OpenPayments payments;
    private final DueWithdrawals due;
    private final List<EthereumPayments> nodes;
    private final EthereumPayments node;
    private final AddressSweeps sweeps;
    private final ItemFailures failures;
    private final WalletStates states;

    HotWallets(final NetworkSession session, final OpenPayments payments, final DueWithdrawals due) {
        this.session = session;
        settings = session.settings();
        wallets = session.own().wallets();
        this.payments = payments;
        this.due = due;
        nodes = settings.nodes().stream().map(EthereumPayments::new).toList();
        node = nodes.get(0);
        states = new WalletStates(session, payments, nodes);
        sweeps = new AddressSweeps(session, payments, states, node, this::fund);
        failures = new ItemFailures(session);
    }

    @Override
    public int maxWithdrawals() {
        return PAGE;
    }

    @Override
    public int maxInFlight() {
        return MAX_IN_FLIGHT;
    }

    @Override
    public boolean isTooSmall(final BigInteger units) {
        return false;
    }

    @Override
    public boolean isTooLarge(final BigInteger units) {
        return false;
    }

    @Override
    public int pay(final List<Due> withdrawals, final Head head, final long nowMs) throws SQLException, NodeException {
        for (final Due withdrawal : withdrawals) {
            try {
                pay(withdrawal, head, nowMs);
            } catch (final NodeException ex) {
                if (ex.isTransient()) {
                    due.postpone(withdrawal, nowMs);
                } else {
                    due.hold(withdrawal, "the asset cannot be sent at the moment", ex.getMessage(), nowMs);
                }
                if (ex.isOutage()) {
                    throw ex;
                }
            }
        }
        if (sweeps.isUnderWay()) {
            sweeps.doWork(head);
        }
        return withdrawals.size();
    }

    @Override
    public boolean isOvertaken(final Payment payment, final Head head) throws NodeException {
        final String sender = OpenPayments.isSweep(payment)
                ? session.own().deposit(-payment.wallet())
                : wallets.get(payment.wallet());
        // Check the block hash too: after a reorg, the nonce may come from a chain that has not been scanned.
        return states.nonce(sender, head) > payment.nonce()
                && session.nodes().first().hash(head.height()).equals(Optional.of(head.hash()));
    }

    @Override
    public boolean isInTheWay(final Payment payment) {
        return states.isInTheWay(payment);
    }

    @Override
    public boolean isMisdirected(final Payment payment, final Head head) throws NodeException {
        final Payment.Output output = payment.outputs().get(0);
        try {
            return states.isFrozen(output.address(), asset(output), head);
        } catch (final NodeException ex) {
            if (ex.isTransient()) {
                throw ex;
            }
            // Nothing is proven, and a payment that is never broadcast would block its wallet.
            return false;
        }
    }

    @Override
    public void settle(final Payment payment, final Head head) throws SQLException, NodeException {
        if (OpenPayments.isSweep(payment)) {
            sweeps.settle(payment, head);
        }
    }

    @Override
    public String raise(final Payment payment, final Cause cause, final Head head) throws SQLException, NodeException {
        if (OpenPayments.isSweep(payment)) {
            return sweeps.raise(payment, cause, head);
        }
        final String sender = wallets.get(payment.wallet());
        final Payment.Output output = payment.outputs().get(0);
        final Price offered = payment.price();
        final long gas = output.leftOut()
                ? node.price(sender, sender, settings.coin(), BigInteger.ZERO).gas()
                : Math.max(offered.gas(), node.replacementGas(sender, output.address(), asset(output), output.units()));
        final Price now = node.price(gas);
        if (offered.covers(now)
                && (cause == Cause.REJECTED && payments.broadcast(payment) != Outcome.UNDERPRICED
                        || cause == Cause.OVERDUE && payment.nonce() > states.nonce(sender, head))) {
            // The offered gas price is still sufficient, so raising it would not help.
            return null;
        }
        final Price affordable = now.within(settings.feeLimitUnits());
        final PaymentRequest request = payments.request();
        request.price = affordable.orAbove(new Price(gas, offered.maxFee(), offered.priorityFee()));
        if ((gas > offered.gas() || cause == Cause.CANCELLED)
                && payments.broadcastError(payment) != null
                && exceedsFeeLimit(request.price)) {
            // The previous version is in no mempool, so it need not be outbid.
            request.price = affordable;
        }
        return payments.replace(payment, request);
    }

    @Override
    public Map<String, String> maintain(final Head head) throws SQLException, NodeException {
        for (final String wallet : wallets) {
            failures.attempt("filling the nonces of " + wallet, () -> fillGaps(wallets.indexOf(wallet), head));
        }
        sweeps.doWork(head);
        final Map<String, String> balances = new TreeMap<>();
        for (final NetworkAsset asset : settings.assetsAndCoin()) {
            failures.attempt(
                    "storing " + asset.asset(), () -> balances.put(asset.asset(), asset.text(store(asset, head))));
        }
        return balances;
    }

    private NetworkAsset asset(final Payment.Output output) {
        return Objects.requireNonNullElse(settings.asset(output.asset()), settings.coin());
    }

    /** Sends an asset's excess to the cold address, and returns the wallets' free balance before the transfer. */
    private BigInteger store(final NetworkAsset asset, final Head head) throws SQLException, NodeException {
        final BigInteger sum = free(IntStream.range(0, wallets.size()).boxed().toList(), asset, head);
        // What a wallet cannot send pays no withdrawal, so it does not count towards the maximum.
        final List<Integer> senders = due.excess(asset, sum).signum() > 0 ? states.senders(asset, head) : List.of();
        final BigInteger excess = due.excess(asset, free(senders, asset, head));
        if (excess.signum() == 0) {
            return sum;
        }
        final int richest = richest(senders, -1, asset, head);
        final BigInteger units = excess.min(states.spare(richest, asset, head));
        if (units.signum() > 0) {
            final String blocker = states.hasFees(richest, head)
                    ? move(richest, 0, session.own().cold(), asset, units, head)
                    : gather(asset, units, head);
            if (blocker != null) {
                session.waits("store " + asset.asset(), asset.asset() + " is not stored: " + blocker);
            }
        }
        return sum;
    }

    /** Sends an account's deposit address the gas for a sweep. */
    private String fund(final int account, final BigInteger units, final Head head) throws SQLException, NodeException {
        final int wallet = choose(settings.coin(), units, head);
        return wallet < 0
                ? "no wallet has enough of the coin that fees are paid in"
                : move(wallet, account, session.own().deposit(account), settings.coin(), units, head);
    }

    private void pay(final Due withdrawal, final Head head, final long nowMs) throws SQLException, NodeException {
        NodeException failure = null;
        for (final int wallet : payers(withdrawal.asset(), withdrawal.units(), head)) {
            final Price price;
            try {
                price = payoutPrice(wallets.get(wallet), withdrawal);
            } catch (final NodeException ex) {
                if (ex.isDefinite()) {
                    due.refuse(withdrawal.id(), withdrawal.account(), ex.getMessage(), nowMs);
                    return;
                }
                if (ex.isTransient()) {
                    throw ex;
                }
                // A token's issuer may have frozen this wallet since the last block.
                failure = ex;
                continue;
            }
            payFrom(wallet, price, withdrawal, head, nowMs);
            return;
        }
        if (failure != null) {
            throw failure;
        }
        if (states.senders(withdrawal.asset(), head).isEmpty() && !states.needHeldUpWallets()) {
            throw NodeException.permanent("the token refuses transfers from every wallet");
        }
        due.waits(withdrawal, WaitReason.FUNDS, gather(withdrawal.asset(), withdrawal.units(), head), nowMs);
    }

    private void payFrom(final int wallet, final Price price, final Due withdrawal, final Head head, final long nowMs)
            throws SQLException, NodeException {
        if (exceedsFeeLimit(price)) {
            due.waits(withdrawal, WaitReason.FEES, "it would cost more than fee_limit", nowMs);
            return;
        }
        final PaymentRequest request = request(wallet, head);
        request.withdrawals = List.of(withdrawal.id());
        request.price = price;
        if (due.claim(List.of(withdrawal)).isEmpty()) {
            return;
        }
        final String refusal = payments.sign("pay", request);
        if (refusal != null) {
            due.waits(withdrawal, WaitReason.SIGNATURE, refusal, nowMs);
        }
    }

    /**
     * Returns a payout's gas price from the first node that can estimate it. If none can, the exception is definite
     * only if every node's is.
     */
    private Price payoutPrice(final String sender, final Due withdrawal) throws NodeException {
        NodeException failure = null;
        for (final EthereumPayments each : nodes) {
            try {
                return each.payoutPrice(
                        sender, withdrawal.address(), withdrawal.asset(), withdrawal.units(), settings.feeLimitUnits());
            } catch (final NodeException ex) {
                if (ex.isOutage()) {
                    throw ex;
                }
                failure = failure == null || failure.isDefinite() || ex.isTransient() ? ex : failure;
            }
        }
        throw failure;
    }

    private boolean exceedsFeeLimit(final Price price) {
        return price.total().compareTo(settings.feeLimitUnits()) > 0;
    }

    /** Returns the first wallet from {@link #payers}, or -1 if no wallet can pay. */
    private int choose(final NetworkAsset asset, final BigInteger units, final Head head) throws NodeException {
        final List<Integer> payers = payers(asset, units, head);
        if (payers.isEmpty()) {
            states.needHeldUpWallets();
            return -1;
        }
        return payers.get(0);
    }

    /** The wallets that can pay, those with the fewest payments in flight first. */
    private List<Integer> payers(final NetworkAsset asset, final BigInteger units, final Head head)
            throws NodeException {
        final List<Integer> payers = new ArrayList<>();
        for (final int wallet : states.senders(asset, head)) {
            if (states.hasFees(wallet, head)
                    && states.spare(wallet, asset, head).compareTo(units) >= 0) {
                payers.add(wallet);
            }
        }
        payers.sort(Comparator.comparingInt(wallet -> states.unmined(wallet).size()));
        return payers;
    }

    /** Consolidates funds for a payment in the richest wallet, one transfer at a time. Returns a status message. */
    private String gather(final NetworkAsset asset, final BigInteger units, final Head head)
            throws SQLException, NodeException {
        final String gathering = "funds are being consolidated in one wallet";
        if (payments.unmined().stream()
                .filter(payment -> !OpenPayments.isSweep(payment) && !payments.isRefused(payment))
                .anyMatch(payment -> wallets.contains(payment.outputs().get(0).address()))) {
            return gathering;
        }
        final List<Integer> senders = states.senders(asset, head);
        BigInteger sum = BigInteger.ZERO;
        for (final int wallet : senders) {
            sum = sum.add(states.spare(wallet, asset, head).max(BigInteger.ZERO));
        }
        if (sum.compareTo(units) < 0) {
            sweeps.need(asset, units.subtract(sum));
            return states.needHeldUpWallets()
                    ? "a refused payment holds up a wallet"
                    : "the wallets have too little of it";
        }
        final int richest = richest(states.receivers(asset, head), -1, asset, head);
        if (richest < 0) {
            return "no wallet may receive it";
        }
        final BigInteger lacking = units.subtract(states.spare(richest, asset, head));
        final int giver = lacking.signum() > 0 ? richest(senders, richest, asset, head) : richest;
        final String blocker;
        if (states.hasFees(giver, head)) {
            blocker = move(giver, 0, wallets.get(richest), asset, lacking.min(states.spare(giver, asset, head)), head);
        } else {
            final BigInteger fees = settings.feeLimitUnits().shiftLeft(1);
            final int payer = choose(settings.coin(), fees, head);
            blocker = payer < 0
                    ? "the wallets have too little of the coin that fees are paid in"
                    : move(payer, 0, wallets.get(giver), settings.coin(), fees, head);
        }
        return blocker == null ? gathering : blocker;
    }

    private String move(
            final int wallet,
            final int account,
            final String recipient,
            final NetworkAsset asset,
            final BigInteger units,
            final Head head)
            throws SQLException, NodeException {
        if (states.isFrozen(recipient, asset, head)) {
            return recipient + " could not send it on";
        }
        if (payments.wasJustCancelled(recipient, asset.asset())) {
            return "the last transfer to " + recipient + " had to be cancelled";
        }
        final PaymentRequest request = request(wallet, head);
        request.account = account;
        request.recipient = recipient;
        request.asset = asset.asset();
        request.units = units;
        try {
            request.price = node.price(wallets.get(wallet), recipient, asset, units);
        } catch (final NodeException ex) {
            return ex.getMessage();
        }
        return payments.sign("move", request);
    }

    /** Fills skipped nonces, which would prevent all later transactions from being mined. */
    private void fillGaps(final int wallet, final Head head) throws SQLException, NodeException {
        final TreeSet<Long> taken =
                states.unmined(wallet).stream().map(Payment::nonce).collect(Collectors.toCollection(TreeSet::new));
        int filled = 0;
        for (long nonce = taken.isEmpty() ? 0 : states.nonce(wallets.get(wallet), head);
                taken.higher(nonce) != null && filled < MAX_FILLED;
                nonce++) {
            if (!taken.contains(nonce)) {
                filled++;
                final PaymentRequest request = request(wallet, head);
                request.nonce = nonce;
                request.price = node.price(wallets.get(wallet), wallets.get(wallet), settings.coin(), BigInteger.ZERO);
                final String blocker = payments.sign("fill", request);
                if (blocker != null) {
                    session.waits(
                            "gap " + wallet, wallets.get(wallet) + " has skipped nonce " + nonce + ": " + blocker);
                }
            }
        }
    }

    private PaymentRequest request(final int wallet, final Head head) throws SQLException, NodeException {
        final PaymentRequest request = payments.request();
        request.wallet = wallet;
        request.nonce = states.nonce(wallets.get(wallet), head);
        return request;
    }

    /** Returns the candidate with the largest free balance, or -1 if there is none. */
    private int richest(final List<Integer> candidates, final int except, final NetworkAsset asset, final Head head)
            throws NodeException {
        int richest = -1;
        for (final int wallet : candidates) {
            if (wallet != except
                    && (richest < 0
                            || states.free(wallet, asset, head).compareTo(states.free(richest, asset, head)) > 0)) {
                richest = wallet;
            }
        }
        return richest;
    }

    private BigInteger free(final List<Integer> some, final NetworkAsset asset, final Head head) throws NodeException {
        BigInteger sum = BigInteger.ZERO;
        for (final int wallet : some) {
            sum = sum.add(states.free(wallet, asset, head));
        }
        return sum;
    }
}
