package io.unidatum.exchange.gateway.protocol.fix.session;

import io.unidatum.exchange.gateway.protocol.fix.message.FixValues;
import io.unidatum.exchange.gateway.protocol.fix.message.Tags;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import quickfix.Application;
import quickfix.FieldNotFound;
import quickfix.IncorrectTagValue;
import quickfix.Message;
import quickfix.SessionID;
import quickfix.UnsupportedMessageType;
import quickfix.field.MsgType;
import quickfix.field.RefMsgType;
import quickfix.field.RefTagID;
import quickfix.field.SessionRejectReason;
import quickfix.field.Text;

/** Forwards the QuickFIX/J callbacks of one session to the port's service. */
final class Callbacks implements Application {
    /** Matches the Logout text of a FIX engine that expects a higher sequence number. */
    private static final Pattern TOO_LOW = Pattern.compile("MsgSeqNum too low, expecting ([0-9]{1,9}) but");

    private static final int INVALID_MESSAGE_CODE = -1013;

    private final FixSession session;
    private final FixService service;
    private final DictionaryDetector dictionary;
    private final Receipts receipts;
    private final String gateway;
    private final boolean isPersistent;

    Callbacks(
            final FixSession session,
            final FixService service,
            final DictionaryDetector dictionary,
            final Receipts receipts,
            final String gateway) {
        this.session = session;
        this.service = service;
        this.dictionary = dictionary;
        this.receipts = receipts;
        this.gateway = gateway;
        this.isPersistent = session.key().purpose().isPersistent();
    }

    @Override
    public void onCreate(final SessionID id) {
        // Nothing happens before the log-on.
    }

    @Override
    public void onLogon(final SessionID id) {
        session.onEngineLoggedOn();
    }

    @Override
    public void onLogout(final SessionID id) {
        if (session.engine().receivedLogout()) {
            receipts.onLogoutsExchanged();
        }
        service.onLogout(session);
    }

    @Override
    public void toAdmin(final Message message, final SessionID id) {
        final String type = FixValues.typeOf(message);
        // Ports without a message store cannot fall back to standard FIX as DictionaryDetector does. They always send
        // this custom tag, so that a client without the dictionary fails at logon.
        if (type.equals(MsgType.LOGON) && (!isPersistent || dictionary.isOwn())) {
            message.setString(Tags.GATEWAY_UUID, gateway);
        } else if (type.equals(MsgType.REJECT)) {
            complete(message);
        } else if (type.equals(MsgType.LOGOUT)) {
            receipts.onLogoutSent();
        }
    }

    /** Adds what QuickFIX/J cannot know to one of its Rejects. */
    private void complete(final Message reject) {
        if (session.logon().isSetField(Tags.MESSAGE_HANDLING)) {
            reject.setInt(Tags.ERROR_CODE, INVALID_MESSAGE_CODE);
        }
        final String type = reject.getOptionalString(RefMsgType.FIELD).orElse("");
        final int tag =
                Integer.parseInt(reject.getOptionalString(RefTagID.FIELD).orElse("0"));
        final int reason = Integer.parseInt(
                reject.getOptionalString(SessionRejectReason.FIELD).orElse("-1"));
        session.filter().explain(type, tag, reason).ifPresent(text -> reject.setString(Text.FIELD, text));
    }

    @Override
    public void fromAdmin(final Message message, final SessionID id) throws FieldNotFound, IncorrectTagValue {
        final String type = FixValues.typeOf(message);
        if (isPersistent && type.equals(MsgType.REJECT)) {
            dictionary.onReject(message);
        } else if (type.equals(MsgType.RESEND_REQUEST)) {
            Resend.checkRange(message, session.store().getNextSenderMsgSeqNum() - 1);
        } else if (type.equals(MsgType.LOGOUT)) {
            final Matcher tooLow =
                    TOO_LOW.matcher(message.getOptionalString(Text.FIELD).orElse(""));
            if (tooLow.find()) {
                // The client's expected sequence number is ahead, because it counted an unsequenced Logout from another
                // gateway. Skip to that number.
                session.store().skipTo(Integer.parseInt(tooLow.group(1)));
            }
        }
    }

    @Override
    public void toApp(final Message message, final SessionID id) {
        // Application messages are sent unchanged.
    }

    @Override
    public void fromApp(final Message message, final SessionID id)
            throws FieldNotFound, IncorrectTagValue, UnsupportedMessageType {
        if (isPersistent) {
            requireStorable(message.toRawString());
        }
        // The engine passes messages on until the client answers the Logout, which the session's next tick sends.
        if (session.hasUnchangedKey()
                && !session.store().requests().isSettled(Headers.number(message))
                && !session.input().rejectIfTooFast(message)) {
            service.onMessage(session, message);
        }
    }

    /** Rejects NUL characters. Responses echo client fields and are stored, and PostgreSQL text cannot contain NUL. */
    private static void requireStorable(final String text) throws IncorrectTagValue {
        final int position = text.indexOf('\0');
        if (position >= 0) {
            final int start = text.lastIndexOf('\u0001', position) + 1;
            final int field = Integer.parseInt(text.substring(start, text.indexOf('=', start)));
            throw new IncorrectTagValue(field, "", "must not have NUL characters");
        }
    }
}
