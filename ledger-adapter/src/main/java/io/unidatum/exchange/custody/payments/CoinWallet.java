package io.unidatum.exchange.custody.payments;

import io.unidatum.exchange.custody.payments.DueWithdrawals.Due;
import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.network.Broadcast;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.Payment;
import io.unidatum.exchange.network.Payment.Spent;
import io.unidatum.exchange.network.bitcoin.BitcoinChain;
import io.unidatum.exchange.network.bitcoin.BitcoinPayments;
import io.unidatum.exchange.network.bitcoin.BitcoinTransfer;
import io.unidatum.exchange.network.bitcoin.FeeRates;
import io.unidatum.exchange.network.bitcoin.ReplacementCost;
import java.math.BigInteger;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Pays Bitcoin withdrawals in batches, spending customers' deposits and earlier change. */
final class CoinWallet implements Wallets {
    private static final Logger LOGGER = LoggerFactory.getLogger(CoinWallet.class);

    /** The maximum number of withdrawals per transaction. */
    private static final int BATCH = 200;

    /** The dust limit in satoshis. Nodes do not relay smaller outputs, which cost more to spend than they are worth. */
    private static final BigInteger DUST_LIMIT = BigInteger.valueOf(546);

    /** The largest valid output in satoshis. An amount of a scaled asset could otherwise overflow a {@code long}. */
    private static final BigInteger MAX_MONEY = BigInteger.valueOf(2_100_000_000_000_000L);

    /**
     * If the node does not report its minimum fee rate, a rejected payment is replaced with a higher fee once per
     * round, until the payment has this many versions.
     */
    private static final int MAX_PROBES = 8;

    private static final String UNCONFIRMED = "the node does not confirm a coin that was chosen";
    private static final String SPENT =
            "SELECT 1 FROM network_coins WHERE network = ? AND coin_id = ANY (?) AND spent_height <= ?";

    private final NetworkSession session;
    private final NetworkAsset asset;
    private final OpenPayments payments;
    private final DueWithdrawals due;
    private final BitcoinPayments node;
    private final FreeCoins coins;
    private long nextMs;

    /** The least that any waiting withdrawal lacks in this round, and lacked in the last one. */
    private long lacking = Long.MAX_VALUE;

    private long lacked = Long.MAX_VALUE;

    CoinWallet(final NetworkSession session, final OpenPayments payments, final DueWithdrawals due) {
        this.session = session;
        asset = session.settings().coin();
        this.payments = payments;
        this.due = due;
        node = new BitcoinPayments(session.settings());
        coins = new FreeCoins(session, payments, node);
    }

    @Override
    public int maxWithdrawals() {
        return BATCH;
    }

    /** There is no limit on Bitcoin, because a recipient cannot make a payment fail in a block. */
    @Override
    public int maxInFlight() {
        return Integer.MAX_VALUE;
    }

    @Override
    public boolean isTooSmall(final BigInteger units) {
        return units.compareTo(DUST_LIMIT) < 0;
    }

    @Override
    public boolean isTooLarge(final BigInteger units) {
        return units.compareTo(MAX_MONEY) > 0;
    }

    @Override
    public int pay(final List<Due> withdrawals, final Head head, final long nowMs) throws SQLException, NodeException {
        if (!withdrawals.isEmpty() && nowMs >= nextMs) {
            nextMs = nowMs + session.context().batchMs;
            final long rate = feeRates().offer();
            // Withdrawals that the vault refused before go last, so that they do not take coins that the others need.
            final Map<Boolean, List<Due>> byRefusal = withdrawals.stream()
                    .sorted(Comparator.comparing(Due::units))
                    .collect(Collectors.partitioningBy(Due::wasRefused));
            payTogether(byRefusal.get(false), rate, head, nowMs);
            payTogether(byRefusal.get(true), rate, head, nowMs);
        }
        // Any remaining withdrawals wait for the next batch.
        return 0;
    }

