package io.unidatum.exchange.gateway.protocol.fix.session;

import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.protocol.fix.message.FixValues;
import io.unidatum.exchange.gateway.protocol.fix.message.Notices;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import quickfix.FieldException;
import quickfix.FieldNotFound;
import quickfix.IncorrectDataFormat;
import quickfix.IncorrectTagValue;
import quickfix.Message;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.UnsupportedMessageType;
import quickfix.field.MsgType;
import quickfix.field.NextExpectedMsgSeqNum;

/**
 * A stored session while one connection owns it. It drives QuickFIX/J's session, which is called the engine here. To
 * the port's service, it represents the client. Confined to the port's event loop, except for the thread-safe methods
 * of {@link FixClient}.
 */
final class FixSession implements FixClient {
    private static final Logger LOGGER = LoggerFactory.getLogger(FixSession.class);

    /** Maximum time to wait for the client's resent messages after its logon. */
    private static final long RESEND_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

    private final Thread thread = Thread.currentThread();
    private final long startNs = System.nanoTime();
    private final FixVerticle port;
    private final FixConnection connection;
    private final Logon logon;
    private final ClientClock clock;
    private final StoreWatch storeWatch;
    private final SessionStore store;
    private final Receipts receipts;
    private final OrderGate gate;
    private final SessionInput input;
    private final DictionaryDetector dictionary;
    private final FixClusterWatch cluster;
    private final FieldFilter filter;
    private final Callbacks callbacks;
    private final Session engine;
    private Phase phase = Phase.STARTING;
    private volatile boolean hasRoom = true;
    private volatile boolean isResendingForLogon;

    private enum Phase {
        /** The engine has yet to answer the Logon. */
        STARTING,
        /** The client may still be resending messages from before its Logon. */
        RECOVERING,
        CAUGHT_UP,
        STOPPED
    }

    FixSession(
            final FixVerticle port,
            final FixConnection connection,
            final Logon logon,
            final SessionState stored,
            final FixSessionFactory factory) {
        this.port = port;
        this.connection = connection;
        this.logon = logon;
        this.clock = new ClientClock(logon.sentAt().toEpochMilli(), logon.receivedMs());
        this.storeWatch = new StoreWatch(port, this);
        this.store = new SessionStore(
                storeWatch,
                stored,
                logon.key().purpose().isPersistent() ? port.writes()::onChanged : SessionWrite::skip);
        this.receipts = new Receipts(store, connection.outbox());
        this.gate = port.sessions().gateFor(store, port::pausedNs);
        this.input = new SessionInput(port, this, connection.inbox(), gate);
        this.dictionary = new DictionaryDetector(this, port.sessions());
        this.cluster = new FixClusterWatch(port.contact(), logon.heartbeatS(), startNs);
        this.filter = factory.filter();
        this.callbacks = new Callbacks(this, port.service(), dictionary, receipts, factory.gateway());
        this.engine = factory.make(logon, store, callbacks, new Transport(port, connection, store));
    }

    SessionState.Key key() {
        return logon.key();
    }

    Logon validLogon() {
        return logon;
    }

    Session engine() {
        return engine;
    }

    SessionStore store() {
        return store;
    }

    SessionInput input() {
        return input;
    }

    Outbox outbox() {
        return connection.outbox();
    }

    FieldFilter filter() {
        return filter;
    }

    ClientClock clock() {
        return clock;
    }

    /** Whether messages can be exchanged. The engine logs a client out shortly before its connection ends. */
    boolean isOpen() {
        return phase != Phase.STOPPED && engine.isLoggedOn();
    }

    /** Answers the Logon, and tells the client which reports it will not get. */
    void start(final Sessions.Opened opened) {
        if (opened.origin() != SessionOwnership.Origin.RESUMED) {
            receipts.onCreated();
        }
        final Optional<Message> discarded = logon.isReset() ? receipts.noticeOfReset() : Optional.empty();
        final int responseNumber = logon.isReset() ? 1 : store.getNextSenderMsgSeqNum();
        isResendingForLogon = logon.nextExpected() > 0 && logon.nextExpected() < responseNumber;
        // The engine would resend at once, but the messages have yet to be read from PostgreSQL.
        final Message request = (Message) logon.message().clone();
        request.removeField(NextExpectedMsgSeqNum.FIELD);
        process(request);
        if (!isOpen()) {
            end(null);
            return;
        }
        discarded.ifPresent(notice -> send(notice, 0));
        if (opened.origin() == SessionOwnership.Origin.CREATED_AT_LIMIT) {
            send(Notices.forgotten(), 0);
        }
        if (opened.state().position() < opened.archivedPosition()) {
            send(Notices.archived(opened.archivedPosition()), opened.archivedPosition());
        }
        if (isResendingForLogon) {
            // FIX has the resend end with a gap fill over the Logon.
            input.resend(logon.nextExpected(), responseNumber, () -> isResendingForLogon = false);
        } else {
            input.drain();
        }
    }

    /** Whether the client reads fast enough for a resend to go on. */
    boolean hasRoomToResend() {
        return hasRoom;
    }

    /** Called by the engine for the first Logon, and for each one that resets the numbers of the running session. */
    void onEngineLoggedOn() {
        if (phase == Phase.STARTING) {
            phase = Phase.RECOVERING;
            port.service().onLogon(this);
        }
    }

    boolean hasUnchangedKey() {
        return port.keys().isUnchanged(caller());
    }

    void onTick() {
        if (!hasUnchangedKey()) {
            leave("the API key was changed: log on again");
            return;
        }
        input.pollGate();
        final Message notice = cluster.poll(System.nanoTime());
        if (notice != null) {
            send(notice, 0);
        }
        port.service().onTick(this);
        runTimers();
    }

