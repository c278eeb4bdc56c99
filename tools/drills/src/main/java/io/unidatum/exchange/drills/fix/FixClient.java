package io.unidatum.exchange.drills.fix;

import io.unidatum.exchange.drills.exchange.ApiKey;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.Unchecked;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import quickfix.ApplicationAdapter;
import quickfix.ConfigError;
import quickfix.DefaultSessionFactory;
import quickfix.FieldMap;
import quickfix.FieldNotFound;
import quickfix.FixVersions;
import quickfix.Initiator;
import quickfix.MemoryStoreFactory;
import quickfix.Message;
import quickfix.Session;
import quickfix.SessionFactory;
import quickfix.SessionID;
import quickfix.SessionSettings;
import quickfix.field.ClOrdID;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.OrdType;
import quickfix.field.OrderQty;
import quickfix.field.Password;
import quickfix.field.Price;
import quickfix.field.SenderCompID;
import quickfix.field.SendingTime;
import quickfix.field.Side;
import quickfix.field.Symbol;
import quickfix.field.TargetCompID;
import quickfix.field.Text;
import quickfix.field.TimeInForce;
import quickfix.field.Username;

/**
 * A FIX session that outlives its connections. It never resets its sequence numbers, so QuickFIX/J recovers missed
 * messages. The listener receives each application message once, on the thread that reads: either the caller's, in
 * {@link #logOn} and {@link #readUntil}, or that of {@link #keepConnected}. Any thread may send.
 */
public final class FixClient extends ApplicationAdapter implements AutoCloseable {
    private static final int CUSTOMER_HEARTBEAT_S = 3;

    /** The longest interval that the gateway allows, because an idle quiet session does not read or send. */
    private static final int QUIET_HEARTBEAT_S = 300;

    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final long RECONNECT_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final AtomicInteger logons = new AtomicInteger();
    private final String user;

    /** Null for a test account. */
    private final ApiKey key;

    private final Consumer<Message> listener;
    private final Session session;
    private FixTransport transport;
    private int logonNumber;
    private volatile String lastText = "none";
    private volatile boolean isLogging;
    private volatile boolean isClosed;

    private FixClient(
            final String name,
            final String user,
            final ApiKey key,
            final boolean isQuiet,
            final Consumer<Message> listener) {
        this.user = user;
        this.key = key;
        this.listener = listener;
        final SessionSettings settings = new SessionSettings();
        settings.setString(SessionFactory.SETTING_CONNECTION_TYPE, SessionFactory.INITIATOR_CONNECTION_TYPE);
        settings.setBool(Session.SETTING_NON_STOP_SESSION, true);
        settings.setBool(Session.SETTING_USE_DATA_DICTIONARY, false);
        settings.setLong(Initiator.SETTING_RECONNECT_INTERVAL, 1);
        settings.setLong(Session.SETTING_HEARTBTINT, isQuiet ? QUIET_HEARTBEAT_S : CUSTOMER_HEARTBEAT_S);
        if (isQuiet) {
            settings.setBool(Session.SETTING_PERSIST_MESSAGES, false);
            settings.setLong(Session.SETTING_LOGON_TIMEOUT, TIMEOUT.toSeconds());
        }
        try {
            session = new DefaultSessionFactory(this, new MemoryStoreFactory(), null)
                    .create(new SessionID(FixVersions.BEGINSTRING_FIX44, name, "SPOT"), settings);
        } catch (final ConfigError ex) {
            throw new IllegalStateException(ex);
        }
    }

    /** Creates a customer's session, which signs its logons and resends what the gateway has missed. */
    public static FixClient ofKey(final String name, final ApiKey key, final Consumer<Message> listener) {
        return new FixClient(name, key.id(), key, false, listener);
    }

    /** Creates a test account's session. It keeps no sent messages, and skips those that the gateway has missed. */
    public static FixClient ofTestAccount(final long account, final Consumer<Message> listener) {
        return quiet(Long.toString(account), null, listener);
    }

    /** Creates a session that signs its logons, but is otherwise like a test account's. */
    public static FixClient ofLoad(final ApiKey key, final Consumer<Message> listener) {
        return quiet(key.id(), key, listener);
    }

    private static FixClient quiet(final String user, final ApiKey key, final Consumer<Message> listener) {
        // Use a new session name: an existing session would first receive reports of the account's recent REST orders.
        final String name = user + "-" + Long.toString(System.nanoTime(), Character.MAX_RADIX);

        return new FixClient(name, user, key, true, listener);
    }

    /** Returns a field's value, or an empty string if it is absent. */
    public static String field(final FieldMap fields, final int tag) {
        return fields.getOptionalString(tag).orElse("");
    }

    /** Returns a request with the fields that orders and cancels have in common. */
    public static Message request(final String type, final String id, final String symbol, final char side) {
        final Message message = new Message();
        message.getHeader().setString(MsgType.FIELD, type);
        message.setString(ClOrdID.FIELD, id);
        message.setString(Symbol.FIELD, symbol);
        message.setChar(Side.FIELD, side);
        return message;
    }

