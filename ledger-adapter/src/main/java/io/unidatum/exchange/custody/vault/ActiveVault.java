package io.unidatum.exchange.custody.vault;

import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.Payment;
import io.unidatum.exchange.network.PaymentRequest;
import io.unidatum.exchange.network.RecordIdentity;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * Calls the vault, and stores in {@code vault_record} who has signed before the signature is used. A lost vault cannot
 * say whether it has run without its standby, so {@link VaultPromotion} asks that row. The row also keeps the
 * signatures of a replaced vault from being used. Not thread safe.
 */
public final class ActiveVault {
    private static final String STORE = """
            INSERT INTO vault_record AS v (record_id, epoch, standbys) VALUES (?, ?, ?)
            ON CONFLICT (is_only_row) DO UPDATE
              SET record_id = excluded.record_id, epoch = excluded.epoch, standbys = excluded.standbys
            WHERE CASE WHEN v.record_id = excluded.record_id THEN v.epoch <= excluded.epoch
              ELSE v.record_id = '' OR ? END""";

    private static final String STORE_UNKNOWN = "UPDATE vault_record SET unknown_withdrawals = ?";
    private static final String STORED = "SELECT record_id, epoch FROM vault_record";

    private final Database database;
    private final VaultClient client;
    private List<Object> stored = List.of();

    public ActiveVault(final Database database, final VaultClient client) {
        this.database = database;
        this.client = client;
    }

    /** Returns the identity of the vault that has signed last, or null if none has. */
    static RecordIdentity storedRecord(final Connection connection) throws SQLException {
        return Sql.find(connection, STORED, row -> new RecordIdentity(row.getString(1), row.getLong(2)));
    }

    /** Executes an action that signs or releases something. */
    public <T> List<T> call(final String action, final PaymentRequest request, final Class<T> type)
            throws SQLException, NodeException {
        final VaultClient.Response<T> response = client.send(action, request, type);
        store(response);
        return response.results();
    }

    /** Lists payments. This happens in every round, so the row is written only if the signer has changed. */
    public List<Payment> list(final PaymentRequest request) throws SQLException, NodeException {
        final VaultClient.Response<Payment> response = client.send("payments", request, Payment.class);
        if (!stored.equals(signer(response))) {
            store(response);
            storeUnknown(request);
        }
        return response.results();
    }

    private void store(final VaultClient.Response<?> response) throws SQLException, NodeException {
        final RecordIdentity record = response.record();
        final String[] standbys = response.standbys().toArray(String[]::new);
        final RecordIdentity current = database.transact(connection -> {
            Sql.change(connection, STORE, record.id(), record.epoch(), standbys, client.hasOneAddress());
            return storedRecord(connection);
        });
        client.expect(current);
        if (!current.equals(record)) {
            stored = List.of();
            throw new NodeException("the vault that answers " + VaultClient.rejection(current, record));
        }
        stored = signer(response);
    }

    /** Records which withdrawals an operator must end. They arise only from a new file or a restore. */
    private void storeUnknown(final PaymentRequest request) throws SQLException, NodeException {
        final List<Object> signer = stored;
        // A failure must not keep the next round from asking again.
        stored = List.of();
        try {
            final Object ids = client.call("unknown", request, Long.class).toArray(Long[]::new);
            database.change(connection -> Sql.change(connection, STORE_UNKNOWN, ids));
        } catch (final NodeException ex) {
            // During a rolling upgrade, the vault may not have this action yet.
            if (!ex.isDefinite()) {
                throw ex;
            }
        }
        stored = signer;
    }

    private static List<Object> signer(final VaultClient.Response<?> response) {
        return List.of(response.record(), response.standbys());
    }
}
