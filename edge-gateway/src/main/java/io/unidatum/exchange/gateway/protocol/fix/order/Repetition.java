package io.unidatum.exchange.gateway.protocol.fix.order;

import io.unidatum.exchange.gateway.protocol.fix.message.FixValues;
import quickfix.Message;
import quickfix.field.PossDupFlag;
import quickfix.field.PossResend;

/** The retransmission flags in a message header. */
enum Repetition {
    NONE,
    /** PossDupFlag: the gateway requested the message again, because it has not stored a response. */
    POSSIBLE_DUPLICATE,
    /** PossResend: the client does not know the outcome, and expects a response. */
    POSSIBLE_RESEND;

    static Repetition of(final Message message) {
        if (FixValues.isYes(message.getHeader(), PossDupFlag.FIELD)) {
            return POSSIBLE_DUPLICATE;
        }
        return FixValues.isYes(message.getHeader(), PossResend.FIELD) ? POSSIBLE_RESEND : NONE;
    }
}
