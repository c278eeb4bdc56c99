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
import java.math.BigInteger;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Pays on Bitcoin, several withdrawals in a transaction, with the coins that customers have deposited and that came
 * back as change.
 */
final class CoinWallet implements Wallets {
    /** Withdrawals in one transaction. */
    private static final int BATCH = 200;

    /** What Bitcoin's nodes do not pass on, because it costs more to spend than it is worth. */
    private static final long SMALLEST_COIN = 546;

    /** With fewer free coins, change is split, so that the next payment need not wait for blocks. */
    private static final int ENOUGH_COINS = 8;

    private static final int MAX_CHANGE = 4;
    private static final int MAX_COINS = 500;

    /** While fees are at most this, payments take small coins along. */
    private static final long LOW_RATE = 5;

    private static final int MERGED = 20;

    /** Bytes that spending a coin takes, and that everything else in a payment with its change does at most. */
    private static final int INPUT = 68;

    private static final int OUTPUT = 43;
    private static final int REST = 11 + OUTPUT * MAX_CHANGE;

    /** Those of the wallet, and of deposits that were credited. */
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

    @Override
    public boolean isTooSmall(final long amount) {
        return amount < SMALLEST_COIN;
    }

    @Override
    public int pay(final List<Due> withdrawals, final Head head, final long nowMs) throws SQLException, NodeException {
        if (!withdrawals.isEmpty() && nowMs >= nextMs) {
            nextMs = nowMs + session.context().batchMs;
            payTogether(withdrawals, head, nowMs);
        }
        // Those that are left wait for the next batch anyway.
        return 0;
    }

    private void payTogether(final List<Due> withdrawals, final Head head, final long nowMs)
            throws SQLException, NodeException {
        final long rate = node.feeRate();
        final List<Spent> free = free(head);
        final List<Due> payable = new ArrayList<>();
        List<Spent> coins = List.of();
        long units = 0;
        for (final Due withdrawal : withdrawals) {
            final List<Spent> more = select(free, units + withdrawal.units().longValue(), payable.size() + 1, rate);
            final long fee = rate * (REST + (long) OUTPUT * (payable.size() + 1) + (long) INPUT * more.size());
            if (more.isEmpty()) {
                due.waits(withdrawal, "the wallet has too few coins that are certain", nowMs);
            } else if (fee > session.settings().feeLimitUnits().longValue()) {
                due.waits(withdrawal, "it would cost more than fee_limit", nowMs);
            } else {
                payable.add(withdrawal);
                units += withdrawal.units().longValue();
                coins = more;
            }
        }
        if (!payable.isEmpty()) {
            final PaymentRequest request = payments.request();
            request.withdrawals = payable.stream().map(Due::id).toList();
            request.change = Math.max(1, Math.min(MAX_CHANGE, ENOUGH_COINS - free.size() + coins.size()));
            final String obstacle = sign("pay", request, coins, rate);
            if (obstacle != null) {
                payable.forEach(withdrawal -> due.waits(withdrawal, obstacle, nowMs));
            }
        }
    }

    @Override
    public boolean isOvertaken(final Payment payment, final Head head) throws SQLException {
        return !session.list(
                        SPENT, row -> 1, payment.coins().stream().map(Spent::id).toArray(String[]::new), head.height())
                .isEmpty();
    }

    /** Out of its change, or with another coin. */
    @Override
    public String raise(final Payment payment, final boolean isUrgent, final Head head)
            throws SQLException, NodeException {
        final long before = payment.price().maxFee().longValue();
        final long rate = Math.max(node.feeRate(), before + before / 4 + 1);
        final PaymentRequest request = payments.request();
        request.number = payment.number();
        final String obstacle = sign("raise", request, List.of(), rate);
        final List<Spent> free = obstacle == null ? List.of() : free(head);
        return free.isEmpty() ? obstacle : sign("raise", request, free.subList(0, 1), rate);
    }

    @Override
    public Map<String, String> tend(final Head head) throws SQLException, NodeException {
        final List<Spent> free = free(head);
        final BigInteger sum =
                BigInteger.valueOf(free.stream().mapToLong(Spent::units).sum());
        final long tooMuch = due.tooMuch(asset, sum).longValue();
        if (tooMuch > 0) {
            final long rate = node.feeRate();
            final long affordable = (session.settings().feeLimitUnits().longValue() / rate - REST - OUTPUT) / INPUT;
            // As much of it as one transaction can take.
            final long most = free.stream()
                            .limit(Math.min(MAX_COINS, Math.max(0, affordable)))
                            .mapToLong(coin -> Math.max(0, coin.units() - rate * INPUT))
                            .sum()
                    - rate * (REST + OUTPUT);
            final PaymentRequest request = payments.request();
            request.recipient = session.own().cold();
            request.units = BigInteger.valueOf(Math.min(tooMuch, most));
            final String obstacle = sign("move", request, select(free, request.units.longValue(), 1, rate), rate);
            if (obstacle != null) {
                session.waits("store", asset.asset() + " is not stored: " + obstacle);
            }
        }
        return Map.of(asset.asset(), asset.text(sum));
    }

    /** A payment keeps its coins for good, so the node has to confirm what PostgreSQL says of them. */
    private String sign(final String action, final PaymentRequest request, final List<Spent> coins, final long rate)
            throws SQLException, NodeException {
        for (final Spent coin : coins) {
            final String address = coin.account() == 0
                    ? session.own().wallets().get(0)
                    : session.own().deposit(coin.account());
            if (node.worth(coin.id(), address) != coin.units()) {
                return "the node does not have coin " + coin.id() + " as PostgreSQL does";
            }
        }
        request.coins = coins;
        request.price = new Price(0, BigInteger.valueOf(rate), BigInteger.ZERO);
        return payments.sign(action, request);
    }

    /** Coins that cover an amount with its fee, the largest first, and small ones while fees are low; or none. */
    private static List<Spent> select(final List<Spent> free, final long units, final int outputs, final long rate) {
        final List<Spent> coins = new ArrayList<>();
        long missing = units + rate * (REST + (long) OUTPUT * outputs);
        while (missing > 0 && coins.size() < Math.min(free.size(), MAX_COINS)) {
            coins.add(free.get(coins.size()));
            missing -= coins.get(coins.size() - 1).units() - rate * INPUT;
        }
        if (missing > 0) {
            return List.of();
        }
        final int kept = coins.size() + ENOUGH_COINS;
        for (int i = free.size() - 1; i >= kept && rate <= LOW_RATE && coins.size() < MERGED; i--) {
            if (free.get(i).units() > rate * INPUT) {
                coins.add(free.get(i));
            }
        }
        return coins;
    }

    /** Coins that no payment has, and that no reorganisation takes away; the largest first. */
    private List<Spent> free(final Head head) throws SQLException {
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
