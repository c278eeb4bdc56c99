package io.unidatum.exchange.gateway.history;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Amounts;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.Times;
import java.util.Locale;

/**
 * A change of an account's total, with its cause.
 *
 * @param amount signed units of 10<sup>-8</sup>.
 * @param counterAccount the other account of a transfer; 0 for other kinds.
 * @param timeNs cluster time, ns.
 */
public record LedgerEntry(
        long account,
        long sequence,
        int entry,
        String asset,
        long amount,
        Kind kind,
        Cause cause,
        long counterAccount,
        long timeNs) {
    /**
     * Why a balance changed.
     *
     * @param idField {@code trade_id}, {@code deposit_id}, {@code withdrawal_id} or {@code transfer_id}; null for none.
     * @param symbol of the trade's market, null if it was none.
     * @param reason that the operator gave, null if there is none.
     */
    public record Cause(String idField, String id, String symbol, String reason) {
        /** Of accounts that have no part in it, as the one of fees. */
        static final Cause UNKNOWN = new Cause(null, null, null, null);
    }

    /** What changes a balance, by the numbers of the ledger's table. */
    public enum Kind {
        /** Bought or sold. */
        TRADE,
        /** Of a trade or a withdrawal; a rebate is above 0. */
        FEE,
        /** Came from outside. */
        DEPOSIT,
        /** Made by the operator. */
        ADJUSTMENT,
        /** Left the exchange. */
        WITHDRAWAL,
        /** Within a firm. */
        TRANSFER;

        /** The name in public texts, in lower case. */
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The entry as REST answers it. */
    public ObjectNode toJson() {
        final ObjectNode json = Json.object()
                .put("sequence", sequence)
                .put("entry", entry)
                .put("asset", asset)
                .put("amount", Amounts.text(amount))
                .put("kind", kind.text());
        if (cause.id() != null) {
            json.put(cause.idField(), cause.id());
        }
        if (cause.symbol() != null) {
            json.put("symbol", cause.symbol());
        }
        if (cause.reason() != null) {
            json.put("reason", cause.reason());
        }
        if (counterAccount != 0) {
            json.put("counter_account", Long.toUnsignedString(counterAccount));
        }
        return json.put("time", Times.text(timeNs));
    }
}
