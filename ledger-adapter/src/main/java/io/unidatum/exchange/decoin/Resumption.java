package io.unidatum.exchange.decoin;

import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.decoin.node.NodeTransaction;
import io.unidatum.exchange.ledger.fence.Database;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;

/**
 * Executes an operator's resume request after comparing the records with the chain. It blocks on the node, which is
 * acceptable because settlement is stopped.
 */
record Resumption(DecoinNodeClient client, Database database, Control control, WalletBook book, long nowMs) {
    private static final int KNOWN_TRANSFERS = 20;

    /**
     * Attempts to resume.
     *
     * @return null on success, after which the records must be reloaded, or else the reason why settlement stays
     *     stopped.
     * @throws SQLException if the transaction fails.
     */
    String run() throws SQLException {
        try {
            return control.resume() == Control.Resume.CONTINUE ? onSameChain() : onNewChain();
        } catch (final CompletionException ex) {
            return "the node does not answer (" + ex.getCause() + "): set resume again once it does";
        }
    }

    private String onSameChain() throws SQLException {
        final long height = client.height().join();
        for (final String id : confirmedIds()) {
            if (!client.transaction(id).join().map(NodeTransaction::confirmed).orElse(false)) {
                return "CONTINUE is not possible: the node does not have confirmed transfer " + id
                        + ". Bring the chain back, or resume with NEW_CHAIN";
            }
        }
        final List<OpenTransfer> again = new ArrayList<>();
        final List<OpenTransfer> lost = new ArrayList<>();
        sort(again, lost);
        database.change(connection -> {
            for (final OpenTransfer transfer : again) {
                TransferRecords.prepared(connection, transfer);
            }
            fail(connection, lost, "lost by the node, which has later ones of its sender");
            Control.resumed(connection, control.chain(), height);
        });
        return null;
    }

    /**
     * Classifies the open transfers that the node lacks. They are posted again, unless the node has a later nonce from
     * the same sender, in which case posting would jam the node.
     */
    private void sort(final List<OpenTransfer> again, final List<OpenTransfer> lost) {
        final Set<Wallet> later = new HashSet<>();
        final List<OpenTransfer> open = new ArrayList<>(book.open());
        for (int i = open.size() - 1; i >= 0; i--) {
            final OpenTransfer transfer = open.get(i);
            if (client.transaction(transfer.txId()).join().isPresent()) {
                later.add(transfer.sender());
            } else if (transfer.sender() != null && later.contains(transfer.sender())) {
                lost.add(transfer);
            } else if (transfer.state() != OpenTransfer.State.PREPARED) {
                again.add(transfer);
            }
        }
    }

    private String onNewChain() throws SQLException {
        final long height = client.height().join();
        final List<String> ids = new ArrayList<>(confirmedIds());
        book.open().forEach(transfer -> ids.add(transfer.txId()));
        for (final String id : ids) {
            if (client.transaction(id).join().isPresent()) {
                return "NEW_CHAIN is not possible: the node knows transfer " + id
                        + ", so this is the chain of the records. Resume with CONTINUE";
            }
        }
        database.change(connection -> {
            fail(connection, new ArrayList<>(book.open()), "its chain was abandoned");
            WalletRecords.empty(connection);
            Control.resumed(connection, control.chain() + 1, height);
        });
        return null;
    }

    private List<String> confirmedIds() throws SQLException {
        return database.transact(
                connection -> TransferRecords.lastConfirmed(connection, control.chain(), KNOWN_TRANSFERS));
    }

    private void fail(final Connection connection, final List<OpenTransfer> transfers, final String detail)
            throws SQLException {
        final Set<Long> batches = new HashSet<>();
        for (final OpenTransfer transfer : transfers) {
            TransferRecords.failed(connection, transfer, detail, nowMs);
            batches.add(transfer.batchId());
        }
        BatchRecords.advance(connection, batches, nowMs);
    }
}
