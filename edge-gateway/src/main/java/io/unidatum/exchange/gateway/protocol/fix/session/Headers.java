package io.unidatum.exchange.gateway.protocol.fix.session;

import java.time.Instant;
import java.time.ZoneOffset;
import quickfix.FieldNotFound;
import quickfix.Message;
import quickfix.field.MsgSeqNum;

/** Reads the header of a message that has not been validated yet. Stateless. */
final class Headers {
    private Headers() {}

    /** Returns MsgSeqNum, or 0 if it is missing or malformed. */
    static int number(final Message message) {
        try {
            return message.getHeader().getInt(MsgSeqNum.FIELD);
        } catch (final FieldNotFound | RuntimeException ex) {
            return 0;
        }
    }

    /** Returns a timestamp, or null if it is missing or malformed. */
    static Instant time(final Message message, final int field) {
        try {
            return message.getHeader().getUtcTimeStamp(field).toInstant(ZoneOffset.UTC);
        } catch (final FieldNotFound | RuntimeException ex) {
            return null;
        }
    }
}
