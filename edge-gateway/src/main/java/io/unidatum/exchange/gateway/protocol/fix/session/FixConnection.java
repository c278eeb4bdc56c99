package io.unidatum.exchange.gateway.protocol.fix.session;

import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.protocol.fix.message.BusinessRejects;
import io.unidatum.exchange.gateway.protocol.fix.message.FixValues;
import io.unidatum.exchange.gateway.protocol.fix.message.Tags;
import io.unidatum.exchange.gateway.protocol.socket.ClientChannel;
import io.unidatum.exchange.gateway.protocol.socket.ProxyHeader;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import quickfix.InvalidMessage;
import quickfix.Message;
import quickfix.MessageUtils;
import quickfix.Responder;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.field.BusinessRejectReason;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.PossDupFlag;
import quickfix.field.PossResend;

/**
 * Connects a client's socket to a QuickFIX/J session. Confined to the port's event loop, except for the thread-safe
 * methods of {@link FixClient}.
 */
final class FixConnection implements FixClient, Responder {
    private static final Logger LOGGER = LoggerFactory.getLogger(FixConnection.class);
    private static final String TOO_FAST = "more than " + MessageLimit.PER_SECOND + " messages a second";

    /** Maximum size of a gap in inbound sequence numbers. */
    private static final int MAX_AHEAD = 10_000;

    /** Maximum time to wait for the client's resent messages after it connects. */
    private static final long RESEND_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

    /**
     * How much input is still read while an order waits at the gate. Input that is left in a paused socket would be
     * lost, with its cancels, if the client disconnected meanwhile.
     */
    private static final int MAX_HELD_BYTES = 256 * 1024;

    /** How long an order at the gate may delay cancel on disconnect. A healthy database commits much sooner. */
    private static final long MAX_DISCONNECT_DELAY_MS = 250;

    private final FixVerticle port;
    private final Context loop;
    private final NetSocket socket;
    private final ProxyHeader proxyHeader;
    private final MessageFrames frames = new MessageFrames();
    private final Deque<String> received = new ArrayDeque<>();
    private final Outbox outbox;
    private final MessageLimit limit;
    private final long connectedNs = System.nanoTime();
    private final Thread thread = Thread.currentThread();
    private SessionState.Key key;
    private Caller caller;
    private Message logon;
    private Session session;
    private SessionStore store;
    private DictionaryDetector fields;
    private OrderGate gate;
    private FixClusterWatch cluster;
    private Message refused;
    private Supplier<String> storeLostHandler = () -> "";
    private int heldBytes;
    private boolean hasCancelWaiting;
    private boolean isBusy;
    private boolean isCaughtUp;
    private boolean isEnded;
    private boolean isSocketClosed;
    private volatile boolean hasRoom = true;
    private volatile boolean isStoreLost;

    FixConnection(final FixVerticle port, final Context loop, final NetSocket socket, final boolean isProxied) {
        this.port = port;
        this.loop = loop;
        this.socket = socket;
        this.proxyHeader = new ProxyHeader(isProxied);
        this.outbox = new Outbox(socket);
        this.limit = new MessageLimit(port.sessions().clock());
    }

    void onBytes(final Buffer bytes) {
        final Buffer own = proxyHeader.payload(bytes);
        if (isEnded || own.length() == 0) {
            return;
        }
        if (!frames.onBytes(own, this::onFrame)) {
            LOGGER.info("event=fix_garbage address={}", address());
            end(null);
            return;
        }
        if (isBusy) {
            heldBytes += own.length();
            if (heldBytes > MAX_HELD_BYTES) {
                socket.pause();
                // The unread input may have cancels.
                hasCancelWaiting = true;
            }
        }
        drain(true);
    }

    private void onFrame(final String text) {
        received.add(text);
        hasCancelWaiting |= OrderGate.isCancel(text);
    }

    ClientChannel channel() {
        return ClientChannel.of(socket);
    }

    String address() {
        return proxyHeader.clientOf(socket);
    }

    SessionState.Key key() {
        return key;
    }

