package io.unidatum.exchange.gateway.protocol.fix.session;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Outbound messages of one session, which are stored atomically with the session's state. The event loop adds messages
 * until it seals the write and passes it to the writer. It then reads only {@link #isStored}.
 */
final class SessionWrite {
    private final List<Content> messages = new ArrayList<>();
    private final StoreWatch watch;
    private final Supplier<SessionState> snapshot;
    private SessionState state;
    private volatile boolean isStored;

    /** A message that a client may ask for again. */
    record Content(int epoch, int sequence, String text) {}

    /** {@code snapshot} returns the state with the changed notes only; a null value deletes a note. */
    SessionWrite(final StoreWatch watch, final Supplier<SessionState> snapshot) {
        this.watch = watch;
        this.snapshot = snapshot;
    }

    void add(final Content message) {
        messages.add(message);
    }

    /** Takes the session's state as it is now. Later messages need another write. */
    void seal() {
        state = snapshot.get();
    }

    boolean isSealed() {
        return state != null;
    }

    /** Completes the write of a session that is not persistent. */
    void skip() {
        seal();
        markStored();
    }

    StoreWatch watch() {
        return watch;
    }

    SessionState state() {
        return state;
    }

    List<Content> messages() {
        return messages;
    }

    /** Returns the number of rows that the write adds or changes, apart from notes. */
    int rows() {
        return 1 + messages.size();
    }

    /** Also drops the messages, because an idle session keeps its last write. */
    void markStored() {
        messages.clear();
        isStored = true;
    }

    boolean isStored() {
        return isStored;
    }
}
