package io.unidatum.exchange.drills.probe;

import io.unidatum.exchange.drills.exchange.ApiKey;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.Unchecked;
import java.net.InetSocketAddress;
import java.time.LocalTime;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import quickfix.ApplicationAdapter;
import quickfix.ConfigError;
import quickfix.DefaultSessionFactory;
import quickfix.FieldMap;
import quickfix.FixVersions;
import quickfix.Initiator;
import quickfix.MemoryStoreFactory;
import quickfix.Message;
import quickfix.Session;
import quickfix.SessionFactory;
import quickfix.SessionID;
import quickfix.SessionSettings;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.Password;
import quickfix.field.SenderCompID;
import quickfix.field.SendingTime;
import quickfix.field.TargetCompID;
import quickfix.field.Text;
import quickfix.field.Username;

/**
 * A FIX session that resumes at the next address when its connection is lost. It never resets its sequence numbers, so
 * QuickFIX/J recovers missed messages in both directions. Thread safe.
 */
final class FixSession extends ApplicationAdapter {
    private static final int HEARTBEAT_S = 3;
    private static final long RECONNECT_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final AtomicInteger logons = new AtomicInteger();
    private final ApiKey key;
    private final Consumer<Message> listener;
    private final Session session;

    /** The listener receives each application message once, on the session's thread. */
    FixSession(final ApiKey key, final Consumer<Message> listener) throws ConfigError {
        this.key = key;
        this.listener = listener;
        final SessionSettings settings = new SessionSettings();
        settings.setString(SessionFactory.SETTING_CONNECTION_TYPE, SessionFactory.INITIATOR_CONNECTION_TYPE);
        settings.setBool(Session.SETTING_NON_STOP_SESSION, true);
        settings.setBool(Session.SETTING_USE_DATA_DICTIONARY, false);
        settings.setLong(Session.SETTING_HEARTBTINT, HEARTBEAT_S);
        settings.setLong(Initiator.SETTING_RECONNECT_INTERVAL, 1);
        session = new DefaultSessionFactory(this, new MemoryStoreFactory(), null)
                .create(new SessionID(FixVersions.BEGINSTRING_FIX44, "PROBE", "SPOT"), settings);
    }

    /** Returns a field's value, or an empty string if it is absent. */
    static String field(final FieldMap fields, final int tag) {
        return fields.getOptionalString(tag).orElse("");
    }

    /** Keeps the session connected until the process ends. */
    void start(final List<InetSocketAddress> addresses, final SSLContext tls) {
        Daemons.start("fix-session", () -> {
            for (int next = 0; ; next = (next + 1) % addresses.size()) {
                serve(addresses.get(next), tls);
                LockSupport.parkNanos(RECONNECT_PAUSE_NS);
            }
        });
    }

    boolean isLoggedOn() {
        return session.isLoggedOn();
    }

    int logons() {
        return logons.get();
    }

    void send(final Message message) {
        session.send(message);
    }

    @Override
    public void onLogon(final SessionID id) {
        logons.incrementAndGet();
    }

    @Override
    public void toAdmin(final Message message, final SessionID id) {
        if (field(message.getHeader(), MsgType.FIELD).equals(MsgType.LOGON)) {
            final String signed = Stream.of(
                            MsgType.FIELD, SenderCompID.FIELD, TargetCompID.FIELD, MsgSeqNum.FIELD, SendingTime.FIELD)
                    .map(tag -> field(message.getHeader(), tag))
                    .collect(Collectors.joining("\001"));
            message.setString(Username.FIELD, key.id());
            message.setString(Password.FIELD, key.sign(signed));
        }
        logText("sent", message);
    }

    @Override
    public void fromAdmin(final Message message, final SessionID id) {
        logText("received", message);
    }

    @Override
    public void fromApp(final Message message, final SessionID id) {
        logText("received", message);
        listener.accept(message);
    }

    private void serve(final InetSocketAddress address, final SSLContext tls) {
        try (ProbeFixConnection connection = new ProbeFixConnection()) {
            connection.connect(address, tls);
            session.setResponder(connection);
            while (session.hasResponder()) {
                session.next();
                final String text = connection.poll();
                if (text != null) {
                    session.next(new Message(text));
                }
            }
        } catch (final Exception ex) {
            System.out.println(LocalTime.now() + " FIX at " + address + ": " + ex);
            Unchecked.run(() -> session.disconnect(ex.toString(), false));
        }
    }

    /** Logs rejects and logouts, which explain themselves in their Text field. */
    private static void logText(final String direction, final Message message) {
        if (message.isSetField(Text.FIELD)) {
            System.out.println(LocalTime.now() + " FIX " + direction + " "
                    + message.toString().replace('\001', '|'));
        }
    }
}
