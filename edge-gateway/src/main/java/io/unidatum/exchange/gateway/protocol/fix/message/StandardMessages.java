package io.unidatum.exchange.gateway.protocol.fix.message;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import quickfix.Field;
import quickfix.Group;
import quickfix.Message;
import quickfix.field.AvgPx;
import quickfix.field.CumQty;
import quickfix.field.ExecID;
import quickfix.field.Headline;
import quickfix.field.LeavesQty;
import quickfix.field.MsgType;
import quickfix.field.OrdStatus;
import quickfix.field.OrderID;
import quickfix.field.OrigClOrdID;
import quickfix.field.Side;
import quickfix.field.StopPx;
import quickfix.field.Symbol;
import quickfix.field.Text;

/**
 * Adapts messages for clients with the standard FIX 4.4 dictionary, by adding required fields and removing custom ones.
 * Stateless.
 */
public final class StandardMessages {
    private static final int LAST_FIELD = 956;
    private static final int LINES_OF_TEXT = 33;
    private static final int DECIMALS = 8;
    private static final String NONE = "NONE";

    /** The {@link Reasons#code} values for an unknown order and a closed order. */
    private static final Set<String> NO_OPEN_ORDER = Set.of("-2013", "-2011");

    private StandardMessages() {}

    /** Converts a message to standard FIX 4.4, in place. */
    public static void reduce(final Message message) {
        switch (FixValues.typeOf(message)) {
            case MsgType.EXECUTION_REPORT -> {
                message.getOptionalString(Tags.TRIGGER_PRICE)
                        .ifPresent(price -> message.setString(StopPx.FIELD, price));
                complete(message, AvgPx.FIELD, averagePrice(message));
                complete(message, OrderID.FIELD, NONE);
                complete(message, ExecID.FIELD, "0");
                complete(message, LeavesQty.FIELD, "0");
                complete(message, Side.FIELD, String.valueOf(Side.UNDISCLOSED));
                complete(message, Symbol.FIELD, "[N/A]");
            }
            case MsgType.ORDER_CANCEL_REJECT -> {
                message.removeField(Symbol.FIELD);
                complete(message, OrderID.FIELD, NONE);
                complete(message, OrigClOrdID.FIELD, NONE);
                message.setChar(OrdStatus.FIELD, statusAfter(message));
            }
            case MsgType.ORDER_MASS_CANCEL_REPORT -> complete(message, OrderID.FIELD, NONE);
            case MsgType.NEWS -> {
                if (!message.hasGroup(LINES_OF_TEXT)) {
                    final Group line = new Group(LINES_OF_TEXT, Text.FIELD);
                    line.setString(
                            Text.FIELD,
                            message.getOptionalString(Headline.FIELD).orElse(NONE));
                    message.addGroup(line);
                }
            }
            default -> {
                // Other message types already have all required fields.
            }
        }
        final List<Integer> unknown = new ArrayList<>();
        for (final Iterator<Field<?>> fields = message.iterator(); fields.hasNext(); ) {
            final int field = fields.next().getTag();
            if (field > LAST_FIELD) {
                unknown.add(field);
            }
        }
        unknown.forEach(message::removeField);
    }

    /** Clients treat an order with status Rejected as closed, so an order that stays open is reported as New. */
    private static char statusAfter(final Message reject) {
        return NO_OPEN_ORDER.contains(reject.getOptionalString(Tags.ERROR_CODE).orElse(""))
                ? OrdStatus.REJECTED
                : OrdStatus.NEW;
    }

    private static String averagePrice(final Message report) {
        final BigDecimal filled = amount(report, CumQty.FIELD);
        return filled.signum() == 0
                ? "0"
                : amount(report, Tags.CUM_QUOTE_QTY)
                        .divide(filled, DECIMALS, RoundingMode.HALF_EVEN)
                        .stripTrailingZeros()
                        .toPlainString();
    }

    private static BigDecimal amount(final Message report, final int field) {
        return new BigDecimal(report.getOptionalString(field).orElse("0"));
    }

    private static void complete(final Message message, final int field, final String value) {
        if (!message.isSetField(field)) {
            message.setString(field, value);
        }
    }
}
