package io.unidatum.exchange.engine.pinned;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.PrincipalKey;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import org.agrona.concurrent.UnsafeBuffer;

/** One input of the state machine. Only a command has a key and a message. */
record LogEntry(Kind kind, long time, long sessionId, PrincipalKey key, byte[] message) {
    /** The ordinals are stored, so add new kinds at the end. */
    enum Kind {
        COMMAND,
        TIMER,
        SESSION_CLOSED,
        NEW_TERM,
        RESTORED,
        RESTORED_WITH_LOSS
    }

    LogEntry(final Kind kind, final long time, final long sessionId) {
        this(kind, time, sessionId, null, null);
    }

    static LogEntry read(final DataInputStream in) throws IOException {
        final Kind kind = Kind.values()[in.readByte()];
        final long time = in.readLong();
        final long sessionId = in.readLong();
        if (kind != Kind.COMMAND) {
            return new LogEntry(kind, time, sessionId);
        }
        final PrincipalKey key = new PrincipalKey(in.readLong(), in.readLong(), in.readLong(), in.readLong());
        return new LogEntry(kind, time, sessionId, key, in.readNBytes(in.readUnsignedShort()));
    }

    void write(final DataOutputStream out) throws IOException {
        out.writeByte(kind.ordinal());
        out.writeLong(time);
        out.writeLong(sessionId);
        if (kind == Kind.COMMAND) {
            out.writeLong(key.w0());
            out.writeLong(key.w1());
            out.writeLong(key.w2());
            out.writeLong(key.w3());
            out.writeShort(message.length);
            out.write(message);
        }
    }

    void applyTo(final ExchangeStateMachine machine) {
        switch (kind) {
            case COMMAND -> machine.onCommand(time, sessionId, key, new UnsafeBuffer(message), 0, message.length);
            case TIMER -> machine.onTimer(time);
            case SESSION_CLOSED -> machine.onSessionClosed(time, sessionId);
            case NEW_TERM -> machine.onNewTerm(time);
            case RESTORED -> machine.onRestored(time);
            case RESTORED_WITH_LOSS -> machine.onRestoredWithLoss(time);
        }
    }
}