    /** Passes a message to the engine, which validates it and checks its sequence number. */
    void process(final Message message) {
        try {
            engine.next(message);
        } catch (final Exception ex) {
            onFault(ex);
        }
        if (MsgType.LOGOUT.equals(FixValues.typeOf(message))) {
            // QuickFIX/J responds to a Logout before it increments the inbound sequence number. Hold the response until
            // that number is stored, or an immediate reconnect would trigger a resend request.
            store.storeNumbers();
            outbox().holdFor(store.last());
        }
        if (engine.getExpectedTargetNum() > logon.number() && isOpen()) {
            store.requests().caughtUp();
            catchUp();
        }
    }

    /**
     * Executes a cancel that the engine will not accept any more. It gets no response and its sequence number does not
     * count, so the next logon asks for it again.
     */
    void executeOutOfSequence(final Message cancel) {
        if (!hasUnchangedKey()) {
            return;
        }
        try {
            engine.getDataDictionary().validate(cancel);
            callbacks.fromApp(cancel, id());
        } catch (final FieldNotFound
                | FieldException
                | IncorrectTagValue
                | IncorrectDataFormat
                | UnsupportedMessageType ex) {
            LOGGER.debug("event=fix_last_cancel_invalid session={} reason={}", key(), ex.toString());
        } catch (final RuntimeException ex) {
            onFault(ex);
        }
    }

    /** Sends a Logout and allows the client a short time to confirm it. */
    void leave(final String reason) {
        if (!isOpen()) {
            return;
        }
        if (engine.isEnabled()) {
            LOGGER.info("event=fix_logout session={} reason=\"{}\"", key(), FixConnection.printable(reason));
            engine.logout(reason);
        }
        runTimers();
    }

    /** See {@link FixConnection#end}. */
    void end(final String reason) {
        connection.end(reason);
    }

    /** Ends the connection without the messages that still wait to be stored. */
    void abort(final String reason) {
        outbox().clear();
        end(reason);
    }

    void onTakenOver() {
        abort("another connection has logged on to this session");
    }

    /** Stops the engine and stores the final sequence numbers. Only the connection calls this, once. */
    void stop() {
        phase = Phase.STOPPED;
        try {
            engine.disconnect("connection ended", false);
            engine.close();
        } catch (final IOException | RuntimeException ex) {
            LOGGER.warn("event=fix_session_failed session={}", key(), ex);
        }
        store.storeNumbers();
        // A cancel that is executed from now on gets no response, and must leave no trace in the stored state.
        port.writes().flush();
    }

    private void runTimers() {
        if (!isOpen()) {
            return;
        }
        try {
            engine.next();
        } catch (final IOException | RuntimeException ex) {
            onFault(ex);
        }
        store.storeNumbers();
        if (System.nanoTime() - startNs > RESEND_TIMEOUT_NS) {
            catchUp();
        }
        hasRoom = outbox().size() < Outbox.MAX_BYTES / 2;
        outbox().release();
    }

    private void catchUp() {
        if (phase == Phase.RECOVERING && isOpen()) {
            phase = Phase.CAUGHT_UP;
            port.service().onCaughtUp(this);
        }
    }

    private void onFault(final Exception fault) {
        LOGGER.warn("event=fix_session_failed session={}", key(), fault);
        end("an internal error occurred: log on again");
    }

    @Override
    public Caller caller() {
        return logon.caller();
    }

    @Override
    public Message logon() {
        return logon.message();
    }

    @Override
    public Caller prove(final String apiKey, final String signature) {
        return logon.prove(apiKey, signature);
    }

    @Override
    public SessionID id() {
        return engine.getSessionID();
    }

    @Override
    public long fencingToken() {
        return store.term();
    }

    @Override
    public long toLocalMs(final long clientMs) {
        return clock.toLocalMs(clientMs);
    }

    @Override
    public void send(final Message message, final long newPosition) {
        if (Thread.currentThread() != thread) {
            execute(() -> send(message, newPosition));
        } else if (isOpen()) {
            store.position(newPosition);
            dictionary.fit(message);
            engine.send(message);
            if (outbox().size() > Outbox.MAX_BYTES) {
                end("you read too slowly: read faster, and log on again");
            }
        }
    }

    @Override
    public long position() {
        return store.position();
    }

    @Override
    public boolean hasRoom() {
        return hasRoom && !isResendingForLogon;
    }

    @Override
    public void execute(final Runnable task) {
        port.execute(() -> {
            // Skip the task if the session has closed. Its response would be dropped, yet the request would count as
            // settled.
            if (isOpen()) {
                task.run();
                outbox().release();
            }
        });
    }

    @Override
    public void executeAlways(final Runnable task) {
        port.execute(task);
    }

    @Override
    public boolean canReport() {
        return !storeWatch.isStoreLost() && !gate.isRefusing();
    }

    @Override
    public BooleanSupplier receipt() {
        return store.last()::isStored;
    }

    @Override
    public void whenStoreLost(final Supplier<String> handler) {
        storeWatch.whenLost(handler);
    }

    @Override
    public void markPending(final int request) {
        store.requests().markPending(request);
    }

    @Override
    public void settle(final int request) {
        store.requests().settle(request);
    }

    @Override
    public Map<String, String> notes() {
        return store.notes();
    }

    @Override
    public void note(final String name, final String value) {
        store.note(name, value);
    }

    @Override
    public boolean hasLeft() {
        return engine.receivedLogout() && engine.isEnabled();
    }

    @Override
    public void logout(final String reason) {
        execute(() -> leave(reason));
    }
}
