package io.unidatum.exchange.ledger;

import io.unidatum.exchange.ledger.rows.LedgerFault;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records the first fault, which stops the whole adapter, and notifies the handler once. Thread safe. */
final class FaultListener {
    private static final Logger LOGGER = LoggerFactory.getLogger(LedgerAdapter.class);

    private final Consumer<LedgerFault> handler;
    private volatile LedgerFault fault;

    FaultListener(final Consumer<LedgerFault> handler) {
        this.handler = handler;
    }

    void onFault(final LedgerFault newFault) {
        synchronized (this) {
            if (fault != null) {
                return;
            }
            fault = newFault;
        }
        LOGGER.error("event=ledger_stopped message=\"{}\"", newFault.getMessage(), newFault);
        handler.accept(newFault);
    }

    boolean isFaulted() {
        return fault != null;
    }

    /** The first fault; null if there is none. */
    LedgerFault fault() {
        return fault;
    }
}
