package io.unidatum.exchange.gateway.protocol.websocket;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.Times;
import io.unidatum.exchange.gateway.core.account.AccountFacts;
import io.unidatum.exchange.gateway.core.account.Balance;
import io.unidatum.exchange.gateway.core.view.AssetNetworks;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import java.util.ArrayList;
import java.util.List;

/**
 * The first message of an account's snapshot. The read model's thread only copies the orders. How many of them fit into
 * this message is known once it has been serialised, and the others follow as events. Thread safe.
 */
final class AccountSnapshot implements AccountText {
    /** Several client libraries reject messages above 1 MiB. */
    private static final int MAX_LENGTH = 900_000;

    /** An upper bound on the length of an order's text without its fills. */
    private static final int MAX_ORDER_LENGTH = 1_500;

    /** An upper bound on the length of a fill's text. */
    private static final int MAX_FILL_LENGTH = 250;

    private static final int HEAD_BYTES = 1_000;
    private static final int UNKNOWN = -1;

    private final ObjectNode beforeOrders = Json.object();
    private final ObjectNode afterOrders = Json.object();
    private final List<OrderRecord> orders;
    private final long sequence;

    /** The number of orders that fit whatever their values are. */
    private final int certain;

    private final int size;
    private final int rows;
    private volatile int included = UNKNOWN;

    /** Copies an account on the read model's thread. {@code warning} may be null. */
    AccountSnapshot(final AccountFacts account, final AssetNetworks networks, final String warning) {
        sequence = account.sequence();
        orders = account.openOrders().toList();
        beforeOrders.put("type", "account").put("channel", "account").put("snapshot", true);
        beforeOrders.put("account", Long.toUnsignedString(account.id()));
        beforeOrders.put("sequence", sequence);
        beforeOrders.put("time", Times.text(account.timeNs()));
        beforeOrders.set("balances", Json.array(account.balances(), Balance::toJson));
        afterOrders.set("withdrawals", account.openWithdrawals(networks));
        afterOrders.set("maker_protections", account.protections(account.timeNs()));
        if (warning != null) {
            afterOrders.put("warning", warning);
        }
        certain = countCertain(orders);
        final List<OrderRecord> first = orders.subList(0, certain);
        size = HEAD_BYTES + first.stream().mapToInt(OfOrder::sizeOf).sum();
        rows = 1 + first.stream().mapToInt(OrderRecord::rows).sum();
    }

    /** Returns this message, followed by an event for each order that may not fit. */
    List<AccountText> texts() {
        final List<AccountText> texts = new ArrayList<>(1 + orders.size() - certain);
        texts.add(this);
        for (int index = certain; index < orders.size(); index++) {
            texts.add(new Further(this, index));
        }
        return texts;
    }

    @Override
    public String json() {
        final ObjectNode json = Json.object().setAll(beforeOrders);
        final ArrayNode list = json.putArray("orders");
        int length = 0;
        while (list.size() < orders.size() && length < MAX_LENGTH) {
            final String text = Json.text(orders.get(list.size()).toJson());
            list.addRawValue(new RawValue(text));
            length += text.length();
        }
        included = list.size();
        if (list.size() < orders.size()) {
            json.put("more_orders", orders.size() - list.size());
        }
        return Json.text(json.setAll(afterOrders));
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public int rows() {
        return rows;
    }

    private int included() {
        if (included == UNKNOWN) {
            // A client may resume from a snapshot whose first subscriber left before it was sent.
            json();
        }
        return included;
    }

    private static int countCertain(final List<OrderRecord> orders) {
        int count = 0;
        for (int length = 0; count < orders.size() && length < MAX_LENGTH; count++) {
            length += MAX_ORDER_LENGTH
                    + MAX_FILL_LENGTH * orders.get(count).fills().size();
        }
        return count;
    }

    /** An order that follows as an event, unless the first message has it. */
    private record Further(AccountSnapshot snapshot, int index) implements AccountText {
        @Override
        public boolean isRedundant() {
            return index < snapshot.included();
        }

        @Override
        public String json() {
            return new OfOrder(snapshot.sequence, order()).json();
        }

        @Override
        public int size() {
            return OfOrder.sizeOf(order());
        }

        @Override
        public int rows() {
            return order().rows();
        }

        private OrderRecord order() {
            return snapshot.orders.get(index);
        }
    }
}
