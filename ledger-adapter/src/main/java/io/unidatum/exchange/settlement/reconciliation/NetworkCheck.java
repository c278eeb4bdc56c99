package io.unidatum.exchange.settlement.reconciliation;

import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Whether, on each network, wallets = ledger + reserve - costs, as of the last block that was read; and whether all
 * networks together have what customers own.
 */
final class NetworkCheck {
    private static final String CHECK = "networks";
    private static final int TRIES = 3;
    private static final int SCALE = 8;

    /** What left counts only as far as the books know what it was for. */
    private static final String SUMS = """
            WITH here AS (SELECT ?::text AS network, ?::text AS asset, ?::bigint AS height),
              flows AS (SELECT f.* FROM network_flows f JOIN here USING (network, asset) WHERE block_height <= height),
              sent AS (SELECT transaction_id AS id FROM flows WHERE paid > 0),
              theirs AS (SELECT w.* FROM withdrawals w JOIN assets a USING (asset_id) JOIN here ON a.name = here.asset)
            SELECT f.*, d.*,
              (SELECT coalesce(sum(amount), 0) FROM theirs WHERE state = 2
                AND encode(transaction_id, 'hex') IN (SELECT right(id, 64) FROM sent))
              + (SELECT coalesce(sum(amount), 0) FROM network_forgotten JOIN here USING (network, asset)
                WHERE is_taken_off AND transaction_id IN (SELECT id FROM sent)),
              (SELECT coalesce(sum(amount), 0) FROM theirs w JOIN network_payouts p USING (withdrawal_id)
                WHERE state = 1 AND EXISTS (SELECT FROM unnest(p.transaction_ids) id JOIN sent USING (id)))
            FROM (SELECT coalesce(sum(at_addresses), 0), coalesce(sum(reserve), 0), coalesce(sum(cost), 0)
                FROM flows) f,
              (SELECT coalesce(sum(units), 0), coalesce(sum(units) FILTER (WHERE NOT EXISTS
                  (SELECT FROM deposits l WHERE l.deposit_id = n.deposit_id)), 0)
                FROM network_deposits n JOIN here USING (network, asset)
                WHERE block_height <= height AND state IN ('seen', 'small', 'due', 'credited', 'unclaimed')) d""";

    private static final String OWNED = """
            SELECT coalesce(sum(b.available + b.held), 0) FROM balances b JOIN assets a USING (asset_id)
            WHERE a.name = ?""";

    private final List<NetworkSettings> networks;
    private final Database database;
    private final boolean isComplete;

    /** A complete check asks the node for each deposit address, too. */
    NetworkCheck(final List<NetworkSettings> networks, final Database database, final boolean isComplete) {
        this.networks = networks;
        this.database = database;
        this.isComplete = isComplete;
    }

    /** Looks again when something seems to be missing: blocks can be replaced while they are being counted. */
    void run(final Report report) throws SQLException, InterruptedException {
        for (int i = 1; !networks.isEmpty(); i++) {
            final List<String> notes = new ArrayList<>();
            final Set<String> away = new LinkedHashSet<>();
            final List<Difference> differences = compare(notes, away);
            if (differences.isEmpty() && away.isEmpty() || i == TRIES) {
                notes.forEach(report::note);
                differences.forEach(report::add);
                if (!away.isEmpty()) {
                    throw new IllegalStateException(String.join("; ", away));
                }
                return;
            }
            TimeUnit.SECONDS.sleep(1);
        }
    }

