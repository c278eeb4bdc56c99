package io.unidatum.exchange.decoin.funds;

import io.unidatum.exchange.decoin.node.DecoinAddress;
import io.unidatum.exchange.decoin.node.KeyPath;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;

/** Derives an account's deposit address, and records it in {@code deposit_addresses} before it is handed out. */
record DepositAddresses(FundsContext context) {
    private static final String RECORDED = "SELECT address FROM deposit_addresses WHERE account_id = ?";
    private static final String RECORD = """
            INSERT INTO deposit_addresses (account_id, address, wallet_id) VALUES (?, ?, ?)
            ON CONFLICT (account_id) DO NOTHING""";

    /** Returns an existing account's deposit address. */
    String of(final Connection connection, final int account) throws SQLException, IOException {
        final String known = Sql.find(connection, RECORDED, row -> row.getString(1), (long) account);
        if (known != null) {
            return known;
        }
        final KeyPath path = new KeyPath(KeyPath.Branch.DEPOSIT, account);
        final String address = DecoinAddress.of(context.signer().publicKey(path));
        Sql.change(connection, RECORD, (long) account, address, -account);
        return address;
    }
}
