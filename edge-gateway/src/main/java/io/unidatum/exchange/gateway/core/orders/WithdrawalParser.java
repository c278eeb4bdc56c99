package io.unidatum.exchange.gateway.core.orders;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Amounts;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.core.destination.Payee;
import java.util.Locale;
import java.util.Objects;

/** Reads requests for withdrawals. Stateless. */
public final class WithdrawalParser {
    private static final String INVALID_AMOUNT = "INVALID_AMOUNT";

    private WithdrawalParser() {}

    /**
     * Parses a withdrawal request.
     *
     * @throws io.unidatum.exchange.gateway.api.ApiException with a code such as MISSING_FIELD if a field is missing,
     *     unknown or invalid.
     */
    public static WithdrawalForm parse(final ObjectNode json) {
        BodyFields.WITHDRAWAL.rejectUnknown(json);
        final String asset = assetName(Fields.requiredText(json, "asset"));
        final long amount = Fields.requiredAmount(json, "amount", INVALID_AMOUNT);
        final long maxFee = Fields.isGiven(json, "max_fee")
                ? Amounts.parse(json.get("max_fee"), "max_fee", INVALID_AMOUNT, 0)
                : Long.MAX_VALUE;
        if (maxFee < 0) {
            throw ApiError.badRequest(INVALID_AMOUNT, "max_fee must be 0 or more");
        }
        return new WithdrawalForm(asset, amount, maxFee, payee(json), Fields.text(json, "network"));
    }

    /** Reads the fields {@code address} and {@code beneficiary}. */
    public static Payee payee(final ObjectNode json) {
        return new Payee(
                Fields.requiredText(json, "address"), Objects.requireNonNullElse(Fields.text(json, "beneficiary"), ""));
    }

    /** Normalises an asset name to upper case. */
    public static String assetName(final String text) {
        return text.toUpperCase(Locale.ROOT);
    }
}
