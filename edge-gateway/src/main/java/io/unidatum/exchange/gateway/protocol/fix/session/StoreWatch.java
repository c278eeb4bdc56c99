package io.unidatum.exchange.gateway.protocol.fix.session;

import java.util.function.Supplier;

/** Carries the results of a session's writes to its event loop. The writer may call it from any thread. */
final class StoreWatch {
    private final FixVerticle port;
    private final FixSession session;
    private Supplier<String> lossHandler = () -> "";
    private volatile boolean isLost;

    StoreWatch(final FixVerticle port, final FixSession session) {
        this.port = port;
        this.session = session;
    }

    SessionState.Key key() {
        return session.key();
    }

    /** Whether a message of the session could not be stored. */
    boolean isStoreLost() {
        return isLost;
    }

    /** Implements {@link FixClient#whenStoreLost}. Call only on the event loop. */
    void whenLost(final Supplier<String> handler) {
        lossHandler = handler;
    }

    void onStored() {
        port.execute(() -> {
            session.input().pollGate();
            session.outbox().release();
        });
    }

    void onTakenOver() {
        port.execute(session::onTakenOver);
    }

    void onStoreLost() {
        isLost = true;
        port.execute(() -> {
            // Cancels may be waiting behind an order.
            session.input().pollGate();
            final String consequences = lossHandler.get();
            session.abort("the exchange cannot store your messages right now: log on again in a moment" + consequences);
        });
    }
}
