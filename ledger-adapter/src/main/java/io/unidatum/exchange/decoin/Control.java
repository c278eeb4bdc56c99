package io.unidatum.exchange.decoin;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * The single row of {@code settlement_control}.
 *
 * @param custodyWallets the number of custody wallets in pooled mode.
 * @param stopReason null unless settlement is stopped.
 * @param resume the operator's resume request; null if there is none.
 * @param awaitsAudit whether settlement has resumed, and has not compared all wallets since.
 */
record Control(
        int chain,
        CustodyMode mode,
        int custodyWallets,
        int clearingWallets,
        long nodeHeight,
        long lastTradeId,
        String stopReason,
        Resume resume,
        boolean awaitsAudit) {
    private static final String CREATE = """
            INSERT INTO settlement_control
              (chain, custody_mode, custody_wallets, clearing_wallets, node_height, last_trade_id)
            VALUES (1, ?, ?, ?, 0, 0) ON CONFLICT DO NOTHING""";
    private static final String LOAD = """
            SELECT chain, custody_mode, custody_wallets, clearing_wallets, node_height, last_trade_id, stop_reason,
              CASE WHEN resume_sequence IS NULL OR resume_sequence <= coalesce(
                (SELECT sequence FROM journal_position WHERE consumer = 'ledger'), 0) THEN resume END, awaits_audit
            FROM settlement_control""";
    private static final String STOP =
            "UPDATE settlement_control SET stopped_at = coalesce(stopped_at, clock_timestamp()), stop_reason = ?, ";
    private static final String RESUMED = """
            UPDATE settlement_control SET stopped_at = NULL, stop_reason = NULL, resume = NULL, resume_sequence = NULL,
              awaits_audit = true, chain = ?, node_height = ?""";

    /** The ways in which an operator can resume a stopped settlement. */
    enum Resume {
        /** Continue on the same chain with the same records. */
        CONTINUE,
        /** Start on a new chain with zero balances. */
        NEW_CHAIN,
        /** Stay stopped, and list the on-chain transfers that the records lack. */
        SHOW,
        /** Continue on the same chain after adding the missing transfers to the records. */
        ADOPT
    }

    static Control loadOrCreate(final Connection connection, final SettlementContext context) throws SQLException {
        Sql.change(connection, CREATE, context.custodyMode.code(), context.custodyWallets, context.clearingWallets);
        return load(connection);
    }

    /** Returns the mapping of accounts to wallets. */
    WalletLayout layout() {
        return new WalletLayout(mode, custodyWallets);
    }

    /** Checks that the settings match those with which the records were created. */
    void require(final SettlementContext context) {
        if (mode != context.custodyMode) {
            throw new IllegalStateException("custody is fixed: set CUSTODY_MODE=" + mode.code());
        }
        if (mode == CustodyMode.POOLED && custodyWallets != context.custodyWallets
                || clearingWallets != context.clearingWallets) {
            throw new IllegalStateException("the numbers of wallets are fixed: set CUSTODY_WALLETS=" + custodyWallets
                    + " and CLEARING_WALLETS=" + clearingWallets);
        }
    }

    static Control load(final Connection connection) throws SQLException {
        final Control control = Sql.find(connection, LOAD, Control::read);
        if (control == null) {
            throw new SQLException("settlement_control has lost its row: restore the database");
        }
        return control;
    }

    private static Control read(final ResultSet row) throws SQLException {
        final String resume = row.getString(8);
        return new Control(
                row.getInt(1),
                CustodyMode.of(row.getString(2)),
                row.getInt(3),
                row.getInt(4),
                row.getLong(5),
                row.getLong(6),
                row.getString(7),
                resume == null ? null : Resume.valueOf(resume),
                row.getBoolean(9));
    }

    /**
     * Performs a no-op update, so that this transaction's commit waits for the synchronous standby. Data read in the
     * transaction may come from an earlier, unacknowledged commit that the standby has not yet flushed.
     */
    static void confirm(final Connection connection) throws SQLException {
        Sql.change(connection, "UPDATE settlement_control SET node_height = node_height");
    }

    /** Stops settlement. A request to adopt may have arrived just now; removing it would report it as executed. */
    static void stop(final Connection connection, final String reason) throws SQLException {
        Sql.change(connection, STOP + "resume = CASE WHEN resume IN ('SHOW', 'ADOPT') THEN resume END", reason);
    }

    /** Ends the operator's request, with the reason why settlement stays stopped. */
    static void stayStopped(final Connection connection, final String reason) throws SQLException {
        Sql.change(connection, STOP + "resume = NULL, resume_sequence = NULL", reason);
    }

    static void resumed(final Connection connection, final int chain, final long nodeHeight) throws SQLException {
        Sql.change(connection, RESUMED, chain, nodeHeight);
    }

    static void audited(final Connection connection) throws SQLException {
        Sql.change(connection, "UPDATE settlement_control SET awaits_audit = false");
    }

    static void nodeHeight(final Connection connection, final long height) throws SQLException {
        Sql.change(connection, "UPDATE settlement_control SET node_height = ? WHERE node_height < ?", height, height);
    }
}
