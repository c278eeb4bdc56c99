package io.unidatum.exchange.gateway.protocol.fix.message;

import io.unidatum.exchange.gateway.api.MarketNames;
import io.unidatum.exchange.gateway.core.account.Execution;
import io.unidatum.exchange.gateway.core.view.Fill;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.protocol.OrderState;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.OrderStatus;
import quickfix.Group;
import quickfix.Message;
import quickfix.field.CashOrderQty;
import quickfix.field.ClOrdID;
import quickfix.field.CumQty;
import quickfix.field.ExecID;
import quickfix.field.ExecInst;
import quickfix.field.ExecType;
import quickfix.field.ExpireTime;
import quickfix.field.LastPx;
import quickfix.field.LastQty;
import quickfix.field.LeavesQty;
import quickfix.field.ListID;
import quickfix.field.MaxFloor;
import quickfix.field.MiscFeeAmt;
import quickfix.field.MiscFeeCurr;
import quickfix.field.MiscFeeType;
import quickfix.field.MsgType;
import quickfix.field.NoMiscFees;
import quickfix.field.OrdStatus;
import quickfix.field.OrdType;
import quickfix.field.OrderID;
import quickfix.field.OrderQty;
import quickfix.field.OrigClOrdID;
import quickfix.field.Price;
import quickfix.field.Side;
import quickfix.field.Symbol;
import quickfix.field.Text;
import quickfix.field.TimeInForce;
import quickfix.field.TransactTime;
import quickfix.field.WorkingIndicator;

/** Writes execution reports, for order sessions and drop copies alike. Stateless. */
public final class ReportWriter {
    /** ExecType (150) of a response to an order status request. */
    private static final char ORDER_STATUS = 'I';

    private ReportWriter() {}

    /** Builds the report of an execution. */
    public static Message of(final Execution execution) {
        return of(execution, execution.order().clientOrderId(), null);
    }

    /**
     * Builds the report of an execution with session-specific client order ids.
     *
     * @param name the order's current ClOrdID, or that of the request that caused the execution.
     * @param original the ClOrdID before that request, or null if the report is unsolicited. An order from another
     *     API may have none, and FIX has no empty fields.
     */
    public static Message of(final Execution execution, final String name, final String original) {
        final OrderRecord order = execution.order();
        final Message report = order(order, name);
        report.setString(ExecID.FIELD, Long.toString(execution.position()));
        report.setChar(ExecType.FIELD, type(execution));
        FixValues.putTime(report, TransactTime.FIELD, execution.timeNs());
        if (original != null && !original.isEmpty()) {
            report.setString(OrigClOrdID.FIELD, original);
        }
        if (execution.fill() == null) {
            report.setString(LastQty.FIELD, "0");
        } else {
            putFill(report, execution.fill(), order.symbol());
        }
        return report;
    }

    /** Builds the response to an order status request. */
    public static Message ofStatus(final OrderRecord order, final String name) {
        final Message report = order(order, name);
        report.setString(ExecID.FIELD, "0");
        report.setChar(ExecType.FIELD, ORDER_STATUS);
        FixValues.putTime(report, TransactTime.FIELD, order.updatedNs());
        report.setString(LastQty.FIELD, "0");
        return report;
    }

