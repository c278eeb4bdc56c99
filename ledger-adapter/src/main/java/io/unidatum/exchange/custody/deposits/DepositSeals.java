package io.unidatum.exchange.custody.deposits;

import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.network.Arrival;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.runtime.Hmac;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/**
 * Authenticates the database rows of deposits that a node has reported. Operators can release a deposit that the nodes
 * no longer confirm, and their decision is also stored in PostgreSQL. Without a seal, write access to the database
 * would therefore be enough to create money.
 */
public final class DepositSeals {
    private static final String SEAL = "UPDATE network_deposits SET seal = ? WHERE deposit_id = ? AND units = ?";
    private static final String READ =
            "SELECT seal FROM network_deposits WHERE network = ? AND deposit_id = decode(?, 'hex')";

    private DepositSeals() {}

    public static void seal(
            final Connection connection, final NetworkSession session, final Arrival arrival, final String blockHash)
            throws SQLException {
        final byte[] id = DepositRecords.id(session.settings(), arrival);
        Sql.change(connection, SEAL, of(session, arrival, blockHash), id, new BigDecimal(arrival.units()));
    }

    /** Whether a node has reported the deposit in the block that all nodes now have at its height. */
    static boolean isSealed(final NetworkSession session, final OpenDeposit deposit)
            throws SQLException, NodeException {
        final Optional<byte[]> expected =
                session.nodes().hash(deposit.height()).map(hash -> of(session, deposit.arrival(), hash));
        return expected.isPresent()
                && session.list(READ, row -> MessageDigest.isEqual(expected.get(), row.getBytes(1)), deposit.id())
                        .contains(true);
    }

    private static byte[] of(final NetworkSession session, final Arrival arrival, final String blockHash) {
        return Hmac.of(
                session.context().sealKey(),
                DepositRecords.id(session.settings(), arrival),
                (arrival.units() + " " + blockHash).getBytes(StandardCharsets.UTF_8));
    }
}
