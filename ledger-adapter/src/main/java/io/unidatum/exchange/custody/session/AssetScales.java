package io.unidatum.exchange.custody.session;

import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that the networks file and the exchange agree on how many coins a listed unit has. Credits and payments are
 * converted with the file's scale, so that a change in PostgreSQL cannot alter their amounts. If the exchange's scale
 * differs, the asset's deposits and withdrawals wait. One thread refreshes an instance, and any thread may read it.
 */
public final class AssetScales {
    private static final String ALERT_SUBJECT = "scale of ";
    private static final String LISTED = "SELECT name, scale FROM assets WHERE name = ANY (?)";
    private static final String CONVERT = """
            UPDATE network_deposits d SET amount = least(trunc(d.units * here.factor), 9223372036854775807)
            FROM (SELECT ?::text AS name, ?::text AS asset, ?::numeric AS factor) here
            WHERE d.network = here.name AND d.asset = here.asset AND d.state IN ('waiting', 'seen', 'small', 'due')
              AND d.amount <> trunc(d.units * here.factor)
              AND NOT EXISTS (SELECT FROM deposits l WHERE l.deposit_id = d.deposit_id OFFSET 0)""";

    /** The exchange's scales by asset, as of the last refresh. */
    private volatile Map<String, Long> listed = Map.of();

    AssetScales() {}

    /** Describes the first asset whose scales differ. An asset that the exchange does not have yet is left out. */
    public static Optional<String> mismatch(final Connection connection, final List<NetworkAsset> assets)
            throws SQLException {
        final AssetScales scales = read(connection, assets);
        return assets.stream().flatMap(asset -> scales.mismatch(asset).stream()).findFirst();
    }

    /** Reads the scales that the exchange has now. */
    public static AssetScales read(final Connection connection, final List<NetworkAsset> assets) throws SQLException {
        final Map<String, Long> found = new HashMap<>();
        assets.forEach(asset -> found.put(asset.asset(), (long) asset.scale()));
        final Object names = found.keySet().toArray(String[]::new);
        Sql.each(connection, LISTED, row -> found.put(row.getString(1), row.getLong(2)), names);
        final AssetScales scales = new AssetScales();
        scales.listed = found;
        return scales;
    }

    /** Whether an asset's scale in the file is the exchange's. */
    public boolean agree(final NetworkAsset asset) {
        return mismatch(asset).isEmpty();
    }

    /** Says why an asset waits; empty if its scales agree. */
    public Optional<String> mismatch(final NetworkAsset asset) {
        return asset.scaleMismatch(scale(asset));
    }

    /** Converts network units with the exchange's scale, which is the one that customers see. Empty on overflow. */
    public Optional<Long> shownAmount(final NetworkAsset asset, final BigInteger units) {
        final BigInteger amount =
                factor(asset, scale(asset)).multiply(new BigDecimal(units)).toBigInteger();
        return amount.bitLength() < Long.SIZE ? Optional.of(amount.longValueExact()) : Optional.empty();
    }

    /**
     * Reads the exchange's scales again, and raises an alarm for each that differs from the file's. Open deposits are
     * converted at the first call and after a change, since they may have been recorded with another scale.
     */
    void refresh(final NetworkSession session) throws SQLException {
        final List<NetworkAsset> assets = session.settings().assets();
        final AssetScales now = session.database().unfenced().transact(connection -> read(connection, assets));
        for (final NetworkAsset asset : assets) {
            final String name = asset.asset();
            if (!now.listed.get(name).equals(listed.get(name))) {
                session.change(CONVERT, name, factor(asset, now.scale(asset)));
            }
            now.mismatch(asset)
                    .ifPresentOrElse(
                            why -> session.alarm(
                                    ALERT_SUBJECT + name, "deposits and withdrawals of " + name + " wait: " + why),
                            () -> session.alerts().clear(ALERT_SUBJECT + name));
        }
        listed = now.listed;
    }

    private long scale(final NetworkAsset asset) {
        return listed.getOrDefault(asset.asset(), (long) asset.scale());
    }

    /** Returns the number of the exchange's units in one network unit, at a scale. */
    private static BigDecimal factor(final NetworkAsset asset, final long scale) {
        return BigDecimal.ONE
                .scaleByPowerOfTen(Decimal8.DECIMALS - asset.decimals())
                .divide(BigDecimal.valueOf(scale));
    }
}
