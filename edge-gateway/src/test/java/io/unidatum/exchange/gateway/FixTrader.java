package io.unidatum.exchange.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.gateway.protocol.fix.session.FixPurpose;
import io.unidatum.exchange.runtime.Hmac;
import io.unidatum.exchange.testing.TestCertificate;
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
import quickfix.FieldMap;
import quickfix.FieldNotFound;
import quickfix.Group;
import quickfix.Initiator;
import quickfix.MemoryStoreFactory;
import quickfix.Message;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.SessionSettings;
import quickfix.SocketInitiator;
import quickfix.field.ClOrdID;
import quickfix.field.ExecType;
import quickfix.field.MsgType;
import quickfix.field.NoOrders;
import quickfix.field.RawData;
import quickfix.field.RawDataLength;
import quickfix.field.Username;

/**
 * An order entry client that uses unmodified QuickFIX/J with the exchange's dictionary. It fails over between gateways
 * automatically.
 */
public final class FixTrader extends ApplicationAdapter implements AutoCloseable {
    private static final long MAX_TEST_ACCOUNT = 1_000_000;

    /** The application messages received. */
    public final List<Message> received = new CopyOnWriteArrayList<>();

    /** The Logout messages received from the exchange. */
    public final List<Message> farewells = new CopyOnWriteArrayList<>();

    private final long apiKeyId;
    private final SessionID id;
    private final Initiator initiator;

    /**
     * Creates a client and logs on.
     *
     * @param name the SenderCompID.
     * @param apiKeyId the signing key, or a test account's id for an unsigned Logon.
     * @param trustStore holds the gateway's certificate; null for plaintext.
     * @param ports the gateways' ports.
     */
    public FixTrader(final String name, final long apiKeyId, final Path trustStore, final int... ports) {
        this(name, apiKeyId, trustStore, List.of(), ports);
    }

    /** Creates a client with extra Logon fields, such as {@code 25101=Y}. */
    public FixTrader(
            final String name,
            final long apiKeyId,
            final Path trustStore,
            final List<String> choices,
            final int... ports) {
        this(name, apiKeyId, trustStore, FixPurpose.ORDERS.dictionary(), choices, ports);
    }

    /** Creates a client with a custom dictionary. */
    public FixTrader(
            final String name,
            final long apiKeyId,
            final Path trustStore,
            final String dictionary,
            final List<String> choices,
            final int... ports) {
        this.apiKeyId = apiKeyId;
        this.id = new SessionID("FIX.4.4", name, "SPOT");
        final SessionSettings settings = new SessionSettings();
        settings.setString("ConnectionType", "initiator");
        settings.setString("HeartBtInt", "5");
        settings.setString("ReconnectInterval", "1");
        settings.setString("NonStopSession", "Y");
        settings.setString("DataDictionary", dictionary);
        settings.setString("ValidateUserDefinedFields", "Y");
        for (int i = 0; i < choices.size(); i++) {
            settings.setString("LogonTag" + (i == 0 ? "" : i), choices.get(i));
        }
        for (int i = 0; i < ports.length; i++) {
            settings.setString("SocketConnectHost" + (i == 0 ? "" : i), trustStore == null ? "127.0.0.1" : "localhost");
            settings.setString("SocketConnectPort" + (i == 0 ? "" : i), Integer.toString(ports[i]));
        }
        if (trustStore != null) {
            settings.setString("SocketUseSSL", "Y");
            settings.setString("SocketTrustStore", trustStore.toString());
            settings.setString("SocketTrustStorePassword", TestCertificate.TRUST_PASSWORD);
            settings.setString("TrustStoreType", "PKCS12");
        }
        settings.setString(id, "BeginString", "FIX.4.4");
        try {
            initiator =
                    new SocketInitiator(this, new MemoryStoreFactory(), settings, null, new DefaultMessageFactory());
            initiator.start();
        } catch (final ConfigError ex) {
            throw new AssertionError(ex);
        }
    }

    public void awaitLogon() {
        Awaitility.await().until(this::isLoggedOn);
    }

    public boolean isLoggedOn() {
        return Session.lookupSession(id).isLoggedOn();
    }

    public Session session() {
        return Session.lookupSession(id);
    }

    /**
     * Sends a message.
     *
     * @param fields the body, such as {@code 11=a|55=DECUSD}.
     * @param orders the orders of a list, in the same format.
     */
    public void send(final String type, final String fields, final String... orders) {
        final Message message = new Message();
        message.getHeader().setString(MsgType.FIELD, type);
        fill(message, fields);
        for (final String order : orders) {
            final Group group = new Group(NoOrders.FIELD, ClOrdID.FIELD);
            fill(group, order);
            message.addGroup(group);
        }
        session().send(message);
    }

    private static void fill(final FieldMap map, final String fields) {
        for (final String field : fields.split("\\|")) {
            final int sign = field.indexOf('=');
            map.setString(Integer.parseInt(field.substring(0, sign)), field.substring(sign + 1));
        }
    }

    public Message report(final String name, final char execType) {
        return await(message -> text(message, ClOrdID.FIELD).equals(name)
                && text(message, ExecType.FIELD).equals(String.valueOf(execType)));
    }

    public Message await(final Predicate<Message> condition) {
        Awaitility.await().untilAsserted(() -> assertThat(received)
                .as("rejected so far: %s; received", farewells)
                .anyMatch(condition));
        return received.stream().filter(condition).findFirst().orElseThrow();
    }

    public static String type(final Message message) {
        return message.getHeader().getOptionalString(MsgType.FIELD).orElse("");
    }

    public static String text(final Message message, final int field) {
        return message.getOptionalString(field).orElse("");
    }

    @Override
    public void toAdmin(final Message message, final SessionID session) {
        if (!type(message).equals(MsgType.LOGON)) {
            return;
        }
        message.setString(Username.FIELD, Long.toString(apiKeyId));
        if (apiKeyId <= MAX_TEST_ACCOUNT) {
            return;
        }
        try {
            final Message.Header header = message.getHeader();
            final String signed = String.join(
                    "\u0001",
                    "A",
                    header.getString(49),
                    header.getString(56),
                    header.getString(34),
                    header.getString(52));
            final String signature = Base64.getEncoder()
                    .encodeToString(
                            Hmac.of(RestClient.secretOf(apiKeyId, 1), signed.getBytes(StandardCharsets.US_ASCII)));
            message.setInt(RawDataLength.FIELD, signature.length());
            message.setString(RawData.FIELD, signature);
        } catch (final FieldNotFound ex) {
            throw new AssertionError(ex);
        }
    }

    @Override
    public void fromAdmin(final Message message, final SessionID session) {
        if (type(message).equals(MsgType.LOGOUT) || type(message).equals(MsgType.REJECT)) {
            farewells.add(message);
        }
    }

    @Override
    public void fromApp(final Message message, final SessionID session) {
        received.add(message);
    }

    @Override
    public void close() {
        initiator.stop(true);
    }
}