    private void payTogether(final List<Due> withdrawals, final long rate, final Head head, final long nowMs)
            throws SQLException, NodeException {
        final List<Due> payable = due.claim(withdrawals);
        if (payable.isEmpty()) {
            return;
        }
        final String blocker = coins.spend(head, rate, (selection, request) -> {
            final long units = retainPayable(payable, selection, nowMs);
            if (payable.isEmpty()) {
                return null;
            }
            request.withdrawals = payable.stream().map(Due::id).toList();
            request.coins =
                    selection.withSmallCoins(selection.cover(units, payable.size()), payable.size(), feeLimit());
            request.change = selection.changeOutputs(request.coins, units);
            return coins.verify(request.coins) ? payments.sign("pay", request) : UNCONFIRMED;
        });
        final Set<Long> signed = payments.all().stream()
                .flatMap(payment -> payment.withdrawals().stream())
                .map(Payment.Withdrawal::id)
                .collect(Collectors.toSet());
        for (final Due withdrawal : payable) {
            if (!signed.contains(withdrawal.id())) {
                final String why = blocker == null ? "the vault has left it out of a payment" : blocker;
                due.waits(withdrawal, WaitReason.SIGNATURE, why, nowMs);
            }
        }
    }

    /** Removes the withdrawals that have to wait for coins or for lower fees, and returns the sum of the others. */
    private long retainPayable(final List<Due> withdrawals, final CoinSelection selection, final long nowMs)
            throws SQLException {
        final List<Due> payable = new ArrayList<>();
        long units = 0;
        for (final Due withdrawal : withdrawals) {
            final List<Spent> inputs =
                    selection.cover(units + withdrawal.units().longValue(), payable.size() + 1);
            if (inputs.isEmpty()) {
                lacking = Math.min(lacking, units + withdrawal.units().longValue() - selection.maxPayable(feeLimit()));
                due.waits(withdrawal, WaitReason.FUNDS, "the wallet has too few coins that are certain", nowMs);
            } else if (selection.fee(inputs.size(), payable.size() + 1) > feeLimit()) {
                due.waits(withdrawal, WaitReason.FEES, "it would cost more than fee_limit", nowMs);
            } else {
                payable.add(withdrawal);
                units += withdrawal.units().longValue();
            }
        }
        withdrawals.retainAll(payable);
        return units;
    }

    @Override
    public Set<String> refusedRecipients(final Payment payment) throws NodeException {
        return new RefusedRecipients(session, payment, payments.broadcastError(payment)).find();
    }

    /** Refused payments block another withdrawal only if the coins that they lock would cover it. */
    @Override
    public boolean isInTheWay(final Payment payment) {
        final long locked = payments.unmined().stream()
                .filter(payments::isRefused)
                .mapToLong(refused -> CoinSelection.sum(refused.coins()))
                .sum();
        return locked >= lacked;
    }

    @Override
    public boolean isOvertaken(final Payment payment, final Head head) throws SQLException {
        return !session.list(
                        SPENT, row -> 1, payment.coins().stream().map(Spent::id).toArray(String[]::new), head.height())
                .isEmpty();
    }

