package io.unidatum.exchange.gateway.core.orders;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.client.view.LimitsView;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Digits;
import io.unidatum.exchange.gateway.api.RejectTable;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.protocol.AccountNames;
import io.unidatum.exchange.sbe.order.RejectReason;

/**
 * Parses requests for sub-accounts, limits and transfers. Invalid input fails with a code such as MISSING_FIELD or
 * INVALID_FIELD. Stateless.
 */
public final class FirmRequestParser {
    private static final int MAX_DIGITS = 19;

    private FirmRequestParser() {}

    /** A transfer request. The asset is in upper case, and the amount in units of 10<sup>-8</sup>. */
    public record Transfer(long from, long to, String asset, long amount) {}

    /** Risk limits for one instrument, or the account's defaults if the id is 0. */
    public record Limits(int instrumentId, LimitsView limits) {}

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
                        Fields.amount(json, "max_order_quantity", "INVALID_FIELD"),
                        Fields.amount(json, "max_order_notional", "INVALID_FIELD"),
                        Fields.amount(json, "max_position", "INVALID_FIELD")));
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
