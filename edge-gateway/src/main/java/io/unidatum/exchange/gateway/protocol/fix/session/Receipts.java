package io.unidatum.exchange.gateway.protocol.fix.session;

import io.unidatum.exchange.gateway.protocol.fix.message.Notices;
import java.util.Optional;
import quickfix.Message;

/**
 * Remembers up to which event position a client is known to have read its reports. FIX has no acknowledgements: a
 * client notices a loss by its sequence numbers, so a reset of those hides it. Only an exchange of Logouts proves that
 * the client has read what came before. Confined to the connection's event loop.
 */
final class Receipts {
    private static final String NOTE = "received";

    private final SessionStore store;
    private final Outbox outbox;
    private long positionAtLogout;

    Receipts(final SessionStore store, final Outbox outbox) {
        this.store = store;
        this.outbox = outbox;
    }

    /** Called for a new session, which is owed nothing from before its first position. */
    void onCreated() {
        confirm(store.position());
    }

    void onLogoutSent() {
        // Reports that have not left this gateway could still be lost with it.
        if (outbox.size() == 0) {
            positionAtLogout = store.position();
        }
    }

    void onLogoutsExchanged() {
        confirm(positionAtLogout);
    }

    /** Returns the notice for a client that resets its sequence numbers, if it may have missed reports. */
    Optional<Message> noticeOfReset() {
        return store.position() > confirmed() ? Optional.of(Notices.discarded(store.position())) : Optional.empty();
    }

    private void confirm(final long position) {
        if (position > confirmed()) {
            store.note(NOTE, Long.toString(position));
        }
    }

    private long confirmed() {
        return Long.parseLong(store.notes().getOrDefault(NOTE, "0"));
    }
}
