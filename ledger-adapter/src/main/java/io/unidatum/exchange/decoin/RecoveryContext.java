package io.unidatum.exchange.decoin;

import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.decoin.node.KeyPath;
import io.unidatum.exchange.decoin.node.TransferSigner;
import io.unidatum.exchange.ledger.fence.Database;
import java.sql.Connection;
import java.sql.SQLException;

/** Gives {@link Recovery} access to a stopped settlement. Settlement thread only. */
public final class RecoveryContext {
    private final Control control;
    private final Database database;
    private final DecoinNodeClient node;
    private final TransferSigner signer;

    RecoveryContext(
            final Control control, final Database database, final DecoinNodeClient node, final TransferSigner signer) {
        this.control = control;
        this.database = database;
        this.node = node;
        this.signer = signer;
    }

    /** Returns the current chain's number in the records. */
    public int chain() {
        return control.chain();
    }

    /** Returns the database, fenced by the adapter's term. */
    public Database database() {
        return database;
    }

    public DecoinNodeClient node() {
        return node;
    }

    /** The signer that has the keys of all wallets. */
    public TransferSigner signer() {
        return signer;
    }

    /** Whether each account has a custody wallet of its own; false if the wallets are pooled. */
    public boolean isSegregated() {
        return control.layout().isSegregated();
    }

    /** The id of the wallet that holds an account's DEC. */
    public int custodianOf(final long account) {
        return control.layout().custodianOf(account);
    }

    /** Whether a wallet is a clearing wallet: these are always in the records. */
    public boolean isClearing(final int walletId) {
        return walletId >= WalletLayout.FIRST_CLEARING && walletId <= WalletLayout.TRANSIT;
    }

    public KeyPath custodyPath(final int walletId) {
        return control.layout().path(walletId);
    }

    /** Records an empty custody wallet unless it already exists. */
    public void record(final Connection connection, final int walletId) throws SQLException {
        WalletRecords.create(connection, walletId, custodyPath(walletId), signer);
    }

    /** Resumes settlement when the transaction commits. */
    public void resume(final Connection connection, final long height) throws SQLException {
        Control.resumed(connection, control.chain(), height);
    }
}
