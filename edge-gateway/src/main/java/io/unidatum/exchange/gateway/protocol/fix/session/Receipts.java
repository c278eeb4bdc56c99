package io.unidatum.exchange.gateway.protocol.fix.session;

import io.unidatum.exchange.gateway.protocol.fix.message.Notices;
import java.util.Optional;
import quickfix.Message;

/**
 * Remembers up to which event position a client is known to have read its reports. FIX has no acknowledgements. A
 * client notices lost messages by their sequence numbers, so resetting the numbers hides a loss. Only an exchange of
 * Logouts proves that the client has read all earlier messages. Confined to the connection's event loop.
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

    /** Called for a new session, which needs no reports from before its first position. */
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