    /** Returns the session store, or null before logon. */
    SessionStore store() {
        return store;
    }

    Session session() {
        return session;
    }

    Outbox outbox() {
        return outbox;
    }

    long connectedNs() {
        return connectedNs;
    }

    boolean isEnded() {
        return isEnded;
    }

    /** Suspends inbound processing until {@link #proceed} is called. */
    void pause() {
        isBusy = true;
        socket.pause();
    }

    void proceed() {
        resume();
        drain(true);
    }

    private void resume() {
        if (isBusy && !isEnded) {
            isBusy = false;
            heldBytes = 0;
            socket.resume();
        }
    }

    private void pollGate() {
        if (gate.poll(hasCancelWaiting)) {
            resume();
            // The probe's result applies to every message that has waited for it.
            drain(false);
            if (isSocketClosed) {
                onClosed();
            }
        }
    }

    private void drain(final boolean isGated) {
        if (port.mayHaveStaleInput() && !received.stream().allMatch(OrderGate::isKeepAlive)) {
            // A Logout cannot be addressed before the Logon has been read.
            end(logon == null ? null : "this gateway did not respond for too long: log on again");
            return;
        }
        while (!isBusy && !isEnded && !received.isEmpty()) {
            final String text = received.poll();
            if (session == null) {
                port.logons().onFirst(this, text);
            } else if (isGated && key.purpose() == FixPurpose.ORDERS && gate.holds(text)) {
                received.addFirst(text);
                isBusy = true;
            } else {
                onMessage(text);
            }
        }
        hasCancelWaiting &= !received.isEmpty();
        outbox.release();
    }

    /** Records the result of authentication. */
    void accepted(final SessionState.Key sessionKey, final Caller authenticated, final Message logonMessage) {
        key = sessionKey;
        caller = authenticated;
        logon = logonMessage;
    }

    /** Attaches the loaded session and passes it the Logon. */
    void begin(final Session begun, final SessionStore kept, final int heartbeatS) {
        session = begun;
        session.setHeartBeatInterval(heartbeatS);
        store = kept;
        gate = port.sessions().gateFor(kept);
        cluster = new FixClusterWatch(port.contact(), heartbeatS, System.nanoTime());
        fields = new DictionaryDetector(this, port.sessions());
        session.setResponder(this);
        process(logon);
    }

    DictionaryDetector fields() {
        return fields;
    }

    void onTick() {
        if (session == null || isEnded) {
            return;
        }
        pollGate();
        final Message notice = cluster.poll(System.nanoTime());
        if (notice != null) {
            sendNow(notice, 0);
        }
        port.service().onTick(this);
        runSessionTimers();
    }

    private void runSessionTimers() {
        if (isEnded) {
            return;
        }
        try {
            session.next();
        } catch (final IOException | RuntimeException ex) {
            onFault(ex);
        }
        store.storeNumbers();
        if (System.nanoTime() - connectedNs > RESEND_TIMEOUT_NS) {
            catchUp();
        }
        hasRoom = outbox.size() < Outbox.MAX_BYTES / 2;
        outbox.release();
    }

    void process(final Message message) {
        try {
            session.next(message);
        } catch (final Exception ex) {
            onFault(ex);
        }
        if (MsgType.LOGOUT.equals(FixValues.typeOf(message))) {
            // QuickFIX/J responds to a Logout before it increments the inbound sequence number. Hold the response until
            // that number is stored, or an immediate reconnect would trigger a resend request.
            store.storeNumbers();
            outbox.holdFor(store.last());
        }
        if (session.getExpectedTargetNum() > numberOf(logon) && session.isLoggedOn()) {
            store.requests().caughtUp();
            catchUp();
        }
    }

    private void catchUp() {
        if (isCaughtUp || isEnded || !session.isLoggedOn()) {
            return;
        }
        isCaughtUp = true;
        port.service().onCaughtUp(this);
    }

    /** Whether the message is a resend of a request that is already settled. */
    boolean isSettled(final Message message) {
        return store.requests().isSettled(numberOf(message));
    }

