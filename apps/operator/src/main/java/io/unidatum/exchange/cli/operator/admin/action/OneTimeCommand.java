package io.unidatum.exchange.cli.operator.admin.action;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.settings.DataSettings;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.ledger.cluster.DepositLookup;
import io.unidatum.exchange.runtime.postgres.LedgerProgress;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * Sends a command whose id may be used only once. The cluster remembers recent ids; once it has evicted some, it
 * accepts a command only from a sender that has searched the ledger for the id.
 */
public record OneTimeCommand(PostgresSettings postgres, DataSettings data) {
    private static final long CATCH_UP_NS = TimeUnit.SECONDS.toNanos(20);

    /** Waits until the ledger has stored a sequence, so that it can be searched. Returns the sequence that it has. */
    public static long awaitLedger(final Connection connection, final long sequence) throws SQLException {
        final long reached = LedgerProgress.await(connection, sequence, CATCH_UP_NS);
        if (reached < sequence) {
            throw Rejects.error(RejectReason.DEPOSIT_NOT_CHECKED);
        }
        return reached;
    }

    /**
     * Sends the command, and searches the ledger only if the cluster demands it.
     *
     * @param send sends the command with the journal sequence up to which the ledger is known not to have the id.
     * @throws UserError if the id was used before, or the command is rejected for another reason.
     */
    public void apply(final byte[] id, final LongConsumer send) {
        try {
            send.accept(0);
        } catch (final UserError ex) {
            if (!Rejects.isCauseOf(RejectReason.DEPOSIT_NOT_CHECKED, ex)) {
                throw ex;
            }
            send.accept(searchLedger(id));
        }
    }

    private long searchLedger(final byte[] id) {
        try (Connection connection =
                postgres.connections(data, "exchange-deposit").getConnection()) {
            final DepositLookup lookup = DepositLookup.of(connection, id);
            if (lookup.isBooked()) {
                throw Rejects.error(RejectReason.DUPLICATE_DEPOSIT);
            }
            return lookup.checkedSequence();
        } catch (final SQLException ex) {
            throw postgres.unusable(ex);
        }
    }
}
