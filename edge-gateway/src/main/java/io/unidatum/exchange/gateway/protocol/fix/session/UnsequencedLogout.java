package io.unidatum.exchange.gateway.protocol.fix.session;

import io.unidatum.exchange.gateway.protocol.fix.message.FixValues;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import quickfix.Message;
import quickfix.UtcTimestampPrecision;
import quickfix.field.BeginString;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.SenderCompID;
import quickfix.field.SendingTime;
import quickfix.field.TargetCompID;
import quickfix.field.Text;

/**
 * Builds a Logout for a client whose session this gateway does not own. Its MsgSeqNum is 0, because only the session's
 * owner may assign the next number. Stateless.
 */
final class UnsequencedLogout {
    private UnsequencedLogout() {}

    /** Returns the encoded message. */
    static String text(final Message logon, final String reason) {
        final Message logout = FixValues.message(MsgType.LOGOUT);
        final Message.Header header = logout.getHeader();
        header.setString(BeginString.FIELD, "FIX.4.4");
        header.setString(SenderCompID.FIELD, FixLogonCheck.COMP_ID);
        header.setString(
                TargetCompID.FIELD,
                logon.getHeader().getOptionalString(SenderCompID.FIELD).orElse("?"));
        header.setInt(MsgSeqNum.FIELD, 0);
        header.setUtcTimeStamp(SendingTime.FIELD, LocalDateTime.now(ZoneOffset.UTC), UtcTimestampPrecision.MILLIS);
        logout.setString(Text.FIELD, reason);
        return logout.toString();
    }
}