    /** Pays the higher fee from the change, or adds inputs if that fails. */
    @Override
    public String raise(final Payment payment, final Cause cause, final Head head) throws SQLException, NodeException {
        final long before = payment.price().maxFee().longValue();
        final FeeRates rates = feeRates();
        final boolean isUnderpriced = payments.broadcast(payment) == Broadcast.Outcome.UNDERPRICED;
        final ReplacementCost cost =
                cause != Cause.REJECTED || isUnderpriced ? replacementCost(payment) : ReplacementCost.NONE;
        final boolean isOutbid = cost.fee(payment.price().gas()) > payment.fee().longValue();
        if (cause == Cause.REJECTED && !isOutbid && !mayBeTooCheap(payment, rates)) {
            return null;
        }
        // A refused version need not be outbid, beyond the small increase that the vault always makes.
        final long rate = Math.max(rates.offer(), payments.isRefused(payment) ? before : before + before / 4 + 1);
        final long outbiddingRate = Math.max(rate, cost.rate(replacementSize(payment, 0)));
        final String blocker = payments.replace(payment, coins.request(outbiddingRate));
        if (blocker == null) {
            return null;
        }
        return coins.spend(head, rate, (selection, request) -> {
            request.coins = selection.cover(outbiddingRate * payment.price().gas(), 0);
            if (request.coins.isEmpty()) {
                return blocker;
            }
            request.price = FreeCoins.price(Math.max(rate, cost.rate(replacementSize(payment, request.coins.size()))));
            return coins.verify(request.coins) ? payments.replace(payment, request) : UNCONFIRMED;
        });
    }

    @Override
    public Map<String, String> maintain(final Head head) throws SQLException, NodeException {
        lacked = lacking;
        lacking = Long.MAX_VALUE;
        final BigInteger sum = BigInteger.valueOf(coins.recount(head));
        final long excess = due.excess(asset, sum).longValue();
        if (excess > 0 && !payments.wasJustCancelled(session.own().cold(), asset.asset())) {
            final String blocker = coins.spend(head, feeRates().offer(), (selection, request) -> {
                request.recipient = session.own().cold();
                request.units = BigInteger.valueOf(Math.min(excess, selection.maxPayable(feeLimit())));
                request.coins = selection.cover(request.units.longValue(), 1);
                return coins.verify(request.coins) ? payments.sign("move", request) : UNCONFIRMED;
            });
            if (blocker != null) {
                session.waits("store", asset.asset() + " is not stored: " + blocker);
            }
        }
        return Map.of(asset.asset(), asset.text(sum));
    }

    /**
     * Asks the nodes what a replacement must pay. A recipient who spends an unconfirmed payout raises that price by the
     * fee of their own transaction. A price above {@code fee_limit} is ignored, since another node may take less.
     */
    private ReplacementCost replacementCost(final Payment payment) throws NodeException {
        final ReplacementCost cost = node.replacementCost(payment.ids());
        final long size = replacementSize(payment, 0);
        return cost.rate(size) * size <= feeLimit() ? cost : ReplacementCost.NONE;
    }

    /** Returns the size in vB of the next version, which has one change output, or of this one if that is smaller. */
    private long replacementSize(final Payment payment, final int addedCoins) {
        final List<String> recipients = new ArrayList<>(session.own().wallets());
        payment.outputs().stream()
                .filter(output -> !output.leftOut())
                .forEach(output -> recipients.add(output.address()));
        final int size = BitcoinTransfer.size(
                payment.coins().size() + addedCoins,
                recipients,
                BitcoinChain.of(session.settings().chain()));
        return addedCoins > 0 ? size : Math.min(size, payment.price().gas());
    }

    /** Whether a higher fee may help. A node can refuse a low fee in words that are not recognised. */
    private boolean mayBeTooCheap(final Payment payment, final FeeRates rates) {
        final boolean isBelowMarket = payment.price().maxFee().longValue() < rates.offer();
        return switch (payments.broadcast(payment)) {
            case UNDERPRICED ->
                isBelowMarket || rates.poolMinimum() == 0 && payment.ids().size() < MAX_PROBES;
            case REFUSED -> isBelowMarket;
            case TAKEN, CONFLICTING, UNFUNDED, UNKNOWN -> false;
        };
    }

    private FeeRates feeRates() throws NodeException {
        final FeeRates rates = node.feeRates();
        if (rates.estimate() == 0) {
            LOGGER.warn(
                    "event=no_fee_estimate network={} pool_minimum={} offer={}",
                    session.name(),
                    rates.poolMinimum(),
                    rates.offer());
        }
        return rates;
    }

    private long feeLimit() {
        return session.settings().feeLimitUnits().longValue();
    }
}
