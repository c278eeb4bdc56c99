package io.unidatum.exchange.custody;

import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.address.Destination;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The withdrawals that a network has to pay. One that has to wait holds up no other. Not thread safe. */
final class DueWithdrawals {

    private static final String UNPAID = """
            SELECT w.withdrawal_id, w.account_id, a.name, w.amount, w.address,
              CASE c.state WHEN 'refused' THEN c.reason END
            FROM withdrawals w JOIN assets a USING (asset_id) CROSS JOIN LATERAL (SELECT * FROM withdrawal_checks s
              WHERE s.withdrawal_id = w.withdrawal_id OFFSET 0) c
            WHERE w.state = 1 AND a.name = ANY (?) AND c.state <> 'waiting'
              AND (SELECT p.network FROM network_payouts p WHERE p.withdrawal_id = w.withdrawal_id) IS NULL
            ORDER BY w.withdrawal_id LIMIT 100000""";

    private final NetworkSession session;
    private final OpenPayments payments;
    private final PaymentEnds ends;
    private final Map<Long, Long> notBeforeMs = new HashMap<>();
    private final Map<String, BigDecimal> owed = new HashMap<>();
    private final Set<Long> waiting = new HashSet<>();

    DueWithdrawals(final NetworkSession session, final OpenPayments payments, final PaymentEnds ends) {
        this.session = session;
        this.payments = payments;
        this.ends = ends;
    }

    /** A withdrawal that can be paid here, as the books have it. */
    record Due(long id, long account, NetworkAsset asset, BigInteger units, String address) {}

    private record Row(long id, long account, String asset, long amount, String address, String refusal) {}

    /** The number of withdrawals that could not be paid when they were last looked at. */
    int waiting() {
        return waiting.size();
    }

    /** Some of those whose turn it is. Gives back the money of those that can never be paid. */
    List<Due> next(final Wallets wallets, final long nowMs) throws SQLException, NodeException {
        final NetworkSettings settings = session.settings();
        final List<Row> rows = session.database()
                .byIndex(connection -> Sql.list(
                        connection,
                        UNPAID,
                        row -> new Row(
                                row.getLong(1),
                                row.getLong(2),
                                row.getString(3),
                                row.getLong(4),
                                row.getString(5),
                                row.getString(6)),
                        (Object) settings.assets().stream()
                                .map(NetworkAsset::asset)
                                .toArray(String[]::new)));
        final Set<Long> ids = rows.stream().map(Row::id).collect(Collectors.toSet());
        waiting.stream().filter(id -> !ids.contains(id)).forEach(id -> session.troubles()
                .over("withdrawal " + id));
        waiting.retainAll(ids);
        notBeforeMs.keySet().retainAll(ids);
        // Those that were never tried come first, then those that have waited longest for their turn.
        rows.sort(Comparator.comparing(row -> notBeforeMs.getOrDefault(row.id(), Long.MIN_VALUE)));
        owed.clear();
        final List<Due> due = new ArrayList<>();
        for (final Row row : rows) {
            if (!isPaidHere(row)) {
                continue;
            }
            owed.merge(row.asset(), BigDecimal.valueOf(row.amount(), Decimal8.DECIMALS), BigDecimal::add);
            if (due.size() < wallets.maxWithdrawals() && notBeforeMs.getOrDefault(row.id(), nowMs) <= nowMs) {
                take(row, wallets, nowMs).ifPresent(due::add);
            }
        }
        return due;
    }

    /**
     * What goes to the cold address of what the wallets have: nothing that withdrawals wait for, and otherwise down to
     * half of the maximum, so that not each deposit costs a fee.
     */
    BigInteger tooMuch(final NetworkAsset asset, final BigInteger units) {
        if (asset.hotMaximum() == null || session.own().cold() == null) {
            return BigInteger.ZERO;
        }
        final BigInteger maximum = asset.units(asset.hotMaximum());
        final BigInteger spare = units.subtract(asset.units(owed.getOrDefault(asset.asset(), BigDecimal.ZERO)));
        return spare.compareTo(maximum) > 0 ? spare.subtract(maximum.shiftRight(1)) : BigInteger.ZERO;
    }

    /** Has it tried again in the next round. */
    void waits(final Due withdrawal, final String why, final long nowMs) {
        final NetworkAsset asset = withdrawal.asset();
        waits(withdrawal.id(), " of " + asset.text(withdrawal.units()) + " " + asset.asset() + " waits: " + why, nowMs);
    }

    /** Gives the money back, unless something was signed: a crash or a restore can hide that from PostgreSQL. */
    void fail(final long id, final long account, final String why, final long nowMs)
            throws SQLException, NodeException {
        final String doubt = payments.mayBePaid(id);
        if (doubt == null) {
            ends.fail(id, account, why, nowMs);
            notBeforeMs.put(id, nowMs + session.context().retryMs);
        } else {
            waits(id, " is not given back: " + doubt, nowMs);
        }
    }

    private void waits(final long id, final String message, final long nowMs) {
        waiting.add(id);
        notBeforeMs.put(id, nowMs + session.context().roundMs);
        session.waits("withdrawal " + id, "withdrawal " + id + message);
    }

    private boolean isPaidHere(final Row row) {
        return session.name()
                .equals(Destination.parse(row.address())
                        .among(session.context().networks, row.asset())
                        .name());
    }

    private Optional<Due> take(final Row row, final Wallets wallets, final long nowMs)
            throws SQLException, NodeException {
        final NetworkSettings settings = session.settings();
        final Destination destination = Destination.parse(row.address());
        final NetworkAsset asset = settings.asset(row.asset());
        final String recipient = destination.on(settings).orElse(null);
        final BigInteger units = asset.units(row.amount()).orElse(null);
        final String obstacle;
        if (row.refusal() != null) {
            obstacle = row.refusal();
        } else if (payments.isReleased(row.id())) {
            obstacle = "it could not be paid when it was first tried";
        } else if (recipient == null) {
            obstacle = "not an address of " + settings.name();
        } else if (units == null) {
            obstacle = asset.asset() + " has only " + asset.decimals() + " decimals there";
        } else if (wallets.isTooSmall(row.amount())) {
            obstacle = "too little for " + settings.name();
        } else if (isOwn(recipient)) {
            obstacle = "the address is a wallet of the exchange itself";
        } else {
            return Optional.of(new Due(row.id(), row.account(), asset, units, recipient));
        }
        fail(row.id(), row.account(), obstacle, nowMs);
        return Optional.empty();
    }

    private boolean isOwn(final String address) throws SQLException {
        return session.own().all().contains(address)
                || !session.list("SELECT 1 FROM network_addresses WHERE network = ? AND address = ?", row -> 1, address)
                        .isEmpty();
    }
}