    private static Message order(final OrderRecord order, final String name) {
        final Message report = FixValues.message(MsgType.EXECUTION_REPORT);
        if (!name.isEmpty()) {
            report.setString(ClOrdID.FIELD, name);
        }
        report.setString(OrderID.FIELD, Long.toUnsignedString(order.orderId()));
        report.setString(OrderQty.FIELD, FixValues.decimal(order.quantity()));
        report.setChar(OrdType.FIELD, FixValues.type(order.type()));
        report.setChar(Side.FIELD, FixValues.side(order.side()));
        report.setString(Symbol.FIELD, order.compactSymbol());
        if (OrderTypes.hasLimitPrice(order.type())) {
            report.setString(Price.FIELD, FixValues.decimal(order.price()));
        }
        report.setChar(TimeInForce.FIELD, FixValues.timeInForce(order.timeInForce()));
        report.setChar(
                OrdStatus.FIELD,
                order.isPending()
                        ? OrdStatus.PENDING_NEW
                        : FixValues.status(order.status(), OrderRecord.isByOwner(order.cancelReason())));
        report.setString(CumQty.FIELD, FixValues.decimal(order.filledQuantity()));
        report.setString(LeavesQty.FIELD, FixValues.decimal(order.leaves()));
        report.setString(Tags.CUM_QUOTE_QTY, FixValues.decimal(order.filledNotional()));
        FixValues.putTime(report, Tags.ORDER_CREATION_TIME, order.createdNs());
        putOptions(report, order);
        if (order.status() == OrderStatus.CANCELLED && order.cancelReason() != CancelReason.USER) {
            report.setString(Text.FIELD, OrderRecord.name(order.cancelReason()));
        }
        return report;
    }

    private static void putOptions(final Message report, final OrderRecord order) {
        final OrderSpec terms = order.spec();
        final OrderState state = order.state();
        if (terms.postOnly()) {
            report.setChar(ExecInst.FIELD, ExecInst.PARTICIPATE_DONT_INITIATE);
        }
        report.setChar(Tags.SELF_TRADE_PREVENTION, FixValues.prevention(terms.prevention()));
        report.setBoolean(WorkingIndicator.FIELD, order.isOpen() && !state.waiting() && !state.pending());
        if (terms.displayQuantity() != 0) {
            report.setString(MaxFloor.FIELD, FixValues.decimal(terms.displayQuantity()));
        }
        if (terms.expireTime() != 0) {
            FixValues.putTime(report, ExpireTime.FIELD, terms.expireTime());
        }
        if (terms.quoteAmount() != 0) {
            report.setString(CashOrderQty.FIELD, FixValues.decimal(terms.quoteAmount()));
        }
        if (order.list().id() != 0) {
            report.setString(ListID.FIELD, Long.toUnsignedString(order.list().id()));
        }
        if (OrderTypes.isConditional(order.type())) {
            report.setChar(Tags.TRIGGER_DIRECTION, FixValues.direction(order.type(), order.side()));
            // With a trailing distance, a TriggerPrice would mean the price at which the order begins to trail.
            if (terms.stopPrice() != 0 && OrderTypes.hasStopPrice(order.type())) {
                report.setString(Tags.TRIGGER_PRICE, FixValues.decimal(terms.stopPrice()));
            }
            if (terms.trailingRate() != 0) {
                report.setInt(Tags.TRAILING_BIPS, terms.trailingBips());
            }
        }
    }

    private static void putFill(final Message report, final Fill fill, final String symbol) {
        report.setString(LastPx.FIELD, FixValues.decimal(fill.price()));
        report.setString(LastQty.FIELD, FixValues.decimal(fill.quantity()));
        report.setString(Tags.TRADE_ID, Long.toUnsignedString(fill.tradeId()));
        report.setBoolean(Tags.AGGRESSOR, !fill.maker() && !fill.auction());
        final Group fee = new Group(NoMiscFees.FIELD, MiscFeeAmt.FIELD);
        fee.setString(MiscFeeAmt.FIELD, FixValues.decimal(fill.fee()));
        fee.setString(MiscFeeCurr.FIELD, MarketNames.quote(symbol));
        fee.setString(MiscFeeType.FIELD, MiscFeeType.EXCHANGE_FEES);
        report.addGroupRef(fee);
    }

    private static char type(final Execution execution) {
        return switch (execution.kind()) {
            // A triggered order is reported as new, because it only now enters the market.
            case NEW, TRIGGERED -> execution.order().isPending() ? ExecType.PENDING_NEW : ExecType.NEW;
            case TRADE -> ExecType.TRADE;
            case REPLACED, RESTATED -> ExecType.REPLACED;
            case CANCELLED ->
                OrderRecord.isByOwner(execution.order().cancelReason()) ? ExecType.CANCELED : ExecType.EXPIRED;
            case EXPIRED -> ExecType.EXPIRED;
        };
    }
}
