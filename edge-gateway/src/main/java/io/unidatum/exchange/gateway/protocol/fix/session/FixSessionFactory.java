package io.unidatum.exchange.gateway.protocol.fix.session;

import io.unidatum.exchange.gateway.protocol.fix.message.FixValues;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import quickfix.Application;
import quickfix.ConfigError;
import quickfix.DataDictionary;
import quickfix.DefaultSessionFactory;
import quickfix.FieldException;
import quickfix.FieldNotFound;
import quickfix.FixVersions;
import quickfix.Group;
import quickfix.IncorrectDataFormat;
import quickfix.IncorrectTagValue;
import quickfix.InvalidMessage;
import quickfix.Message;
import quickfix.MessageFactory;
import quickfix.MessageUtils;
import quickfix.Responder;
import quickfix.Session;
import quickfix.SessionFactory;
import quickfix.SessionID;
import quickfix.SessionSettings;
import quickfix.field.BeginString;
import quickfix.field.MsgType;

/** Creates QuickFIX/J sessions on demand, without per-client configuration. Thread safe. */
final class FixSessionFactory {
    private static final String INVALID_LOGON = "Invalid Logon message: ";

    private final MessageFactory messages = new PlainMessages();
    private final AtomicLong made = new AtomicLong();
    private final String gateway = UUID.randomUUID().toString();
    private final FixPurpose purpose;
    private final DataDictionary dictionary;
    private final FieldFilter filter;

    /**
     * Creates generic messages. The typed message classes are not needed, and loading them all would add seconds to
     * start-up on a busy machine.
     */
    private static final class PlainMessages implements MessageFactory {
        @Override
        public Message create(final String beginString, final String msgType) {
            final Message message = FixValues.message(msgType);
            message.getHeader().setString(BeginString.FIELD, beginString);
            return message;
        }

        @Override
        public Group create(final String beginString, final String msgType, final int correspondingFieldId) {
            return null;
        }
    }

    FixSessionFactory(final FixPurpose purpose) {
        this.purpose = purpose;
        try {
            dictionary = new DataDictionary(purpose.dictionary());
        } catch (final ConfigError ex) {
            throw new IllegalStateException("the dictionary " + purpose.dictionary() + " cannot be read", ex);
        }
        filter = new FieldFilter(dictionary);
        // Load the table here, where blocking is allowed, rather than on the event loop.
        DescriptiveFields.of(MsgType.LOGON);
    }

    FieldFilter filter() {
        return filter;
    }

    /** Returns this gateway's random id, which changes on restart. */
    String gateway() {
        return gateway;
    }

    /** Parses a message received before a session exists. */
    Message parse(final String text) throws InvalidMessage {
        return MessageUtils.parse(messages, dictionary, filter.apply(text));
    }

    /** Returns why a Logon does not agree with the dictionary, or null if it does. */
    String validate(final Message logon) {
        try {
            dictionary.validate(logon);
            return null;
        } catch (final FieldException ex) {
            return INVALID_LOGON
                    + filter.explain(MsgType.LOGON, ex.getField(), ex.getSessionRejectReason())
                            .orElse(ex.getMessage());
        } catch (final FieldNotFound | IncorrectTagValue | IncorrectDataFormat ex) {
            return INVALID_LOGON + ex.getMessage();
        }
    }

    Session make(
            final Logon logon, final SessionStore store, final Application application, final Responder transport) {
        final SessionSettings settings = new SessionSettings();
        settings.setString(SessionFactory.SETTING_CONNECTION_TYPE, SessionFactory.ACCEPTOR_CONNECTION_TYPE);
        settings.setString(Session.SETTING_NON_STOP_SESSION, "Y");
        settings.setString(Session.SETTING_DATA_DICTIONARY, purpose.dictionary());
        // Clients that build order lists by hand rarely follow the dictionary's field order.
        settings.setString(Session.SETTING_VALIDATE_UNORDERED_GROUP_FIELDS, "N");
        settings.setString(Session.SETTING_TIMESTAMP_PRECISION, "MICROS");
        settings.setString(
                Session.SETTING_MAX_LATENCY, Long.toString(TimeUnit.MILLISECONDS.toSeconds(ClientClock.MAX_LAG_MS)));
        settings.setString(Session.SETTING_REJECT_MESSAGE_ON_UNHANDLED_EXCEPTION, "Y");
        settings.setString(Session.SETTING_PERSIST_MESSAGES, purpose.isPersistent() ? "Y" : "N");
        settings.setBool(Session.SETTING_ENABLE_NEXT_EXPECTED_MSG_SEQ_NUM, logon.nextExpected() > 0);
        // QuickFIX/J registers sessions by id across the process. A unique qualifier lets a client reconnect before its
        // old session has closed.
        final SessionID id = new SessionID(
                FixVersions.BEGINSTRING_FIX44,
                FixLogonCheck.COMP_ID,
                logon.key().compId(),
                purpose.text() + "-" + gateway + "-" + made.incrementAndGet());
        try {
            final Session session =
                    new DefaultSessionFactory(application, own -> store, null, messages).create(id, settings);
            session.setHeartBeatInterval(logon.heartbeatS());
            session.setResponder(transport);
            return session;
        } catch (final ConfigError ex) {
            throw new IllegalStateException("cannot create a FIX session", ex);
        }
    }
}
