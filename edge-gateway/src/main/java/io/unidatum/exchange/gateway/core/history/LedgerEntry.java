package io.unidatum.exchange.gateway.core.history;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Amounts;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.Times;
import io.unidatum.exchange.gateway.core.view.AssetNetworks;
import java.util.Locale;

/**
 * A change of an account's total balance, with its cause.
 *
 * @param amount the signed change, in units of 10<sup>-8</sup>.
 * @param counterAccount the other account of a transfer; 0 for other kinds.
 * @param counterAccountName the name of that account, if it is a sub-account of the reader; otherwise null.
 * @param timeNs the cluster time, in ns.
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
        String counterAccountName,
        long timeNs) {
    /**
     * The cause of a balance change.
     *
     * @param idField {@code trade_id}, {@code deposit_id}, {@code withdrawal_id} or {@code transfer_id}; null for none.
     * @param symbol the market of a trade; otherwise null.
     * @param reference the readable reference of a payment; null if there is none.
     * @param label the label of an import, or the purpose of a transfer by the exchange; null if there is none.
     */
    public record Cause(String idField, String id, String symbol, String reference, String label, Payment payment) {
        /** Used for accounts that are not a party to the event, such as the fee account. */
        static final Cause UNKNOWN = new Cause(null, null, null);

        Cause(final String idField, final String id, final String symbol) {
            this(idField, id, symbol, null, null, Payment.NONE);
        }
    }

    /**
     * Where a withdrawal went, or how a deposit arrived. A field that does not apply is null.
     *
     * @param address the destination of a withdrawal, in the journal's format.
     * @param network the network of a deposit. The network of a withdrawal follows from its address.
     * @param transactionId the transaction of a deposit on that network.
     */
    public record Payment(String address, String beneficiary, String network, String transactionId) {
        static final Payment NONE = new Payment(null, null, null, null);
    }

    /** The kinds of ledger entry, declared in the order of their codes in the database. */
    public enum Kind {
        /** A purchase or sale. */
        TRADE,
        /** A trading or withdrawal fee. Rebates are positive. */
        FEE,
        /** A credited deposit. */
        DEPOSIT,
        /** An adjustment by an operator. */
        ADJUSTMENT,
        /** A completed withdrawal. */
        WITHDRAWAL,
        /** A transfer within a firm, or between a customer and one of the exchange's own accounts. */
        TRANSFER;

        /** Returns the lower-case name used in the API. */
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** Returns its code in the database. */
        int code() {
            return ordinal() + 1;
        }

        boolean occursInTrades() {
            return this == TRADE || this == FEE;
        }
    }

    public ObjectNode toJson(final AssetNetworks networks) {
        final ObjectNode json = Json.object()
                .put("sequence", sequence)
                .put("entry", entry)
                .put("asset", asset)
                .put("amount", Amounts.text(amount))
                .put("kind", kind.text());
        putIfAny(json, cause.idField(), cause.id());
        putIfAny(json, "symbol", cause.symbol());
        putIfAny(json, "reference", cause.reference());
        putIfAny(json, "label", cause.label());
        putPayment(json, cause.payment(), networks);
        if (counterAccount != 0) {
            json.put("counter_account", Long.toUnsignedString(counterAccount));
        }
        putIfAny(json, "counter_account_name", counterAccountName);
        return json.put("time", Times.text(timeNs));
    }

    private void putPayment(final ObjectNode json, final Payment payment, final AssetNetworks networks) {
        if (payment.address() == null) {
            putIfAny(json, "network", payment.network());
            putIfAny(json, "transaction_id", payment.transactionId());
            return;
        }
        final AssetNetworks.Target target = networks.target(asset, payment.address());
        json.put("address", target.address());
        putIfAny(json, "network", target.network());
        putIfAny(json, "beneficiary", payment.beneficiary());
    }

    private static void putIfAny(final ObjectNode json, final String field, final String text) {
        if (text != null) {
            json.put(field, text);
        }
    }

    LedgerEntry causedBy(final Cause known) {
        return new LedgerEntry(
                account, sequence, entry, asset, amount, kind, known, counterAccount, counterAccountName, timeNs);
    }
}
