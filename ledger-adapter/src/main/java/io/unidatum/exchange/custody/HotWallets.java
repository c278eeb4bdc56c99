package io.unidatum.exchange.custody;

import io.unidatum.exchange.custody.DueWithdrawals.Due;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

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
    private final Map<String, BigInteger> known = new HashMap<>();
    private Head knownAt;

    HotWallets(final NetworkSession session, final OpenPayments payments, final DueWithdrawals due) {
        this.session = session;
        settings = session.settings();
        wallets = session.own().wallets();
        this.payments = payments;
        this.due = due;
        nodes = settings.nodes().stream().map(EthereumPayments::new).toList();
        node = nodes.get(0);
        sweeps = new AddressSweeps(session, payments, node);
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
    public boolean isTooSmall(final long amount) {
        return false;
    }

    @Override
    public int pay(final List<Due> withdrawals, final Head head, final long nowMs) throws SQLException, NodeException {
        for (final Due withdrawal : withdrawals) {
            try {
                pay(withdrawal, head, nowMs);
            } catch (final NodeException ex) {
                if (ItemFailures.isOutage(ex)) {
                    due.postpone(withdrawal, nowMs);
                    throw ex;
                }
                due.hold(withdrawal, "the asset cannot be sent at the moment", ex.getMessage(), nowMs);
            }
        }
        if (sweeps.isUnderWay()) {
            sweep(head);
        }
        return withdrawals.size();
    }

    @Override
    public boolean isOvertaken(final Payment payment, final Head head) throws NodeException {
        // Check the block hash too: after a reorg, the nonce may come from a chain that has not been scanned.
        return nonce(payment.wallet(), head) > payment.nonce()
                && session.nodes().first().hash(head.height()).equals(Optional.of(head.hash()));
    }

    @Override
    public String raise(final Payment payment, final Cause cause, final Head head) throws SQLException, NodeException {
        final Price offered = payment.price();
        final Payment.Output output = payment.outputs().get(0);
        final NetworkAsset asset = Objects.requireNonNullElse(settings.asset(output.asset()), settings.coin());
        final long gas = node.replacementGas(wallets.get(payment.wallet()), output.address(), asset, output.units());
        final Price now = node.price(Math.max(gas, offered.gas()));
        if (offered.covers(now)
                && (cause == Cause.REJECTED
                        || cause == Cause.OVERDUE && payment.nonce() > nonce(payment.wallet(), head))) {
            // The offered gas price is still sufficient, so raising it would not help.
            return null;
        }
        final Price affordable = now.within(settings.feeLimitUnits());
        final PaymentRequest request = payments.request();
        request.number = payment.number();
        request.price = affordable.orAbove(offered);
        if (gas > offered.gas() && payments.broadcastError(payment) != null && exceedsFeeLimit(request.price)) {
            // The previous version is in no mempool, so it need not be outbid.
            request.price = affordable;
        }
        return payments.sign("raise", request);
    }

    @Override
    public Map<String, String> maintain(final Head head) throws SQLException, NodeException {
        for (final String wallet : wallets) {
            failures.attempt("filling the nonces of " + wallet, () -> fillGaps(wallets.indexOf(wallet), head));
        }
        sweep(head);
        final Map<String, String> balances = new TreeMap<>();
        for (final NetworkAsset asset : settings.assetsAndCoin()) {
            failures.attempt(
                    "storing " + asset.asset(), () -> balances.put(asset.asset(), asset.text(store(asset, head))));
        }
        return balances;
    }

    /** Sends an asset's excess to the cold address, and returns the wallets' free balance before the transfer. */
    private BigInteger store(final NetworkAsset asset, final Head head) throws SQLException, NodeException {
        BigInteger sum = BigInteger.ZERO;
        for (int wallet = 0; wallet < wallets.size(); wallet++) {
            sum = sum.add(free(wallet, asset, head));
        }
        final int richest = richest(asset, -1, head);
        final BigInteger units = due.excess(asset, sum).min(spare(richest, asset, head));
        if (units.signum() > 0) {
            final String blocker = hasFees(richest, head)
                    ? move(richest, 0, session.own().cold(), asset, units, head)
                    : gather(asset, units, head);
            if (blocker != null) {
                session.waits("store " + asset.asset(), asset.asset() + " is not stored: " + blocker);
            }
        }
        return sum;
    }

    private void sweep(final Head head) throws SQLException, NodeException {
        sweeps.doWork(head, (account, units) -> {
            final int wallet = choose(settings.coin(), units, head);
            return wallet < 0
                    ? "no wallet has enough of the coin that fees are paid in"
                    : move(wallet, account, session.own().deposit(account), settings.coin(), units, head);
        });
    }

    private void pay(final Due withdrawal, final Head head, final long nowMs) throws SQLException, NodeException {
        NodeException failure = null;
        for (final int wallet : payers(withdrawal.asset(), withdrawal.units(), head)) {
            try {
                payFrom(wallet, withdrawal, head, nowMs);
                return;
            } catch (final NodeException ex) {
                if (ex.isRefusal()) {
                    due.fail(withdrawal.id(), withdrawal.account(), ex.getMessage(), nowMs);
                    return;
                }
                if (ItemFailures.isOutage(ex)) {
                    throw ex;
                }
                // A token's issuer may have frozen this wallet alone.
                failure = ex;
            }
        }
        if (failure != null) {
            throw failure;
        }
        due.waits(withdrawal, WaitReason.FUNDS, gather(withdrawal.asset(), withdrawal.units(), head), nowMs);
    }

    private void payFrom(final int wallet, final Due withdrawal, final Head head, final long nowMs)
            throws SQLException, NodeException {
        final PaymentRequest request = request(wallet, head);
        request.withdrawals = List.of(withdrawal.id());
        request.price = payoutPrice(wallets.get(wallet), withdrawal);
        if (exceedsFeeLimit(request.price)) {
            due.waits(withdrawal, WaitReason.FEES, "it would cost more than fee_limit", nowMs);
            return;
        }
        if (!due.clearHold(withdrawal)) {
            return;
        }
        final String refusal = payments.sign("pay", request);
        if (refusal != null) {
            due.waits(withdrawal, WaitReason.SIGNATURE, refusal, nowMs);
        }
    }

    /**
     * Returns a payout's gas price from the first node that can estimate it. If none can, the exception is a refusal
     * only if every node refused.
     */
    private Price payoutPrice(final String sender, final Due withdrawal) throws NodeException {
        NodeException failure = null;
        for (final EthereumPayments each : nodes) {
            try {
                return each.payoutPrice(
                        sender, withdrawal.address(), withdrawal.asset(), withdrawal.units(), settings.feeLimitUnits());
            } catch (final NodeException ex) {
                if (ItemFailures.isOutage(ex)) {
                    throw ex;
                }
                failure = failure == null || failure.isRefusal() ? ex : failure;
            }
        }
        throw failure;
    }

    private boolean exceedsFeeLimit(final Price price) {
        return price.total().compareTo(settings.feeLimitUnits()) > 0;
    }

    /** Returns the first wallet from {@link #payers}, or -1 if no wallet can pay. */
    private int choose(final NetworkAsset asset, final BigInteger units, final Head head) throws NodeException {
        return payers(asset, units, head).stream().findFirst().orElse(-1);
    }

    /** The wallets that can pay, those with the fewest payments in flight first. */
    private List<Integer> payers(final NetworkAsset asset, final BigInteger units, final Head head)
            throws NodeException {
        final List<Integer> payers = new ArrayList<>();
        for (int wallet = 0; wallet < wallets.size(); wallet++) {
            if (hasFees(wallet, head) && spare(wallet, asset, head).compareTo(units) >= 0) {
                payers.add(wallet);
            }
        }
        payers.sort(Comparator.comparingInt(wallet -> unmined(wallet).size()));
        return payers;
    }

    /** Consolidates funds for a payment in the richest wallet, one transfer at a time. Returns a status message. */
    private String gather(final NetworkAsset asset, final BigInteger units, final Head head)
            throws SQLException, NodeException {
        final String gathering = "funds are being consolidated in one wallet";
        if (payments.unmined().stream()
                .anyMatch(payment -> wallets.contains(payment.outputs().get(0).address()))) {
            return gathering;
        }
        BigInteger sum = BigInteger.ZERO;
        for (int wallet = 0; wallet < wallets.size(); wallet++) {
            sum = sum.add(spare(wallet, asset, head).max(BigInteger.ZERO));
        }
        final int richest = richest(asset, -1, head);
        final BigInteger lacking = units.subtract(spare(richest, asset, head));
        final int giver = lacking.signum() > 0 ? richest(asset, richest, head) : richest;
        if (sum.compareTo(units) < 0) {
            sweeps.need(asset, units.subtract(sum));
            return "the wallets have too little of it";
        }
        final String blocker;
        if (hasFees(giver, head)) {
            blocker = move(giver, 0, wallets.get(richest), asset, lacking.min(spare(giver, asset, head)), head);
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
                unmined(wallet).stream().map(Payment::nonce).collect(Collectors.toCollection(TreeSet::new));
        int filled = 0;
        for (long nonce = taken.isEmpty() ? 0 : nonce(wallet, head);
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
        request.nonce = nonce(wallet, head);
        return request;
    }

    private int richest(final NetworkAsset asset, final int except, final Head head) throws NodeException {
        int richest = -1;
        for (int wallet = 0; wallet < wallets.size(); wallet++) {
            if (wallet != except
                    && (richest < 0 || free(wallet, asset, head).compareTo(free(richest, asset, head)) > 0)) {
                richest = wallet;
            }
        }
        return richest;
    }

    private boolean hasFees(final int wallet, final Head head) throws NodeException {
        return spare(wallet, settings.coin(), head).signum() >= 0;
    }

    /** Returns a wallet's free balance, less its gas reserve. */
    private BigInteger spare(final int wallet, final NetworkAsset asset, final Head head) throws NodeException {
        return free(wallet, asset, head)
                .subtract(asset.contract() == null ? settings.feeLimitUnits() : BigInteger.ZERO);
    }

    /** Returns a wallet's balance, less its unmined payments and their fees. */
    private BigInteger free(final int wallet, final NetworkAsset asset, final Head head) throws NodeException {
        final String key = wallet + " " + asset.asset();
        if (!known(head).containsKey(key)) {
            known.put(key, node.balance(wallets.get(wallet), asset, head.height()));
        }
        BigInteger free = known.get(key);
        for (final Payment payment : unmined(wallet)) {
            final Payment.Output output = payment.outputs().get(0);
            free = free.subtract(output.asset().equals(asset.asset()) ? output.units() : BigInteger.ZERO)
                    .subtract(asset.contract() == null ? payment.fee() : BigInteger.ZERO);
        }
        return free;
    }

    /** Returns the lowest nonce that any node reports, since one that is too high would leave a gap. */
    private long nonce(final int wallet, final Head head) throws NodeException {
        final String key = wallet + " nonce";
        if (!known(head).containsKey(key)) {
            long lowest = Long.MAX_VALUE;
            for (final EthereumPayments each : nodes) {
                lowest = Math.min(lowest, each.nonce(wallets.get(wallet), head.height()));
            }
            known.put(key, BigInteger.valueOf(lowest));
        }
        return known.get(key).longValue();
    }

    private Map<String, BigInteger> known(final Head head) {
        if (!head.equals(knownAt)) {
            known.clear();
            knownAt = head;
        }
        return known;
    }

    private List<Payment> unmined(final int wallet) {
        return payments.unmined().stream()
                .filter(payment -> payment.wallet() == wallet)
                .toList();
    }
}
