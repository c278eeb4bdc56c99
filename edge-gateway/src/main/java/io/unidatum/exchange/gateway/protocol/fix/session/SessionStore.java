package io.unidatum.exchange.gateway.protocol.fix.session;

import java.util.Collection;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import quickfix.MessageStore;
import quickfix.MessageUtils;

/**
 * The QuickFIX/J message store of a session that this gateway owns. It never waits for PostgreSQL: each message
 * joins a write, and the connection holds it back until that is stored. Confined to the connection's event loop.
 */
final class SessionStore implements MessageStore {
    private static final int MESSAGE_TYPE = 35;

    private final Date created = new Date();
    private final Consumer<SessionWrite> onChanged;
    private final StoreWatch watch;
    private final long sessionId;
    private final long term;
    private final OpenRequests requests;
    private final Map<String, String> notes;
    private Map<String, String> newNotes = Map.of();
    private List<String> loaded = List.of();
    private String content;
    private SessionWrite last;
    private boolean isChanged;
    private int epoch;
    private int nextOut;
    private int nextIn;
    private long position;

    /** {@code onChanged} is called after each change to a write. It must seal that write promptly. */
    SessionStore(final StoreWatch watch, final SessionState state, final Consumer<SessionWrite> onChanged) {
        this.watch = watch;
        this.onChanged = onChanged;
        this.sessionId = state.sessionId();
        this.term = state.term();
        this.epoch = state.epoch();
        this.nextOut = state.nextOut();
        this.requests = new OpenRequests(state.openRequests(), state.nextIn());
        this.nextIn = requests.first();
        this.position = state.position();
        this.notes = new HashMap<>(state.notes());
    }

    OpenRequests requests() {
        return requests;
    }

    long position() {
        return position;
    }

    /** Advances the event position that is stored with the next message. */
    void position(final long value) {
        position = Math.max(position, value);
    }

    Map<String, String> notes() {
        return notes;
    }

    void note(final String name, final String value) {
        if (newNotes.isEmpty()) {
            newNotes = new HashMap<>();
        }
        newNotes.put(name, value);
        if (value == null) {
            notes.remove(name);
        } else {
            notes.put(name, value);
        }
    }

    /** Returns the most recent write, or null if there is none. */
    SessionWrite last() {
        return last;
    }

    /** Preloads the messages for the next resend. */
    void load(final List<String> messages) {
        loaded = messages;
    }

    long term() {
        return term;
    }

    int epoch() {
        return epoch;
    }

    long sessionId() {
        return sessionId;
    }

    /** Stores the session's state even if it is unchanged, to find out whether PostgreSQL commits. */
    SessionWrite probe() {
        write(null);
        return last;
    }

    /** Stores the sequence numbers and notes without a message, if they have changed. */
    void storeNumbers() {
        if (isChanged || !newNotes.isEmpty()) {
            write(null);
        }
    }

    @Override
    public boolean set(final int sequence, final String message) {
        final String type = MessageUtils.getStringField(message, MESSAGE_TYPE);
        content = type == null || MessageUtils.isAdminMessage(type) ? null : message;
        return true;
    }

    @Override
    public void incrNextSenderMsgSeqNum() {
        nextOut++;
        write(content == null ? null : new SessionWrite.Content(epoch, nextOut - 1, content));
        content = null;
    }

    @Override
    public void get(final int startSequence, final int endSequence, final Collection<String> messages) {
        messages.addAll(loaded);
        loaded = List.of();
    }

    @Override
    public int getNextSenderMsgSeqNum() {
        return nextOut;
    }

    @Override
    public int getNextTargetMsgSeqNum() {
        return nextIn;
    }

    @Override
    public void setNextSenderMsgSeqNum(final int next) {
        nextOut = next;
        isChanged = true;
    }

    /** Advances the outbound sequence number if the client expects a higher one. */
    void skipTo(final int next) {
        if (next > nextOut) {
            setNextSenderMsgSeqNum(next);
        }
    }

    @Override
    public void setNextTargetMsgSeqNum(final int next) {
        nextIn = next;
        requests.known(next);
        isChanged = true;
    }

    @Override
    public void incrNextTargetMsgSeqNum() {
        setNextTargetMsgSeqNum(nextIn + 1);
    }

    @Override
    public Date getCreationTime() {
        return created;
    }

    @Override
    public void reset() {
        epoch++;
        nextOut = 1;
        nextIn = 1;
        requests.reset();
        isChanged = true;
    }

    @Override
    public void refresh() {
        // There is no other writer while this gateway owns the session.
    }

    /** {@code message} is null if only the state is to be stored. */
    private void write(final SessionWrite.Content message) {
        if (last == null || last.isSealed()) {
            last = new SessionWrite(watch, this::takeState);
        }
        if (message != null) {
            last.add(message);
        }
        onChanged.accept(last);
    }

    private SessionState takeState() {
        final SessionState state = new SessionState(
                sessionId, term, epoch, nextOut, requests.known(), requests.toString(), position, newNotes);
        newNotes = Map.of();
        isChanged = false;
        return state;
    }
}
