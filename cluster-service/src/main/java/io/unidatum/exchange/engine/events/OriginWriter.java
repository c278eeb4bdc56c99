package io.unidatum.exchange.engine.events;

import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.protocol.LittleEndian;
import io.unidatum.exchange.sbe.common.OriginEncoder;

/** Writes an event's origin, which identifies the command that caused it. */
public final class OriginWriter {
    private Command command;

    public OriginWriter(final Command command) {
        this.command = command;
    }

    /** Attributes the following events to another command. */
    public void command(final Command cause) {
        command = cause;
    }

    /** Writes an all-zero origin, for an event initiated by the exchange itself. */
    void writeNone(final OriginEncoder encoder) {
        encoder.requestIdHigh(0).requestIdLow(0).actor(0);
    }

    void write(final byte[] to, final int at) {
        LittleEndian.putLong(to, at + OriginEncoder.requestIdHighEncodingOffset(), command.requestIdHigh());
        LittleEndian.putLong(to, at + OriginEncoder.requestIdLowEncodingOffset(), command.requestIdLow());
        LittleEndian.putLong(to, at + OriginEncoder.actorEncodingOffset(), command.actor());
    }

    void write(final OriginEncoder encoder) {
        encoder.requestIdHigh(command.requestIdHigh())
                .requestIdLow(command.requestIdLow())
                .actor(command.actor());
    }
}
