package io.unidatum.exchange.custody.session;

import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.network.Arrival;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.address.Addresses;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** The dependencies shared by the components on a network's thread, valid for one term of the adapter. */
public record NetworkSession(
        NetworkSettings settings,
        Nodes nodes,
        NetworkAddresses addresses,
        Database database,
        NetworkAlerts alerts,
        CustodyContext context,
        AssetScales scales) {
    /** Creates a session that takes the file's scales for right until they are refreshed. */
    public NetworkSession(
            final NetworkSettings settings,
            final Nodes nodes,
            final NetworkAddresses addresses,
            final Database database,
            final NetworkAlerts alerts,
            final CustodyContext context) {
        this(settings, nodes, addresses, database, alerts, context, new AssetScales());
    }

    public String name() {
        return settings.name();
    }

    public Addresses own() {
        return addresses.own();
    }

    /** Reads the exchange's scales again. */
    public void refreshScales() throws SQLException {
        scales.refresh(this);
    }

    /** Returns the assets that do not wait for their scale to be corrected. */
    public List<NetworkAsset> usableAssets() {
        return settings.assets().stream().filter(scales::agree).toList();
    }

    public void waits(final String about, final String message) {
        alerts.waits(about, message, context.alertExpiryMs);
    }

    public void alarm(final String about, final String message) {
        alerts.alarm(about, message, context.alertExpiryMs);
    }

    /** Whether every node reports a deposit in the block at this height. */
    public boolean confirms(final long height, final Arrival deposit) throws SQLException, NodeException {
        return new DepositReports(this).areUnanimous(height, deposit);
    }

    /** Runs a statement whose first parameter is the network's name. */
    public int change(final String sql, final Object... values) throws SQLException {
        return database.transact(connection -> Sql.change(connection, sql, withName(values)));
    }

    /** Runs a query whose first parameter is the network's name. */
    public <T> List<T> list(final String sql, final Sql.Row<T> row, final Object... values) throws SQLException {
        return database.byIndex(connection -> Sql.list(connection, sql, row, withName(values)));
    }

    /** As {@link #list}, but {@linkplain Database#unfenced() unfenced}: for reports, and for finding work to do. */
    public <T> List<T> peek(final String sql, final Sql.Row<T> row, final Object... values) throws SQLException {
        return database.unfenced().byIndex(connection -> Sql.list(connection, sql, row, withName(values)));
    }

    /** Whether an unfenced query, whose only parameter is the network's name, returns a row. */
    public boolean hasAny(final String sql) throws SQLException {
        return !peek(sql, row -> true).isEmpty();
    }

    private Object[] withName(final Object... values) {
        return Stream.concat(Stream.of(name()), Arrays.stream(values)).toArray();
    }
}
