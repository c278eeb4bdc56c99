// Logs on with QuickFIX/J and the settings in first.cfg, places an order and cancels it.
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.concurrent.LinkedBlockingQueue;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import quickfix.*;
import quickfix.field.*;

class FirstFix extends ApplicationAdapter {
    static final String KEY = System.getenv("EXCHANGE_KEY");
    static final String SECRET = System.getenv("EXCHANGE_SECRET");
    final LinkedBlockingQueue<SessionID> sessions = new LinkedBlockingQueue<>();
    final LinkedBlockingQueue<Message> reports = new LinkedBlockingQueue<>();

    public static void main(String[] args) throws Exception {
        FirstFix application = new FirstFix();
        SessionSettings settings = new SessionSettings("first.cfg");
        Initiator initiator = new SocketInitiator(
                application, new FileStoreFactory(settings), settings, new DefaultMessageFactory());
        initiator.start();
        SessionID session = application.sessions.take();

        String id = "first-" + System.currentTimeMillis();
        Message order = message(MsgType.ORDER_SINGLE, id);
        order.setChar(OrdType.FIELD, OrdType.LIMIT);
        order.setChar(TimeInForce.FIELD, TimeInForce.GOOD_TILL_CANCEL);
        order.setString(OrderQty.FIELD, "2");
        order.setString(Price.FIELD, "90");
        Session.sendToTarget(order, session);
        application.print();

        Message cancel = message(MsgType.ORDER_CANCEL_REQUEST, id + "-cancel");
        cancel.setString(OrigClOrdID.FIELD, id);
        Session.sendToTarget(cancel, session);
        application.print();
        initiator.stop();
    }

    static Message message(String type, String id) {
        Message message = new Message();
        message.getHeader().setString(MsgType.FIELD, type);
        message.setString(ClOrdID.FIELD, id);
        message.setString(Symbol.FIELD, "DECUSD");
        message.setChar(Side.FIELD, Side.BUY);
        return message;
    }

    void print() throws Exception {
        Message report = reports.take();
        System.out.println(
                "order " + report.getString(OrderID.FIELD) + ": OrdStatus " + report.getString(OrdStatus.FIELD));
    }

    @Override
    public void onLogon(SessionID session) {
        sessions.add(session);
    }

    @Override
    public void fromApp(Message message, SessionID session) {
        reports.add(message);
    }

    /** Signs the log-on; without a key it is for the test account 1001. */
    @Override
    public void toAdmin(Message message, SessionID session) {
        try {
            Message.Header header = message.getHeader();
            if (KEY == null || !header.getString(MsgType.FIELD).equals(MsgType.LOGON)) {
                return;
            }
            String signed = String.join("\u0001", "A", header.getString(SenderCompID.FIELD),
                    header.getString(TargetCompID.FIELD), header.getString(MsgSeqNum.FIELD),
                    header.getString(SendingTime.FIELD));
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(HexFormat.of().parseHex(SECRET), "HmacSHA256"));
            String signature = Base64.getEncoder()
                    .encodeToString(mac.doFinal(signed.getBytes(StandardCharsets.US_ASCII)));
            message.setString(Username.FIELD, KEY);
            message.setInt(RawDataLength.FIELD, signature.length());
            message.setString(RawData.FIELD, signature);
        } catch (Exception ex) {
            throw new IllegalStateException(ex);
        }
    }
}