    static int numberOf(final Message message) {
        final String text =
                message.getHeader().getOptionalString(MsgSeqNum.FIELD).orElse("0");
        try {
            return Integer.parseInt(text);
        } catch (final NumberFormatException ex) {
            return 0;
        }
    }

    private void onMessage(final String text) {
        final Message message;
        try {
            message = MessageUtils.parse(session, text);
        } catch (final InvalidMessage | RuntimeException ex) {
            // Ignore the garbled message. The resulting sequence gap triggers a resend.
            LOGGER.debug("event=fix_garbled session={} reason={}", key, ex.toString());
            return;
        }
        final MessageLimit.Verdict verdict = limit.count(FixValues.typeOf(message));
        if (limit.isExceeded() && session.isEnabled()) {
            leave(TOO_FAST);
        }
        if (verdict == MessageLimit.Verdict.DROP || isEnded) {
            return;
        }
        if (verdict == MessageLimit.Verdict.REFUSE) {
            refuse(message);
        } else if (numberOf(message) > session.getExpectedTargetNum() + MAX_AHEAD) {
            leave("more than " + MAX_AHEAD + " messages are missing: send them, or log on with ResetSeqNumFlag (141)");
        } else if (key.purpose().isPersistent() && MsgType.RESEND_REQUEST.equals(FixValues.typeOf(message))) {
            new Resend(this, port.sessions(), loop, message).next();
        } else {
            process(message);
        }
    }

    /** Processes a message beyond the rate limit only so far that the cancels behind it are in sequence. */
    private void refuse(final Message message) {
        if (key.purpose() == FixPurpose.ORDERS && !MsgType.RESEND_REQUEST.equals(FixValues.typeOf(message))) {
            refused = message;
            process(message);
            refused = null;
        }
    }

    /** Rejects a request if it exceeds the rate limit, and returns whether it did. */
    boolean rejectIfTooFast(final Message request) {
        // A repeated request may have been executed already, so a reject could mislead.
        final boolean isRepeated = FixValues.isYes(request.getHeader(), PossDupFlag.FIELD)
                || FixValues.isYes(request.getHeader(), PossResend.FIELD);
        if (request != refused || isRepeated) {
            return false;
        }
        sendNow(BusinessRejects.of(numberOf(request), request, BusinessRejectReason.OTHER, TOO_FAST), 0);
        return true;
    }

    private void onFault(final Exception fault) {
        LOGGER.warn("event=fix_session_failed session={}", key, fault);
        end("an internal error occurred: log on again");
    }

    @Override
    public Caller caller() {
        return caller;
    }

    @Override
    public SessionID id() {
        return session.getSessionID();
    }

    @Override
    public Message logon() {
        return logon;
    }

    @Override
    public void send(final Message message, final long newPosition) {
        if (Thread.currentThread() == thread) {
            sendNow(message, newPosition);
        } else {
            execute(() -> sendNow(message, newPosition));
        }
    }

    private void sendNow(final Message message, final long newPosition) {
        if (isEnded || !session.isLoggedOn()) {
            return;
        }
        store.position(newPosition);
        fields.fit(message);
        session.send(message);
        if (outbox.size() > Outbox.MAX_BYTES) {
            end("you read too slowly: read faster, and log on again");
        }
    }

    @Override
    public long position() {
        return store.position();
    }

    @Override
    public boolean hasRoom() {
        return hasRoom;
    }

    @Override
    public void execute(final Runnable task) {
        loop.runOnContext(turn -> {
            // QuickFIX/J logs a silent client out shortly before the connection ends. A response in that interval would
            // be dropped, yet its request would count as settled.
            if (!isEnded && session.isLoggedOn()) {
                task.run();
                outbox.release();
            }
        });
    }

    @Override
    public void executeAlways(final Runnable task) {
        loop.runOnContext(turn -> task.run());
    }

    @Override
    public boolean canReport() {
        return !isStoreLost && !gate.isRefusing();
    }

