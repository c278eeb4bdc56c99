package io.unidatum.exchange.custody.payments;

import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.network.Confirmations;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.Payment.Spent;
import io.unidatum.exchange.network.PaymentRequest;
import io.unidatum.exchange.network.Price;
import io.unidatum.exchange.network.bitcoin.BitcoinPayments;
import io.unidatum.exchange.network.bitcoin.CoinClaim;
import java.math.BigInteger;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The coins that a Bitcoin payment may spend. PostgreSQL lists them, but the node must confirm each, and the vault must
 * not have it in another payment. A coin on which they disagree does not keep the others from being spent. Not thread
 * safe.
 */
final class FreeCoins {
    /** The number of times that coins are selected for one signature while the vault refuses some of them. */
    private static final int MAX_SELECTIONS = 10;

    /** Selects the unspent coins of the hot wallet and of credited deposits. */
    private static final String UNSPENT = """
            SELECT coin_id, account_id, units, block_height, is_mined FROM network_coins c
            WHERE network = ? AND spent_height IS NULL AND (account_id = 0 OR EXISTS (SELECT FROM network_deposits d
              WHERE d.account_id = c.account_id AND d.network = c.network AND d.state = 'credited'
                AND d.transaction_id = split_part(c.coin_id, ':', 1)))
            ORDER BY units DESC, coin_id""";

    /** A reorg can bring back any version of these payments, including one that has lost against another. */
    private static final String WATCHED = """
            SELECT DISTINCT unnest(coins) FROM network_transactions
            WHERE network = ? AND (closed_at IS NULL OR closed_height > ?)""";

    private final NetworkSession session;
    private final OpenPayments payments;
    private final BitcoinPayments node;

    /** Recorded coins that the node does not confirm, by id. They are not spent until the node confirms them. */
    private final Map<String, Spent> doubted = new HashMap<>();

    /** One attempt to have a transaction signed. */
    @FunctionalInterface
    interface Attempt {
        /** Completes the request with coins from the selection, and sends it. Returns why that has failed, or null. */
        String sign(CoinSelection selection, PaymentRequest request) throws SQLException, NodeException;
    }

    FreeCoins(final NetworkSession session, final OpenPayments payments, final BitcoinPayments node) {
        this.session = session;
        this.payments = payments;
        this.node = node;
    }

    /**
     * Makes an attempt, and repeats it while the vault refuses coins. If a coin's payment is closed, the next request
     * says so, and the vault frees what the mined version did not spend. Any other coin is left out of the next
     * selection. Since nothing is remembered, this also works for payments that an earlier release has closed.
     *
     * @param rate the fee rate in sat/vB.
     * @return the result of the last attempt.
     */
    String spend(final Head head, final long rate, final Attempt attempt) throws SQLException, NodeException {
        final List<Spent> coins = new ArrayList<>(withoutDoubted(unspent(head)));
        final Set<Long> closed = new HashSet<>();
        String blocker = null;
        for (int i = 0; i < MAX_SELECTIONS; i++) {
            final PaymentRequest request = request(rate);
            request.closed = List.copyOf(closed);
            blocker = attempt.sign(new CoinSelection(coins, rate), request);
            final List<CoinClaim> claims = blocker == null ? List.of() : CoinClaim.in(blocker);
            if (claims.isEmpty()) {
                break;
            }
            for (final CoinClaim claim : claims) {
                if (isClosed(claim) && !request.closed.contains(claim.payment())) {
                    closed.add(claim.payment());
                } else {
                    coins.removeIf(coin -> coin.id().equals(claim.coin()));
                    session.waits(claim.coin(), "the vault does not free coin " + claim.coin());
                }
            }
        }
        return blocker;
    }

    /** Creates a request at a fee rate in sat/vB. */
    PaymentRequest request(final long rate) throws SQLException {
        final PaymentRequest request = payments.request();
        request.price = price(rate);
        return request;
    }

    /** Returns the price of a request at a fee rate in sat/vB. */
    static Price price(final long rate) {
        return new Price(0, BigInteger.valueOf(rate), BigInteger.ZERO);
    }

    /** Asks the node again about the coins that it did not confirm, and returns the sum of the free coins. */
    long recount(final Head head) throws SQLException, NodeException {
        final List<Spent> unspent = unspent(head);
        doubted.values().retainAll(unspent);
        verify(List.copyOf(doubted.values()));
        return CoinSelection.sum(withoutDoubted(unspent));
    }

    /**
     * Sets aside the coins that the node does not confirm, and returns whether it confirms all. This must precede a
     * signature, because the vault never accepts another amount for a coin.
     */
    boolean verify(final List<Spent> coins) throws NodeException {
        for (final Spent coin : coins) {
            final String address = coin.account() == 0
                    ? session.own().wallets().get(0)
                    : session.own().deposit(coin.account());
            if (node.spendable(coin.id(), address) == coin.units()) {
                doubted.remove(coin.id());
                session.alerts().clear(coin.id());
            } else {
                doubted.put(coin.id(), coin);
                session.waits(coin.id(), "the node does not have coin " + coin.id() + " as PostgreSQL does");
            }
        }
        return withoutDoubted(coins).size() == coins.size();
    }

    private boolean isClosed(final CoinClaim claim) {
        return claim.payment() != CoinClaim.UNKNOWN && payments.isClosed(claim.payment());
    }

    private List<Spent> withoutDoubted(final List<Spent> coins) {
        return coins.stream().filter(coin -> !doubted.containsKey(coin.id())).toList();
    }

    /** Returns the confirmed, mature coins that no open or watched payment spends, largest first. */
    private List<Spent> unspent(final Head head) throws SQLException {
        final Set<String> taken = payments.all().stream()
                .flatMap(payment -> payment.coins().stream())
                .map(Spent::id)
                .collect(Collectors.toCollection(HashSet::new));
        taken.addAll(session.list(
                WATCHED,
                row -> row.getString(1),
                head.height() - session.settings().watchedBlocks()));
        final Confirmations confirmations =
                session.settings().confirmations(session.settings().coin());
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
