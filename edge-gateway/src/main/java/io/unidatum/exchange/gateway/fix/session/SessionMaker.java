package io.unidatum.exchange.gateway.fix.session;

import io.unidatum.exchange.gateway.fix.message.Words;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import quickfix.Application;
import quickfix.ConfigError;
import quickfix.DataDictionary;
import quickfix.DefaultSessionFactory;
import quickfix.FixVersions;
import quickfix.Group;
import quickfix.InvalidMessage;
import quickfix.Message;
import quickfix.MessageFactory;
import quickfix.MessageUtils;
import quickfix.Session;
import quickfix.SessionFactory;
import quickfix.SessionID;
import quickfix.SessionSettings;
import quickfix.field.BeginString;

/** Makes sessions of QuickFIX/J for clients that no configuration names. Thread safe. */
final class SessionMaker {
    private static final int MAX_LATENCY_S = 120;

    private final MessageFactory messages = new PlainMessages();
    private final AtomicLong made = new AtomicLong();
    private final String gateway = UUID.randomUUID().toString();
    private final FixPurpose purpose;
    private final DataDictionary dictionary;

    /**
     * Makes messages without a class for each type: nothing here asks for one, and to load all of them would add
     * seconds to the start of a gateway on a busy machine.
     */
    private static final class PlainMessages implements MessageFactory {
        @Override
        public Message create(final String beginString, final String msgType) {
            final Message message = Words.message(msgType);
            message.getHeader().setString(BeginString.FIELD, beginString);
            return message;
        }

        @Override
        public Group create(final String beginString, final String msgType, final int correspondingFieldId) {
            return null;
        }
    }

    SessionMaker(final FixPurpose purpose) {
        this.purpose = purpose;
        try {
            dictionary = new DataDictionary(purpose.dictionary());
        } catch (final ConfigError ex) {
            throw new IllegalStateException("the dictionary " + purpose.dictionary() + " cannot be read", ex);
        }
    }

    /** Names this gateway, until it is started again. */
    String gateway() {
        return gateway;
    }

    /** Reads a message before there is a session. */
    Message parse(final String text) throws InvalidMessage {
        return MessageUtils.parse(messages, dictionary, text);
    }

    Session make(final String client, final SessionStore store, final Application application) {
        final SessionSettings settings = new SessionSettings();
        settings.setString(SessionFactory.SETTING_CONNECTION_TYPE, SessionFactory.ACCEPTOR_CONNECTION_TYPE);
        settings.setString(Session.SETTING_NON_STOP_SESSION, "Y");
        settings.setString(Session.SETTING_DATA_DICTIONARY, purpose.dictionary());
        // A program that fills in the orders of a list by itself hardly knows in which order the dictionary names
        // fields.
        settings.setString(Session.SETTING_VALIDATE_UNORDERED_GROUP_FIELDS, "N");
        settings.setString(Session.SETTING_TIMESTAMP_PRECISION, "MICROS");
        settings.setString(Session.SETTING_MAX_LATENCY, Integer.toString(MAX_LATENCY_S));
        settings.setString(Session.SETTING_REJECT_MESSAGE_ON_UNHANDLED_EXCEPTION, "Y");
        settings.setString(Session.SETTING_PERSIST_MESSAGES, purpose.isKept() ? "Y" : "N");
        // QuickFIX/J knows all sessions of a process by their id: a client may come back before it has left.
        final SessionID id = new SessionID(
                FixVersions.BEGINSTRING_FIX44,
                LogonCheck.COMP_ID,
                client,
                purpose.text() + "-" + gateway + "-" + made.incrementAndGet());
        try {
            return new DefaultSessionFactory(application, own -> store, null, messages).create(id, settings);
        } catch (final ConfigError ex) {
            throw new IllegalStateException("a FIX session cannot be made", ex);
        }
    }
}
