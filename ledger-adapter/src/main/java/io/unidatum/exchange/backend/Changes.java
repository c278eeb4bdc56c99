package io.unidatum.exchange.backend;

import io.unidatum.exchange.ledger.cluster.AdapterCommand;
import io.unidatum.exchange.ledger.cluster.CommandGateway;
import io.unidatum.exchange.ledger.cluster.LedgerBarrier;
import io.unidatum.exchange.ledger.cluster.RequestId;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.protocol.Actors;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.time.Duration;

/** Sends the back end's commands, and waits until the ledger shows their effects. Thread safe. */
record Changes(CommandGateway cluster, Database database, Duration timeout) {
    /**
     * Sends a command for an account. Each command is harmless to repeat, so its request id can be random.
     * {@code ALREADY_EXISTS} is no error: the caller reads from the ledger whose account or key that is.
     */
    void make(final long account, final AdapterCommand command) {
        final AdapterCommand addressed =
                commands -> command.encode(commands.account(account).actor(Actors.BACK_END));
        final RejectReason reason = cluster.execute(addressed, RequestId.random(), timeout.toNanos())
                .rejectReason();
        if (reason != RejectReason.NONE && reason != RejectReason.ALREADY_EXISTS) {
            throw Refusal.of(reason);
        }
        awaitLedger();
    }

    /** Waits until the ledger has every change that the cluster has acknowledged. */
    void awaitLedger() {
        if (!new LedgerBarrier(cluster, database, timeout.toMillis()).await()) {
            throw Refusal.notYet();
        }
    }
}