    private List<Difference> compare(final List<String> notes, final Set<String> away) throws SQLException {
        final Map<String, BigDecimal> owned = new TreeMap<>();
        final List<Sums> all = database.transact(connection -> read(connection, owned));
        final Map<String, BigDecimal> backing = new HashMap<>();
        final List<Difference> differences = new ArrayList<>();
        for (final Sums sums : all) {
            final NetworkAsset asset = sums.asset();
            final String subject = asset.asset() + " on " + sums.network().name();
            final NetworkHoldings holdings = new NetworkHoldings(sums.network(), asset, sums.height(), database);
            final BigInteger found;
            try {
                found = holdings.ofWallets().add(isComplete ? holdings.atAddresses(notes) : sums.atAddresses());
            } catch (final NodeException ex) {
                away.add(sums.network().name() + " was not compared: " + ex.getMessage());
                owned.remove(asset.asset());
                continue;
            }
            final BigInteger expected = sums.ledger().add(sums.reserve()).subtract(sums.costs());
            final BigInteger surplus = found.subtract(expected);
            notes.add(subject + " at block " + sums.height() + ": wallets " + asset.text(found) + " = ledger "
                    + asset.text(sums.ledger()) + " + reserve " + asset.text(sums.reserve()) + " - costs "
                    + asset.text(sums.costs())
                    + (surplus.signum() == 0 ? "" : surplus.signum() > 0 ? " + surplus " : " - missing ")
                    + (surplus.signum() == 0 ? "" : asset.text(surplus.abs())));
            if (surplus.signum() < 0) {
                differences.add(new Difference(
                        CHECK,
                        subject,
                        scaled(asset, expected),
                        scaled(asset, found),
                        "the wallets have less than the books"));
            }
            backing.merge(asset.asset(), scaled(asset, found.add(sums.underWay())), BigDecimal::add);
        }
        owned.forEach((asset, amount) -> {
            if (backing.get(asset).compareTo(amount) < 0) {
                differences.add(new Difference(
                        CHECK,
                        asset,
                        amount,
                        backing.get(asset),
                        "all networks together have less than customers own"));
            }
        });
        return differences;
    }

    private List<Sums> read(final Connection connection, final Map<String, BigDecimal> owned) throws SQLException {
        final List<Sums> all = new ArrayList<>();
        final Set<String> elsewhere = new HashSet<>();
        for (final NetworkSettings network : networks) {
            final long height =
                    Sql.number(connection, "SELECT next_height FROM network_scans WHERE network = ?", network.name())
                            - 1;
            for (final NetworkAsset asset : network.assetsAndCoin()) {
                if (height < 0 || asset.isElsewhere() || network.asset(asset.asset()) == null) {
                    elsewhere.add(asset.asset());
                }
                if (height >= 0) {
                    all.add(Sql.find(
                            connection,
                            SUMS,
                            row -> Sums.read(row, network, asset, height),
                            network.name(),
                            asset.asset(),
                            height));
                    owned.put(asset.asset(), Sql.find(connection, OWNED, row -> row.getBigDecimal(1), asset.asset()));
                }
            }
        }
        owned.keySet().removeAll(elsewhere);
        return all;
    }

    private static BigDecimal scaled(final NetworkAsset asset, final BigInteger units) {
        return new BigDecimal(units, asset.decimals() - SCALE);
    }

    /**
     * What the records say of an asset on a network, in its smallest units there.
     *
     * @param ledger what customers have sent, less what they were paid.
     * @param underWay what was paid and is not booked yet, less what has arrived and is not credited.
     */
    private record Sums(
            NetworkSettings network,
            NetworkAsset asset,
            long height,
            BigInteger atAddresses,
            BigInteger reserve,
            BigInteger costs,
            BigInteger ledger,
            BigInteger underWay) {
        static Sums read(
                final ResultSet row, final NetworkSettings network, final NetworkAsset asset, final long height)
                throws SQLException {
            final BigInteger booked = asset.units(row.getBigDecimal(6).movePointLeft(SCALE));
            final BigInteger open = asset.units(row.getBigDecimal(7).movePointLeft(SCALE));
            return new Sums(
                    network,
                    asset,
                    height,
                    row.getBigDecimal(1).toBigInteger(),
                    row.getBigDecimal(2).toBigInteger(),
                    row.getBigDecimal(3).toBigInteger(),
                    row.getBigDecimal(4).toBigInteger().subtract(booked).subtract(open),
                    open.subtract(row.getBigDecimal(5).toBigInteger()));
        }
    }
}
