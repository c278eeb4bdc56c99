package io.unidatum.exchange.gateway.protocol.fix.session;

import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.protocol.fix.message.FixValues;
import io.unidatum.exchange.gateway.protocol.fix.message.Tags;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import quickfix.InvalidMessage;
import quickfix.Message;
import quickfix.MessageUtils;
import quickfix.field.SenderCompID;

/**
 * Turns a Logon into a session. The takeover of the stored session comes last, so that a Logon which is refused or
 * abandoned leaves the session's present connection alone. Confined to the port's event loop.
 */
final class FixLogonHandler {
    private static final Logger LOGGER = LoggerFactory.getLogger(FixLogonHandler.class);
    private static final String BEGINNING = "8=FIX.4.4\u0001";
    private static final int MAX_CLIENTS = 10_000;
    private static final long MAX_CLUSTER_SILENCE_NS = TimeUnit.SECONDS.toNanos(5);

    /** The number of unsequenced Logouts ({@link UnsequencedLogout}) sent to each client since its last logon. */
    private final Map<SessionState.Key, Integer> unsequencedLogouts = new HashMap<>();

    private final FixVerticle port;
    private final FixPurpose purpose;
    private final FixLogonCheck check;
    private final FixSessionFactory factory;

    FixLogonHandler(
            final FixVerticle port,
            final FixPurpose purpose,
            final FixLogonCheck check,
            final FixSessionFactory factory) {
        this.port = port;
        this.purpose = purpose;
        this.check = check;
        this.factory = factory;
    }

    /** Handles a connection's first message. Anything but a Logon closes the connection without a response. */
    void onFirst(final FixConnection connection, final String text) {
        final Message message = parseLogon(text);
        if (message == null) {
            connection.end(null);
            return;
        }
        final Logon logon;
        try {
            logon = authenticate(message, connection.address());
        } catch (final FixLogonCheck.Refused ex) {
            connection.refuse(message, ex.getMessage());
            if (ex.caller() != null) {
                onUnsequencedLogout(keyOf(message, ex.caller()));
            }
            return;
        }
        connection.onAuthenticated(logon);
        final String objection = objectionTo(logon);
        if (objection != null) {
            connection.end(objection);
        } else if (!port.admit(connection, logon.key())) {
            connection.end("too many sessions: log one out first");
        } else {
            // If the Logon has waited in the socket, the client's close may be waiting right behind it.
            port.afterNextRead(() -> open(connection, logon));
        }
    }

    /**
     * Records an unsequenced Logout. QuickFIX for C++ and Python counts it as a message, so the next logon must skip a
     * number. Call only for authenticated clients, or a third party could shift their sequence numbers.
     */
    void onUnsequencedLogout(final SessionState.Key client) {
        if (unsequencedLogouts.size() < MAX_CLIENTS && FixLogonCheck.isName(client.compId())) {
            unsequencedLogouts.merge(client, 1, Integer::sum);
        }
    }

    private Message parseLogon(final String text) {
        try {
            return text.startsWith(BEGINNING) && MessageUtils.isLogon(text) ? factory.parse(text) : null;
        } catch (final InvalidMessage | RuntimeException ex) {
            return null;
        }
    }

    private Logon authenticate(final Message message, final String address) throws FixLogonCheck.Refused {
        final Caller caller = check.check(message, purpose, address);
        return new Logon(
                message,
                keyOf(message, caller),
                caller,
                System.currentTimeMillis(),
                (apiKey, signature) -> check.checkFurtherKey(message, purpose, address, apiKey, signature));
    }

    private SessionState.Key keyOf(final Message message, final Caller caller) {
        return new SessionState.Key(
                purpose,
                caller.account(),
                message.getHeader().getOptionalString(SenderCompID.FIELD).orElse(""));
    }

    /** Returns why the engine or the service would end the session right after its Logon, or null. */
    private String objectionTo(final Logon logon) {
        final String invalid = factory.validate(logon.message());
        if (invalid != null) {
            return invalid;
        }
        if (purpose == FixPurpose.ORDERS
                && FixValues.isYes(logon.message(), Tags.CANCEL_ON_DISCONNECT)
                && port.contact().silenceNs().getAsLong() > MAX_CLUSTER_SILENCE_NS) {
            return "cancel on disconnect is not possible now: this gateway has lost the cluster";
        }
        try {
            port.service().check(logon);
            return null;
        } catch (final ApiException ex) {
            return ex.error().message();
        }
    }

    private void open(final FixConnection connection, final Logon logon) {
        if (!connection.isLoggingOn()) {
            return;
        }
        // A client may reconnect before the loss of its old connection is noticed, so store the old connection's
        // sequence numbers first.
        port.sessionsOf(logon.key()).forEach(other -> other.store().storeNumbers());
        port.writes().flush();
        final int skipped = unsequencedLogouts.getOrDefault(logon.key(), 0);
        port.sessions()
                .open(logon, port.keys().firmOf(logon.key().account()), skipped, connection::isLoggingOn)
                .whenComplete((opened, failure) -> port.execute(() -> {
                    if (failure instanceof FixLogonCheck.Refused) {
                        refuse(connection, logon, failure.getMessage());
                    } else if (failure != null) {
                        connection.end("your session cannot be read right now: log on again in a moment");
                    } else if (connection.isLoggingOn()) {
                        begin(connection, logon, opened);
                    }
                }));
    }

    private void refuse(final FixConnection connection, final Logon logon, final String reason) {
        connection.end(reason);
        if (logon.nextExpected() > 0) {
            // The client may be ahead because it has counted another gateway's Logout. It counts this one too, so
            // skip a further number, or it would be refused for ever.
            onUnsequencedLogout(logon.key());
        }
    }

    private void begin(final FixConnection connection, final Logon logon, final Sessions.Opened opened) {
        final List<FixSession> others = port.sessionsOf(logon.key());
        if (others.stream().anyMatch(other -> isLater(other, logon, opened.state()))) {
            connection.end(Logon.SUPERSEDED);
            return;
        }
        final FixSession session = new FixSession(port, connection, logon, opened.state(), factory);
        final Integer uncounted = unsequencedLogouts.remove(logon.key());
        if (uncounted != null) {
            session.store().skipTo(opened.state().nextOut() + uncounted);
        }
        others.forEach(FixSession::onTakenOver);
        connection.onLoggedOn(session);
        LOGGER.info(
                "event=fix_logon service={} account={} client={} key={} in={} out={}",
                purpose.text(),
                Long.toUnsignedString(logon.caller().account()),
                logon.key().compId(),
                Long.toUnsignedString(logon.caller().apiKeyId()),
                logon.number(),
                logon.isReset() ? 1 : session.store().getNextSenderMsgSeqNum());
        session.start(opened);
    }

    /** The results of two takeovers can arrive in either order. A port without stored sessions has only the times. */
    private boolean isLater(final FixSession other, final Logon logon, final SessionState state) {
        return purpose.isPersistent()
                ? other.store().term() > state.term()
                : other.validLogon().sentAt().isAfter(logon.sentAt());
    }
}
