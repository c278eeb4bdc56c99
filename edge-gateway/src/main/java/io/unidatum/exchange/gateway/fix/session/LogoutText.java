package io.unidatum.exchange.gateway.fix.session;

import io.unidatum.exchange.gateway.fix.message.Words;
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
 * The last word to a client whose session this gateway does not have. It takes no sequence number, because the next one
 * is for whoever has the session: its own number is 0. Stateless.
 */
final class LogoutText {
    private LogoutText() {}

    /** The whole message; the log-on is null if the client did not get that far. */
    static String text(final Message logon, final String reason) {
        final Message logout = Words.message(MsgType.LOGOUT);
        final Message.Header header = logout.getHeader();
        header.setString(BeginString.FIELD, "FIX.4.4");
        header.setString(SenderCompID.FIELD, LogonCheck.COMP_ID);
        header.setString(TargetCompID.FIELD, client(logon));
        header.setInt(MsgSeqNum.FIELD, 0);
        header.setUtcTimeStamp(SendingTime.FIELD, LocalDateTime.now(ZoneOffset.UTC), UtcTimestampPrecision.MILLIS);
        logout.setString(Text.FIELD, reason);
        return logout.toString();
    }

    private static String client(final Message logon) {
        return logon == null
                ? "?"
                : logon.getHeader().getOptionalString(SenderCompID.FIELD).orElse("?");
    }
}