    @Override
    public BooleanSupplier receipt() {
        return store.last().isStored()::get;
    }

    @Override
    public void whenStoreLost(final Supplier<String> handler) {
        storeLostHandler = handler;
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
    public Caller prove(final String apiKey, final String signature) {
        return port.logons().check(this, apiKey, signature);
    }

    @Override
    public boolean hasLeft() {
        return session.receivedLogout() && session.isEnabled();
    }

    @Override
    public void logout(final String reason) {
        loop.runOnContext(turn -> {
            if (!isEnded) {
                leave(reason);
                outbox.release();
            }
        });
    }

    /** Sends a Logout and allows the client a short time to confirm it. */
    void leave(final String reason) {
        if (session == null || !session.isLoggedOn()) {
            end(reason);
            return;
        }
        if (session.isEnabled()) {
            LOGGER.info("event=fix_logout session={} reason=\"{}\"", key, printable(reason));
            session.logout(reason);
        }
        runSessionTimers();
    }

    /** Called from any thread when outbound messages have been stored. */
    void onStored() {
        loop.runOnContext(turn -> {
            pollGate();
            outbox.release();
        });
    }

    /** Called from any thread when another connection has taken over the session. */
    void onTakenOver() {
        loop.runOnContext(turn -> {
            outbox.clear();
            end("another connection has logged on to this session");
        });
    }

    /** Whether a message of this connection could not be stored. May be called from any thread. */
    boolean isStoreLost() {
        return isStoreLost;
    }

    /** Called from any thread when outbound messages cannot be stored. */
    void onStoreLost() {
        isStoreLost = true;
        loop.runOnContext(turn -> {
            // Cancels may be waiting behind an order.
            pollGate();
            final String consequences = storeLostHandler.get();
            outbox.clear();
            end("the exchange cannot store your messages right now: log on again in a moment" + consequences);
        });
    }

    /** Closes the connection. A non-null reason is sent in a Logout that consumes no sequence number. */
    void end(final String reason) {
        if (isEnded) {
            return;
        }
        if (reason != null) {
            LOGGER.info("event=fix_ended session={} address={} reason=\"{}\"", key, address(), printable(reason));
            outbox.add(UnsequencedLogout.text(logon, reason), null);
            if (key != null) {
                port.logons().onUnsequencedLogout(key);
            }
        }
        finish();
        outbox.release();
        port.closeLater(socket);
    }

    /** Replaces unprintable characters to prevent log injection, since a reason may contain client input. */
    private static String printable(final String reason) {
        return reason.replaceAll("[^ -~]", "?");
    }

    /** Called when either side has closed the socket. */
    void onClosed() {
        isSocketClosed = true;
        // Messages that wait at the gate were received before the close, and may include cancels and a Logout.
        if (isEnded || gate == null || !gate.isHolding()) {
            finish();
            port.forget(this);
        } else if (FixValues.isYes(logon, Tags.CANCEL_ON_DISCONNECT)) {
            loop.owner().setTimer(MAX_DISCONNECT_DELAY_MS, timer -> {
                gate.stopWaiting();
                pollGate();
            });
        }
    }

    private void finish() {
        if (isEnded) {
            return;
        }
        isEnded = true;
        received.clear();
        if (session != null) {
            try {
                session.disconnect("connection ended", false);
                session.close();
            } catch (final IOException | RuntimeException ex) {
                LOGGER.warn("event=fix_session_failed session={}", key, ex);
            }
            store.storeNumbers();
        }
        outbox.close();
        if (isSocketClosed) {
            port.forget(this);
        }
    }

    @Override
    public boolean send(final String text) {
        outbox.add(text, store.last());
        return true;
    }

    @Override
    public void disconnect() {
        // QuickFIX/J calls this after its final message, which must be sent before the socket closes.
        if (!isEnded) {
            loop.runOnContext(turn -> {
                finish();
                outbox.release();
                port.closeLater(socket);
            });
        }
    }

    @Override
    public String getRemoteAddress() {
        return address();
    }
}
