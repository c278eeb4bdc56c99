package io.unidatum.exchange.cli.operator.admin.accounts;

import io.unidatum.exchange.cli.operator.admin.action.Table;
import io.unidatum.exchange.cli.operator.state.StatePage;
import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.client.view.OrderView;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.protocol.OrderTypes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Prints open orders, including their triggers and other special terms. */
public final class OrderTable {
    public static final String COLUMNS =
            "ORDER -10, ACCOUNT -10, SYMBOL -12, SIDE -4, TYPE -17, TIF -4, PRICE 18, QUANTITY 18, OPEN 18,"
                    + " CLIENT ORDER ID -36, TERMS";

    private OrderTable() {}

    public static void print(final StatePage page, final Table table) {
        for (final AccountView account : page.accounts()) {
            for (final OrderView order : account.openOrders()) {
                table.row(
                        Long.toUnsignedString(order.orderId()),
                        order.account(),
                        page.view().instrument(order.instrumentId()).symbol(),
                        order.side(),
                        order.orderType().name().toLowerCase(Locale.ROOT),
                        order.timeInForce(),
                        OrderTypes.hasLimitPrice(order.orderType()) ? Decimal8.format(order.price()) : "-",
                        Decimal8.format(order.quantity()),
                        Decimal8.format(order.leaves()),
                        order.clientOrderId(),
                        terms(order));
            }
        }
    }

    private static String terms(final OrderView order) {
        final OrderSpec terms = order.specialTerms();
        final List<String> words = new ArrayList<>();
        if (order.isWaiting()) {
            words.add("waits for its trigger");
        }
        add(words, "stop ", terms.stopPrice());
        if (!OrderTypes.hasLimitPrice(order.orderType())) {
            add(words, "protection price ", order.price());
        }
        add(words, "displays ", terms.displayQuantity());
        add(words, "trails by ", terms.trailingOffset());
        if (terms.trailingRate() != 0) {
            words.add("trails by " + terms.trailingRate() + " ppm");
        }
        if (terms.expireTime() != 0) {
            words.add("expires " + Instant.ofEpochSecond(0, terms.expireTime()));
        }
        if (terms.linkedOrderId() != 0) {
            words.add("one or " + Long.toUnsignedString(terms.linkedOrderId()));
        }
        if (order.postOnly()) {
            words.add("post only");
        }
        if (order.reduceOnly()) {
            words.add("reduce only");
        }
        if (order.massQuote()) {
            words.add("quote");
        }
        return String.join(", ", words);
    }

    private static void add(final List<String> words, final String name, final long value) {
        if (value != 0) {
            words.add(name + Decimal8.format(value));
        }
    }
}
