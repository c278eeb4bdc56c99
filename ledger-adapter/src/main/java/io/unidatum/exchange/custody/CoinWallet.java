package io.unidatum.exchange.custody;

import io.unidatum.exchange.custody.DueWithdrawals.Due;
import io.unidatum.exchange.network.Confirmations;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.Payment;
import io.unidatum.exchange.network.Payment.Spent;
import io.unidatum.exchange.network.PaymentRequest;
import io.unidatum.exchange.network.Price;
import io.unidatum.exchange.network.bitcoin.BitcoinPayments;
import io.unidatum.exchange.network.bitcoin.FeeRates;
import java.math.BigInteger;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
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
    private static final long DUST_LIMIT = 546;

    /**
     * If the node does not report its minimum fee rate, a rejected payment is replaced with a higher fee once per
     * round, until the payment has this many versions.
     */
    private static final int MAX_PROBES = 8;

    /** Selects the unspent coins of the hot wallet and of credited deposits. */
    private static final String UNSPENT = """
            SELECT coin_id, account_id, units, block_height, is_mined FROM network_coins c
            WHERE network = ? AND spent_height IS NULL AND (account_id = 0 OR EXISTS (SELECT FROM network_deposits d
              WHERE d.account_id = c.account_id AND d.network = c.network AND d.state = 'credited'
                AND d.transaction_id = split_part(c.coin_id, ':', 1)))
            ORDER BY units DESC, coin_id""";

    private static final String SPENT =
            "SELECT 1 FROM network_coins WHERE network = ? AND coin_id = ANY (?) AND spent_height <= ?";

    private final NetworkSession session;
    private final NetworkAsset asset;
    private final OpenPayments payments;
    private final DueWithdrawals due;
    private final BitcoinPayments node;

    /** Recorded coins that the node does not confirm, by id. They are not spent until the node confirms them. */
    private final Map<String, Spent> doubted = new HashMap<>();

    private long nextMs;

    CoinWallet(final NetworkSession session, final OpenPayments payments, final DueWithdrawals due) {
        this.session = session;
        asset = session.settings().coin();
        this.payments = payments;
        this.due = due;
        node = new BitcoinPayments(session.settings());
    }

    @Override
    public int maxWithdrawals() {
        return BATCH;
    }

    /** There is no limit on Bitcoin, because a recipient cannot make a payment fail. */
    @Override
    public int maxInFlight() {
        return Integer.MAX_VALUE;
    }

    @Override
    public boolean isTooSmall(final long amount) {
        return amount < DUST_LIMIT;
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
        if (withdrawals.isEmpty()) {
            return;
        }
        final CoinSelection selection = new CoinSelection(free(head), rate);
        final List<Due> payable = new ArrayList<>();
        long units = 0;
        for (final Due withdrawal : withdrawals) {
            final List<Spent> coins = selection.cover(units + withdrawal.units().longValue(), payable.size() + 1);
            if (coins.isEmpty()) {
                due.waits(withdrawal, WaitReason.FUNDS, "the wallet has too few coins that are certain", nowMs);
            } else if (selection.fee(coins.size(), payable.size() + 1) > feeLimit()) {
                due.waits(withdrawal, WaitReason.FEES, "it would cost more than fee_limit", nowMs);
            } else {
                payable.add(withdrawal);
                units += withdrawal.units().longValue();
            }
        }
        if (payable.isEmpty()) {
            return;
        }
        final List<Spent> coins =
                selection.withSmallCoins(selection.cover(units, payable.size()), payable.size(), feeLimit());
        final PaymentRequest request = payments.request();
        request.withdrawals = payable.stream().map(Due::id).toList();
        request.change = selection.changeOutputs(coins, units);
        final String blocker = sign("pay", request, coins, rate);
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
        final boolean mayBeTooCheap = before < rates.offer()
                || rates.poolMinimum() == 0 && payment.ids().size() < MAX_PROBES;
        if (cause == Cause.REJECTED && !mayBeTooCheap) {
            return null;
        }
        final long rate = Math.max(rates.offer(), before + before / 4 + 1);
        final PaymentRequest request = payments.request();
        request.number = payment.number();
        final String blocker = sign("raise", request, List.of(), rate);
        if (blocker == null) {
            return null;
        }
        final List<Spent> more =
                new CoinSelection(free(head), rate).cover(rate * payment.price().gas(), 0);
        return more.isEmpty() ? blocker : sign("raise", request, more, rate);
    }

    @Override
    public Map<String, String> maintain(final Head head) throws SQLException, NodeException {
        final List<Spent> unspent = unspent(head);
        doubted.values().retainAll(unspent);
        verify(List.copyOf(doubted.values()));
        final List<Spent> free = withoutDoubted(unspent);
        final BigInteger sum = BigInteger.valueOf(CoinSelection.sum(free));
        final long excess = due.excess(asset, sum).longValue();
        if (excess > 0) {
            final long rate = feeRates().offer();
            final CoinSelection selection = new CoinSelection(free, rate);
            final PaymentRequest request = payments.request();
            request.recipient = session.own().cold();
            request.units = BigInteger.valueOf(Math.min(excess, selection.maxPayable(feeLimit())));
            final String blocker = sign("move", request, selection.cover(request.units.longValue(), 1), rate);
            if (blocker != null) {
                session.waits("store", asset.asset() + " is not stored: " + blocker);
            }
        }
        return Map.of(asset.asset(), asset.text(sum));
    }

    /**
     * The vault binds coins to a payment permanently, so verify PostgreSQL's records against the node before signing.
     */
    private String sign(final String action, final PaymentRequest request, final List<Spent> coins, final long rate)
            throws SQLException, NodeException {
        if (!verify(coins)) {
            return "the node does not confirm a coin that was chosen";
        }
        request.coins = coins;
        request.price = new Price(0, BigInteger.valueOf(rate), BigInteger.ZERO);
        return payments.sign(action, request);
    }

    /** Sets aside the coins that the node does not confirm, and returns whether it confirms all. */
    private boolean verify(final List<Spent> coins) throws NodeException {
        for (final Spent coin : coins) {
            final String address = coin.account() == 0
                    ? session.own().wallets().get(0)
                    : session.own().deposit(coin.account());
            if (node.worth(coin.id(), address) == coin.units()) {
                doubted.remove(coin.id());
                session.alerts().clear(coin.id());
            } else {
                doubted.put(coin.id(), coin);
                session.waits(coin.id(), "the node does not have coin " + coin.id() + " as PostgreSQL does");
            }
        }
        return withoutDoubted(coins).size() == coins.size();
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

    private List<Spent> free(final Head head) throws SQLException {
        return withoutDoubted(unspent(head));
    }

    private List<Spent> withoutDoubted(final List<Spent> coins) {
        return coins.stream().filter(coin -> !doubted.containsKey(coin.id())).toList();
    }

    /** Returns the confirmed, mature coins that no open payment spends, largest first. */
    private List<Spent> unspent(final Head head) throws SQLException {
        final Set<String> taken = payments.all().stream()
                .flatMap(payment -> payment.coins().stream())
                .map(Spent::id)
                .collect(Collectors.toSet());
        final Confirmations confirmations = session.settings().confirmations(asset);
        return session
                .list(
                        UNSPENT,
                        row -> confirmations.areMet(head, row.getLong(4), row.getLong(3))
                                        && (!row.getBoolean(5) || Confirmations.isMature(head, row.getLong(4)))
                                ? new Spent(row.getString(1), row.getInt(2), row.getLong(3))
                                : null)
                .stream()
                .filter(coin -> coin != null && !taken.contains(coin.id()))
                .toList();
    }
}
