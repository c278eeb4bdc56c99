package io.unidatum.exchange.gateway.core.orders;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.client.view.LimitsView;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Digits;
import io.unidatum.exchange.gateway.api.RejectTable;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.protocol.AccountNames;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetAccountLimitsEncoder;

/**
 * Parses requests for sub-accounts, limits and transfers. Invalid input fails with a code such as MISSING_FIELD or
 * INVALID_FIELD. Stateless.
 */
public final class FirmRequestParser {
    private static final int MAX_DIGITS = 19;

    private FirmRequestParser() {}

    /** A transfer request. The asset is in upper case, and the amount in units of 10<sup>-8</sup>. */
    public record Transfer(long from, long to, String asset, long amount) {}

    /** A change of the risk limits in one instrument, or of the account's defaults if the id is 0. */
    public record Limits(int instrumentId, LimitsView limits) {
        /** Marks a limit that the request leaves out, and that the cluster keeps. */
        private static final long OMITTED = SetAccountLimitsEncoder.maxPositionNullValue();

        /** Returns this change with the present values in place of the omitted ones. */
        public Limits completedBy(final LimitsView present) {
            return new Limits(
                    instrumentId,
                    new LimitsView(
                            orPresent(limits.maxOrderQuantity(), present.maxOrderQuantity()),
                            orPresent(limits.maxOrderNotional(), present.maxOrderNotional()),
                            orPresent(limits.maxPosition(), present.maxPosition())));
        }

        private static long orPresent(final long given, final long present) {
            return given == OMITTED ? present : given;
        }
    }

    public static String name(final ObjectNode json) {
        BodyFields.SUB_ACCOUNT.rejectUnknown(json);
        final String name = Fields.requiredText(json, "name");
        if (name.isBlank() || !AccountNames.isValid(name)) {
            throw RejectTable.of(RejectReason.INVALID_NAME).exception();
        }
        return name;
    }

    public static Limits limits(final ObjectNode json, final InstrumentDirectory instruments) {
        BodyFields.LIMITS.rejectUnknown(json);
        return new Limits(
                instruments.idOrAll(Fields.text(json, "symbol")),
                new LimitsView(
                        limit(json, "max_order_quantity"),
                        limit(json, "max_order_notional"),
                        limit(json, "max_position")));
    }

    private static long limit(final ObjectNode json, final String field) {
        return json.has(field) ? Fields.amount(json, field, "INVALID_FIELD") : Limits.OMITTED;
    }

    public static Transfer transfer(final ObjectNode json) {
        BodyFields.TRANSFER.rejectUnknown(json);
        final Transfer transfer = new Transfer(
                account(json, "from_account"),
                account(json, "to_account"),
                WithdrawalParser.assetName(Fields.requiredText(json, "asset")),
                Fields.requiredAmount(json, "amount", "INVALID_AMOUNT"));
        if (transfer.from() == transfer.to()) {
            throw ApiError.badRequest("INVALID_FIELD", "from_account and to_account must differ");
        }
        return transfer;
    }

    private static long account(final ObjectNode json, final String field) {
        if (!Fields.isGiven(json, field)) {
            throw ApiError.missing(field);
        }
        final long id = Digits.parse(json.get(field).asText(), MAX_DIGITS);
        if (id <= 0) {
            throw ApiError.badRequest("INVALID_FIELD", field + " must be the id of an account");
        }
        return id;
    }
}
