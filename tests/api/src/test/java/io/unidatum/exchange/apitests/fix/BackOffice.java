package io.unidatum.exchange.apitests.fix;

import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.gateway.protocol.fix.session.FixPurpose;
import io.unidatum.exchange.runtime.Hmac;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import quickfix.ApplicationAdapter;
import quickfix.ConfigError;
import quickfix.DefaultMessageFactory;
import quickfix.FieldNotFound;
import quickfix.FileStoreFactory;
import quickfix.Group;
import quickfix.Initiator;
import quickfix.Message;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.SessionSettings;
import quickfix.SocketInitiator;
import quickfix.field.MsgType;

/** A QuickFIX/J drop copy client that stores its sequence numbers in files. */
final class BackOffice extends ApplicationAdapter implements AutoCloseable {
    private static final SessionID ID = new SessionID("FIX.4.4", "BOOKS", "SPOT");

    final List<Message> received = new CopyOnWriteArrayList<>();
    final List<String> farewells = new CopyOnWriteArrayList<>();

    private final long[] apiKeys;
    private final boolean includesFirm;
    private final Initiator initiator;

    /** Starts connecting. The first key authenticates the session. */
    BackOffice(final Path folder, final int port, final long... apiKeys) {
        this(folder, port, false, apiKeys);
    }

    private BackOffice(final Path folder, final int port, final boolean includesFirm, final long... apiKeys) {
        this.apiKeys = apiKeys;
        this.includesFirm = includesFirm;
        final SessionSettings settings = new SessionSettings();
        settings.setString("ConnectionType", "initiator");
        settings.setString("HeartBtInt", "5");
        settings.setString("ReconnectInterval", "1");
        settings.setString("NonStopSession", "Y");
        settings.setString("FileStorePath", folder.toString());
        settings.setString("DataDictionary", FixPurpose.DROP_COPY.dictionary());
        settings.setString("SocketConnectHost", "127.0.0.1");
        settings.setString("SocketConnectPort", Integer.toString(port));
        settings.setString(ID, "BeginString", "FIX.4.4");
        try {
            initiator = new SocketInitiator(
                    this, new FileStoreFactory(settings), settings, null, new DefaultMessageFactory());
            initiator.start();
        } catch (final ConfigError ex) {
            throw new AssertionError(ex);
        }
    }

    /** Creates a client that receives the order and funding events of a master account's whole firm. */
    static BackOffice ofFirm(final Path folder, final int port, final long apiKey) {
        return new BackOffice(folder, port, true, apiKey);
    }

    void awaitLogon() {
        Awaitility.await().until(() -> Session.lookupSession(ID).isLoggedOn());
    }

    void await(final Predicate<Message> condition) {
        Awaitility.await().until(() -> received.stream().anyMatch(condition));
    }

    /** Drops the connection without a Logout. */
    void cutOff() throws Exception {
        Session.lookupSession(ID).disconnect("cut off", false);
    }

    static String text(final Message message, final int field) {
        return message.getOptionalString(field).orElse("");
    }

    @Override
    public void toAdmin(final Message message, final SessionID session) {
        try {
            final Message.Header header = message.getHeader();
            if (!header.getString(MsgType.FIELD).equals(MsgType.LOGON)) {
                return;
            }
            final String signed = String.join(
                    "\u0001",
                    "A",
                    header.getString(49),
                    header.getString(56),
                    header.getString(34),
                    header.getString(52));
            if (includesFirm) {
                message.setBoolean(25210, true);
                message.setBoolean(25204, true);
            }
            message.setString(553, Long.toString(apiKeys[0]));
            final String signature = signature(apiKeys[0], signed);
            message.setInt(95, signature.length());
            message.setString(96, signature);
            for (int i = 1; i < apiKeys.length; i++) {
                final Group further = new Group(25201, 25202);
                further.setString(25202, Long.toString(apiKeys[i]));
                further.setString(25203, signature(apiKeys[i], signed));
                message.addGroup(further);
            }
        } catch (final FieldNotFound ex) {
            throw new AssertionError(ex);
        }
    }

    private static String signature(final long apiKey, final String signed) {
        return Base64.getEncoder()
                .encodeToString(Hmac.of(RestClient.secretOf(apiKey, 1), signed.getBytes(StandardCharsets.US_ASCII)));
    }

    @Override
    public void fromAdmin(final Message message, final SessionID session) {
        if (message.getHeader().getOptionalString(MsgType.FIELD).orElse("").equals(MsgType.LOGOUT)) {
            farewells.add(text(message, 58));
        }
    }

    @Override
    public void fromApp(final Message message, final SessionID session) {
        received.add(message);
    }

    @Override
    public void close() {
        initiator.stop();
    }
}
