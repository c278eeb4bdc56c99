package io.unidatum.exchange.gateway.core.orders;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.client.view.ProtectionView;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.sbe.common.Side;

/** Reads requests that concern an account as a whole. Stateless. */
public final class AccountRequests {
    private static final int MAX_REASON = 64;
    private static final long NS_PER_MS = 1_000_000;
    private static final long MIN_TIMEOUT_MS = 1_000;
    private static final long MAX_TIMEOUT_MS = 86_400_000;

    private AccountRequests() {}

    /**
     * Reads a side.
     *
     * @throws io.unidatum.exchange.gateway.api.ApiException INVALID_SIDE if it is neither buy nor sell.
     */
    public static Side side(final String text) {
        return OrderEnums.side(text);
    }

    /**
     * Parses a dead-man timer request.
     *
     * @return the timeout in ms; 0 disables the timer.
     * @throws io.unidatum.exchange.gateway.api.ApiException INVALID_FIELD if it is not 0 or 1 s to 1 day.
     */
    public static long timeoutMs(final ObjectNode json) {
        BodyFields.TIMER.rejectUnknown(json);
        if (!Fields.isGiven(json, "timeout_ms")) {
            throw ApiError.missing("timeout_ms");
        }
        final long timeoutMs = Fields.number(json, "timeout_ms", 0, 0, MAX_TIMEOUT_MS);
        if (timeoutMs != 0 && timeoutMs < MIN_TIMEOUT_MS) {
            throw ApiError.badRequest("INVALID_FIELD", "timeout_ms must be 0, or from 1000 to " + MAX_TIMEOUT_MS);
        }
        return timeoutMs;
    }

    /**
     * Parses the reason of a kill switch request.
     *
     * @param json the client's object, may be empty.
     * @throws io.unidatum.exchange.gateway.api.ApiException INVALID_FIELD unless it is 1 to 64 printable ASCII
     *     characters.
     */
    public static String killReason(final ObjectNode json) {
        BodyFields.KILL_SWITCH.rejectUnknown(json);
        final String reason = Fields.text(json, "reason");
        if (reason == null) {
            return "kill switch";
        }
        if (reason.isEmpty() || reason.length() > MAX_REASON || !reason.chars().allMatch(c -> c >= 0x20 && c < 0x7f)) {
            throw ApiError.badRequest("INVALID_FIELD", "reason must be 1 to 64 printable ASCII characters");
        }
        return reason;
    }

    /** Reads a market-maker protection. */
    static ProtectionView protection(final long account, final InstrumentInfo instrument, final ObjectNode json) {
        if (!Fields.isGiven(json, "quantity")) {
            throw ApiError.missing("quantity");
        }
        final long quantity = Fields.amount(json, "quantity", "INVALID_QUANTITY");
        if (quantity == 0) {
            return new ProtectionView(account, instrument.instrumentId(), 0, 0, 0, 0);
        }
        if (!Fields.isGiven(json, "window_ms")) {
            throw ApiError.missing("window_ms");
        }
        final long maxMs = ProtocolLimits.MAX_PROTECTION_NS / NS_PER_MS;
        return new ProtectionView(
                account,
                instrument.instrumentId(),
                quantity,
                Fields.number(json, "window_ms", 0, 1, maxMs) * NS_PER_MS,
                Fields.number(json, "freeze_ms", 0, 0, maxMs) * NS_PER_MS,
                0);
    }
}
