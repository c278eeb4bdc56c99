package io.unidatum.exchange.gateway.protocol.fix.order;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.RejectTable;
import io.unidatum.exchange.gateway.core.orders.AccountCommands;
import io.unidatum.exchange.gateway.core.orders.Receipt;
import io.unidatum.exchange.gateway.protocol.fix.message.FixValues;
import io.unidatum.exchange.gateway.protocol.fix.message.Reasons;
import io.unidatum.exchange.gateway.protocol.fix.message.Tags;
import java.util.StringJoiner;
import quickfix.FieldMap;
import quickfix.Message;
import quickfix.field.Account;
import quickfix.field.ClOrdID;
import quickfix.field.CumQty;
import quickfix.field.CxlRejResponseTo;
import quickfix.field.ExecType;
import quickfix.field.LastQty;
import quickfix.field.MassCancelRejectReason;
import quickfix.field.MassCancelRequestType;
import quickfix.field.MassCancelResponse;
import quickfix.field.MsgType;
import quickfix.field.OrdRejReason;
import quickfix.field.OrdStatus;
import quickfix.field.OrdType;
import quickfix.field.OrderID;
import quickfix.field.OrderQty;
import quickfix.field.OrigClOrdID;
import quickfix.field.Side;
import quickfix.field.Symbol;
import quickfix.field.Text;
import quickfix.field.TotalAffectedOrders;

/** Builds the responses that have no journal event: rejects and mass cancel reports. Stateless. */
final class Responses {
    /** MsgType of a request to reduce an order's quantity. */
    static final String AMEND = "XAK";

    private static final String AMEND_REJECT = "XAR";
    private static final int OTHER = 99;
    private static final int[] OF_CHANGE = {ClOrdID.FIELD, OrigClOrdID.FIELD, OrderID.FIELD, Symbol.FIELD};

    private Responses() {}

    static Message orderRejected(final FieldMap order, final ApiError error) {
        final Message report = FixValues.message(MsgType.EXECUTION_REPORT);
        copy(order, report, ClOrdID.FIELD, Symbol.FIELD, Side.FIELD, OrdType.FIELD, OrderQty.FIELD);
        report.setChar(ExecType.FIELD, ExecType.REJECTED);
        report.setChar(OrdStatus.FIELD, OrdStatus.REJECTED);
        report.setString(CumQty.FIELD, "0");
        report.setString(LastQty.FIELD, "0");
        report.setInt(OrdRejReason.FIELD, OTHER);
        return explained(report, error);
    }

    static Message changeRejected(final Message request, final String type, final ApiError error) {
        final Message reject = FixValues.message(type.equals(AMEND) ? AMEND_REJECT : MsgType.ORDER_CANCEL_REJECT);
        copy(request, reject, OF_CHANGE);
        if (type.equals(AMEND)) {
            copy(request, reject, OrderQty.FIELD);
        } else {
            reject.setChar(
                    CxlRejResponseTo.FIELD,
                    type.equals(MsgType.ORDER_CANCEL_REPLACE_REQUEST)
                            ? CxlRejResponseTo.ORDER_CANCEL_REPLACE_REQUEST
                            : CxlRejResponseTo.ORDER_CANCEL_REQUEST);
        }
        return explained(reject, error);
    }

    /** A mass cancel that has spared orders is reported as rejected, with the number of those that it has ended. */
    static Message massCancelled(final Message request, final Receipt receipt) {
        final Message report;
        if (AccountCommands.sparedBy(receipt) > 0) {
            report = massCancelRejected(request, RejectTable.SPARED);
        } else {
            report = FixValues.message(MsgType.ORDER_MASS_CANCEL_REPORT);
            copy(request, report, ClOrdID.FIELD, Symbol.FIELD, Side.FIELD, MassCancelRequestType.FIELD);
            final String type =
                    request.getOptionalString(MassCancelRequestType.FIELD).orElseThrow();
            report.setString(MassCancelResponse.FIELD, type);
            explainScope(request, type, report);
        }
        report.setString(TotalAffectedOrders.FIELD, Long.toString(AccountCommands.cancelledBy(receipt)));
        return report;
    }

    /** Tells a client whose mass cancel has a field that looks like a filter, but is none. */
    private static void explainScope(final Message request, final String type, final Message report) {
        final StringJoiner text = new StringJoiner("; ");
        if (type.charAt(0) == MassCancelRequestType.CANCEL_ALL_ORDERS && request.isSetField(Symbol.FIELD)) {
            report.removeField(Symbol.FIELD);
            text.add("Symbol (55): MassCancelRequestType 7 has cancelled the orders of all symbols");
        }
        if (request.getOptionalString(Account.FIELD).filter(FixOrders::isLabel).isPresent()) {
            text.add("Account (1): orders were cancelled whatever their label");
        }
        if (text.length() > 0) {
            report.setString(Text.FIELD, text.toString());
        }
    }

    static Message massCancelRejected(final Message request, final ApiError error) {
        final Message report = FixValues.message(MsgType.ORDER_MASS_CANCEL_REPORT);
        copy(request, report, ClOrdID.FIELD, Symbol.FIELD, Side.FIELD, MassCancelRequestType.FIELD);
        report.setChar(MassCancelResponse.FIELD, MassCancelResponse.CANCEL_REQUEST_REJECTED_SEE_MASSCANCELREJECTREASON);
        report.setInt(MassCancelRejectReason.FIELD, OTHER);
        return explained(report, error);
    }

    static <T extends FieldMap> T explained(final T message, final ApiError error) {
        message.setInt(Tags.ERROR_CODE, Reasons.code(error));
        message.setString(Text.FIELD, Reasons.text(error));
        return message;
    }

    static void copy(final FieldMap from, final FieldMap to, final int... fields) {
        for (final int field : fields) {
            from.getOptionalString(field).ifPresent(value -> to.setString(field, value));
        }
    }
}
