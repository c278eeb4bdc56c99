package io.unidatum.exchange.drills.probe;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.fix.FixClient;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import javax.net.ssl.SSLContext;
import quickfix.Message;
import quickfix.field.ClOrdID;
import quickfix.field.ExecType;
import quickfix.field.MsgType;
import quickfix.field.OrigClOrdID;
import quickfix.field.Price;
import quickfix.field.Side;

/**
 * Sends FIX orders that alternately trade and rest. A resting order is cancelled only once it is reported, and no order
 * is ever queried, so the audit finds any order about which the exchange has kept silent.
 */
final class FixOrderActivity implements Activity {
    static final String NAME = "fix";

    private static final String SYMBOL = Offer.SYMBOL.replace("/", "");
    private static final String RESTING_PRICE = "59000";
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Expectations orders = new Expectations();
    private final List<String> reports = Collections.synchronizedList(new ArrayList<>());
    private final Customer buyer;
    private final FixClient session;
    private boolean shouldRest;

    FixOrderActivity(final Customer buyer, final List<InetSocketAddress> addresses, final SSLContext tls) {
        this.buyer = buyer;
        session = FixClient.ofKey("PROBE", buyer.key(), this::onMessage);
        session.keepConnected(addresses, tls);
    }

    int logons() {
        return session.logons();
    }

    @Override
    public void perform(final String id) throws IOException {
        Await.until("the FIX session is logged on", TIMEOUT, session::isLoggedOn);
        shouldRest = !shouldRest;
        final String price = shouldRest ? RESTING_PRICE : Offer.PRICE;
        orders.onSent(id);
        session.send(FixClient.limitOrder(id, SYMBOL, Side.BUY, Offer.QUANTITY, price));
        Await.until("the order is reported", TIMEOUT, () -> orders.hasResponse(id));
        if (!orders.isAcknowledged(id)) {
            throw new IOException("the order was refused");
        }
    }

    @Override
    public void audit(final Verdict verdict) throws IOException, InterruptedException {
        final List<JsonNode> placed = buyer.orders(NAME);
        verdict.check(
                "fix: each reported order exists once, and no refused one",
                orders.violations(Customer.column(placed, "client_order_id")));
        verdict.check(
                "fix: each order, fill and cancellation was reported once",
                Expectations.of(dueReports(placed)).violations(List.copyOf(reports)));
        verdict.note("fix: " + orders.withoutResponse() + " orders got no response");
    }

    private static List<String> dueReports(final List<JsonNode> placed) {
        final List<String> due = new ArrayList<>();
        for (final JsonNode order : placed) {
            final String id = order.path("client_order_id").asText();
            final String status = order.path("status").asText();
            due.add(report(id, ExecType.NEW));
            if (!status.equals("new")) {
                due.add(report(id, status.equals("filled") ? ExecType.TRADE : ExecType.CANCELED));
            }
        }
        return due;
    }

    private void onMessage(final Message message) {
        final String id =
                FixClient.field(message, message.isSetField(OrigClOrdID.FIELD) ? OrigClOrdID.FIELD : ClOrdID.FIELD);
        if (!id.startsWith(NAME + "-") || !message.isSetField(ExecType.FIELD)) {
            return;
        }
        final char type = FixClient.field(message, ExecType.FIELD).charAt(0);
        if (type == ExecType.REJECTED) {
            orders.onRefused(id);
            return;
        }
        orders.onAcknowledged(id);
        // The response to a resent order is its status, which is not an event.
        if (type != ExecType.ORDER_STATUS) {
            reports.add(report(id, type));
        }
        if (type == ExecType.NEW && FixClient.field(message, Price.FIELD).equals(RESTING_PRICE)) {
            final Message cancel = FixClient.request(MsgType.ORDER_CANCEL_REQUEST, "cancel-" + id, SYMBOL, Side.BUY);
            cancel.setString(OrigClOrdID.FIELD, id);
            session.send(cancel);
        }
    }

    private static String report(final String id, final char type) {
        return "the report of " + id + " with ExecType " + type;
    }
}
