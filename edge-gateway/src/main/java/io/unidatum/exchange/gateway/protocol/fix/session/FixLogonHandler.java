package io.unidatum.exchange.gateway.protocol.fix.session;

import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.protocol.fix.message.Notices;
import io.vertx.core.Context;
import java.util.HashMap;
import java.util.Map;
import quickfix.InvalidMessage;
import quickfix.Message;
import quickfix.MessageUtils;
import quickfix.Session;
import quickfix.field.HeartBtInt;
import quickfix.field.Password;
import quickfix.field.RawData;
import quickfix.field.SenderCompID;
import quickfix.field.Username;

/**
 * Handles logons: checks credentials and limits, then takes over the stored session. Confined to the port's event loop.
 */
final class FixLogonHandler {
    private static final String BEGINNING = "8=FIX.4.4\u0001";

    private static final int MAX_CLIENTS = 10_000;

    /** The number of unsequenced Logouts ({@link UnsequencedLogout}) sent to each client since its last logon. */
    private final Map<SessionState.Key, Integer> unsequencedLogouts = new HashMap<>();

    private final FixVerticle port;
    private final FixPurpose purpose;
    private final FixLogonCheck check;
    private final Sessions sessions;
    private final FixSessionFactory maker;
    private final Context loop;

    FixLogonHandler(
            final FixVerticle port,
            final FixPurpose purpose,
            final FixVerticle.Parts parts,
            final FixSessionFactory maker,
            final Context loop) {
        this.port = port;
        this.purpose = purpose;
        this.check = new FixLogonCheck(parts.keys(), parts.testAccounts());
        this.sessions = parts.sessions();
        this.loop = loop;
        this.maker = maker;
    }

    /** Handles a connection's first message. Anything but a Logon closes the connection without a response. */
    void onFirst(final FixConnection connection, final String text) {
        final Message logon;
        try {
            if (!text.startsWith(BEGINNING) || !MessageUtils.isLogon(text)) {
                connection.end(null);
                return;
            }
            logon = maker.parse(text);
        } catch (final InvalidMessage | RuntimeException ex) {
            connection.end(null);
            return;
        }
        final String client =
                logon.getHeader().getOptionalString(SenderCompID.FIELD).orElse("");
        final Caller caller;
        try {
            caller = check.check(logon, purpose, connection.address());
        } catch (final FixLogonCheck.Refused ex) {
            connection.accepted(null, null, logon);
            connection.end(ex.getMessage());
            if (ex.caller() != null) {
                onUnsequencedLogout(new SessionState.Key(purpose, ex.caller().account(), client));
            }
            return;
        }
        final SessionState.Key key = new SessionState.Key(purpose, caller.account(), client);
        connection.accepted(key, caller, logon);
        if (!port.admit(connection)) {
            connection.end("too many sessions: log one out first");
        } else {
            connection.pause();
            // A client may reconnect before the loss of its old connection is noticed, so store the old connection's
            // sequence numbers first.
            port.othersOf(connection).forEach(other -> other.store().storeNumbers());
            sessions.open(key)
                    .whenComplete(
                            (opened, failure) -> loop.runOnContext(turn -> onOpened(connection, opened, failure)));
        }
    }

    /** Implements {@link FixClient#prove}. */
    Caller check(final FixConnection connection, final String apiKey, final String signature) {
        final Message logon = (Message) connection.logon().clone();
        logon.setString(Username.FIELD, apiKey);
        logon.removeField(Password.FIELD);
        logon.removeField(RawData.FIELD);
        if (signature != null) {
            logon.setString(RawData.FIELD, signature);
        }
        try {
            return check.check(logon, purpose, connection.address());
        } catch (final FixLogonCheck.Refused ex) {
            throw new ApiException(401, "INVALID_SIGNATURE", "FurtherKey (25202) " + apiKey + ": " + ex.getMessage());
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

    private void onOpened(final FixConnection connection, final Sessions.Opened opened, final Throwable failure) {
        if (connection.isEnded()) {
            return;
        }
        if (failure != null) {
            connection.end("your session cannot be read right now: log on again in a moment");
            return;
        }
        final SessionStore store = new SessionStore(connection, opened.state(), sessions::write);
        final int number = FixConnection.numberOf(connection.logon());
        if (number < store.getNextTargetMsgSeqNum() && !FixLogonCheck.isReset(connection.logon())) {
            connection.end("MsgSeqNum too low, expecting " + store.getNextTargetMsgSeqNum() + " but received " + number
                    + ": if you no longer have this session's numbers, log on with ResetSeqNumFlag (141) = Y");
            return;
        }
        final Integer uncounted = unsequencedLogouts.remove(connection.key());
        if (uncounted != null) {
            store.skipTo(store.getNextSenderMsgSeqNum() + uncounted);
        }
        port.othersOf(connection).forEach(FixConnection::onTakenOver);
        final Session session = maker.make(
                connection.key().compId(), store, new Callbacks(connection, port.service(), maker.gateway()));
        final String heartbeat =
                connection.logon().getOptionalString(HeartBtInt.FIELD).orElseThrow();
        connection.begin(session, store, Integer.parseInt(heartbeat));
        if (opened.state().position() < opened.archivedPosition()) {
            connection.send(Notices.archived(opened.archivedPosition()), opened.archivedPosition());
        }
        port.onBegun(connection);
        connection.proceed();
    }
}
