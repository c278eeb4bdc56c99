package io.unidatum.exchange.gateway.protocol.fix.session;

import io.unidatum.exchange.gateway.core.auth.Caller;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import quickfix.ConfigError;
import quickfix.DataDictionary;
import quickfix.Message;
import quickfix.SessionID;
import quickfix.field.BeginString;
import quickfix.field.MsgSeqNum;
import quickfix.field.SenderCompID;
import quickfix.field.SendingTime;
import quickfix.field.TargetCompID;

/**
 * A client that records the messages sent to it. Each is serialised, parsed again and validated against the dictionary.
 * Not thread safe.
 */
public final class RecordedClient implements FixClient {
    public final Deque<Message> received = new ArrayDeque<>();
    public boolean hasRoom = true;
    public String loggedOut;
    /** Resolves an API key and its signature to a caller. */
    public BiFunction<String, String, Caller> keys;

    private final DataDictionary dictionary;
    private final Caller caller;
    private final Message logon;
    private long position;

    public RecordedClient(final FixPurpose purpose, final Caller caller, final Message logon, final long position) {
        this.caller = caller;
        this.logon = logon;
        this.position = position;
        try {
            dictionary = new DataDictionary(purpose.dictionary());
        } catch (final ConfigError ex) {
            throw new AssertionError(ex);
        }
    }

    @Override
    public void send(final Message message, final long newPosition) {
        message.getHeader().setString(BeginString.FIELD, "FIX.4.4");
        message.getHeader().setString(SenderCompID.FIELD, "SPOT");
        message.getHeader().setString(TargetCompID.FIELD, "TEST");
        message.getHeader().setInt(MsgSeqNum.FIELD, received.size() + 1);
        message.getHeader().setString(SendingTime.FIELD, "20261220-12:00:00.000000");
        try {
            final Message read = new Message(message.toString(), dictionary, true);
            dictionary.validate(read);
            received.add(read);
        } catch (final Exception ex) {
            throw new AssertionError(message.toString().replace('\u0001', '|'), ex);
        }
        if (newPosition > 0) {
            position = newPosition;
        }
    }

    @Override
    public long position() {
        return position;
    }

    @Override
    public boolean hasRoom() {
        return hasRoom;
    }

    @Override
    public Caller caller() {
        return caller;
    }

    @Override
    public SessionID id() {
        return new SessionID("FIX.4.4", "SPOT", "TEST");
    }

    @Override
    public long fencingToken() {
        return 1;
    }

    @Override
    public long toLocalMs(final long clientMs) {
        return clientMs;
    }

    @Override
    public Message logon() {
        return logon;
    }

    @Override
    public void execute(final Runnable task) {
        task.run();
    }

    @Override
    public void executeAlways(final Runnable task) {
        task.run();
    }

    @Override
    public boolean canReport() {
        return true;
    }

    @Override
    public BooleanSupplier receipt() {
        return () -> true;
    }

    @Override
    public void whenStoreLost(final Supplier<String> handler) {}

    @Override
    public void markPending(final int request) {}

    @Override
    public void settle(final int request) {}

    @Override
    public Map<String, String> notes() {
        return Map.of();
    }

    @Override
    public void note(final String name, final String value) {}

    @Override
    public Caller prove(final String apiKey, final String signature) {
        return keys.apply(apiKey, signature);
    }

    @Override
    public boolean hasLeft() {
        return false;
    }

    @Override
    public void logout(final String reason) {
        loggedOut = reason;
    }
}
