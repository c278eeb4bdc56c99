package io.unidatum.exchange.gateway.protocol.fix.session;

import io.unidatum.exchange.gateway.protocol.fix.message.StandardMessages;
import java.util.Iterator;
import quickfix.Field;
import quickfix.InvalidMessage;
import quickfix.Message;
import quickfix.MessageUtils;
import quickfix.field.RefMsgType;
import quickfix.field.RefSeqNum;
import quickfix.field.SessionRejectReason;

/**
 * Detects which dictionary a client uses. The exchange's dictionary defines more fields than FIX 4.4 and requires
 * fewer, so a client with the standard dictionary rejects its first report. That report is then sent again in standard
 * form, and the session stays in that mode. Confined to the connection's event loop.
 */
final class DictionaryDetector {
    private static final String STANDARD = "standard";
    private static final int FIRST_OWN_FIELD = 5_000;

    private final FixSession session;
    private final Sessions sessions;
    private final boolean isOwn;
    private boolean isStandard;
    private int standardFrom;
    private int lastRepeated;

    DictionaryDetector(final FixSession session, final Sessions sessions) {
        this.session = session;
        this.sessions = sessions;
        this.isOwn = hasOwnFields(session.logon());
        this.isStandard = session.notes().containsKey(STANDARD);
        if (isOwn && isStandard) {
            isStandard = false;
            session.note(STANDARD, null);
        }
    }

    /** Whether the client's Logon contained custom fields. */
    boolean isOwn() {
        return isOwn;
    }

    /** Adapts an outbound message to the client's dictionary. */
    void fit(final Message message) {
        if (isStandard) {
            StandardMessages.reduce(message);
        }
    }

    void onReject(final Message reject) {
        final String type = reject.getOptionalString(RefMsgType.FIELD).orElse("");
        // Reasons 0 to 3 indicate a missing or unknown tag.
        final boolean isAboutFields =
                reject.getOptionalString(SessionRejectReason.FIELD).orElse("").matches("[0-3]");
        final String number = reject.getOptionalString(RefSeqNum.FIELD).orElse("");
        if (isOwn
                || !isAboutFields
                || type.isEmpty()
                || MessageUtils.isAdminMessage(type)
                || !number.matches("[0-9]{1,9}")) {
            return;
        }
        if (!isStandard) {
            isStandard = true;
            standardFrom = session.store().getNextSenderMsgSeqNum();
            session.note(STANDARD, "Y");
        }
        final int rejected = Integer.parseInt(number);
        if (rejected > lastRepeated && rejected < standardFrom) {
            lastRepeated = rejected;
            sessions.messages(session.store(), rejected, rejected)
                    .thenAccept(found -> session.execute(() -> found.forEach(this::sendAgain)));
        }
    }

    private void sendAgain(final String text) {
        try {
            session.send(MessageUtils.parse(session.engine(), text), 0);
        } catch (final InvalidMessage ex) {
            throw new IllegalStateException("a stored message cannot be read", ex);
        }
    }

    private static boolean hasOwnFields(final Message message) {
        for (final Iterator<Field<?>> fields = message.iterator(); fields.hasNext(); ) {
            if (fields.next().getTag() >= FIRST_OWN_FIELD) {
                return true;
            }
        }
        return false;
    }
}