    /** Returns a limit order that is good till cancelled. */
    public static Message limitOrder(
            final String id, final String symbol, final char side, final String quantity, final String price) {
        final Message order = request(MsgType.ORDER_SINGLE, id, symbol, side);
        order.setChar(OrdType.FIELD, OrdType.LIMIT);
        order.setChar(TimeInForce.FIELD, TimeInForce.GOOD_TILL_CANCEL);
        order.setString(OrderQty.FIELD, quantity);
        order.setString(Price.FIELD, price);
        return order;
    }

    /** Logs on over a new plaintext connection, and reads all that the session has missed. */
    public void logOn(final InetSocketAddress address) throws IOException {
        connect(address, null);
        readUntil(() -> session.isLoggedOn() && session.getExpectedTargetNum() > logonNumber);
    }

    /** Disconnects and forgets what was received, so that the next logon requests every message again. */
    public void rewind() throws IOException {
        session.disconnect("rewound", false);
        session.setNextTargetMsgSeqNum(1);
    }

    /**
     * Reads messages until a condition holds.
     *
     * @throws IOException if the connection is lost, or the gateway stays silent for 20 s.
     */
    public void readUntil(final BooleanSupplier condition) throws IOException {
        long heardNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (read()) {
                heardNs = System.nanoTime();
            } else if (System.nanoTime() - heardNs > TIMEOUT.toNanos()) {
                throw new IOException("no message over FIX for " + TIMEOUT.toSeconds() + " s");
            }
        }
    }

    /**
     * Reads on a thread of its own until the client is closed, and resumes at the next address whenever the connection
     * is lost. Prints each lost connection, reject and logout.
     */
    public void keepConnected(final List<InetSocketAddress> addresses, final SSLContext tls) {
        isLogging = true;
        Daemons.start("fix-session", () -> {
            for (int next = 0; !isClosed; next = (next + 1) % addresses.size()) {
                try {
                    connect(addresses.get(next), tls);
                    readUntil(() -> isClosed);
                } catch (final IOException ex) {
                    log("at " + addresses.get(next) + ": " + ex);
                }
                LockSupport.parkNanos(RECONNECT_PAUSE_NS);
            }
            Unchecked.run(() -> session.disconnect("closed", false));
        });
    }

    public boolean isLoggedOn() {
        return session.isLoggedOn();
    }

    public int logons() {
        return logons.get();
    }

    /** Sends a message. A lost connection shows at the next read. */
    public void send(final Message message) {
        session.send(message);
    }

    /** Drops the connection without a logout. */
    @Override
    public void close() {
        isClosed = true;
        Unchecked.run(() -> session.disconnect("closed", false));
        Unchecked.run(session::close);
    }

    @Override
    public void onLogon(final SessionID id) {
        logons.incrementAndGet();
    }

    @Override
    public void toAdmin(final Message message, final SessionID id) {
        if (isLogon(message)) {
            message.setString(Username.FIELD, user);
            if (key != null) {
                message.setString(Password.FIELD, key.sign(signedPart(message)));
            }
        }
        noteText("sent", message);
    }

    @Override
    public void fromAdmin(final Message message, final SessionID id) throws FieldNotFound {
        if (isLogon(message)) {
            logonNumber = message.getHeader().getInt(MsgSeqNum.FIELD);
        }
        noteText("received", message);
    }

    @Override
    public void fromApp(final Message message, final SessionID id) {
        noteText("received", message);
        listener.accept(message);
    }

    private void connect(final InetSocketAddress address, final SSLContext tls) throws IOException {
        session.disconnect("reconnecting", false);
        transport = FixTransport.connect(address, tls);
        session.setResponder(transport);
    }

    /** Lets the session send what is due, and returns whether a message arrived within a short time. */
    private boolean read() throws IOException {
        try {
            session.next();
            if (!session.hasResponder()) {
                throw new EOFException("the session has closed its connection");
            }
            final String text = transport.poll();
            if (text != null) {
                session.next(new Message(text));
            }
            return text != null;
        } catch (final Exception ex) {
            session.disconnect(ex.toString(), false);
            throw new IOException("no session over FIX: " + ex + "; last text: " + lastText, ex);
        }
    }

    private static boolean isLogon(final Message message) {
        return field(message.getHeader(), MsgType.FIELD).equals(MsgType.LOGON);
    }

    private static String signedPart(final Message logon) {
        return Stream.of(MsgType.FIELD, SenderCompID.FIELD, TargetCompID.FIELD, MsgSeqNum.FIELD, SendingTime.FIELD)
                .map(tag -> field(logon.getHeader(), tag))
                .collect(Collectors.joining("\001"));
    }

    /** Rejects and logouts explain themselves in their Text field. */
    private void noteText(final String direction, final Message message) {
        if (message.isSetField(Text.FIELD)) {
            lastText = field(message, Text.FIELD);
            log(direction + " " + message.toString().replace('\001', '|'));
        }
    }

    private void log(final String text) {
        if (isLogging) {
            System.out.println(LocalTime.now() + " FIX " + text);
        }
    }
}
