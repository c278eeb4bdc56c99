package io.unidatum.exchange.drills.journal;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.drills.journal.JournalEvent.Half;

/** Parses the output of {@code exchange journal dump}, whose field names follow the event schema. */
final class EventLines {
    private static final String NO_REQUEST_ID = "0".repeat(32);

    private EventLines() {}

    static JournalEvent parse(final JsonNode event) {
        final String name = event.path("event").asText();
        final long sequence = event.path("sequence").asLong();
        final JsonNode line = event.path("fields");
        final String origin = line.path("origin").path("requestId").asText();
        final String requestId = NO_REQUEST_ID.equals(origin) ? "" : origin;
        return switch (name) {
            case "AssetCreated" ->
                new JournalEvent.AssetCreated(sequence, (int) number(line, "assetId"), text(line, "name"));
            case "InstrumentCreated" ->
                new JournalEvent.InstrumentCreated(
                        sequence,
                        number(line, "instrumentId"),
                        (int) number(line, "baseAsset"),
                        (int) number(line, "quoteAsset"),
                        text(line, "symbol"));
            case "BalanceChanged" -> balance(line, sequence, requestId, number(line, "amount"));
            case "WithdrawalRequested" -> balance(line, sequence, requestId, 0);
            case "WithdrawalEnded" ->
                new JournalEvent.WithdrawalEnded(
                        sequence,
                        requestId,
                        number(line, "account"),
                        (int) number(line, "assetId"),
                        "COMPLETED".equals(text(line, "state"))
                                ? number(line, "amount") + number(line, "networkFee")
                                : 0,
                        number(line, "available"),
                        number(line, "held"),
                        number(line, "houseAvailable"),
                        number(line, "houseHeld"));
            case "OrderAccepted" ->
                new JournalEvent.Accepted(
                        sequence,
                        requestId,
                        number(line, "orderId"),
                        number(line, "account"),
                        text(line, "clientOrderId"),
                        number(line, "instrumentId"),
                        "BUY".equals(text(line, "side")),
                        number(line, "price"),
                        number(line, "quantity"),
                        number(line, "available"),
                        number(line, "held"));
            case "Trade" ->
                new JournalEvent.Traded(
                        sequence,
                        number(line, "tradeId"),
                        number(line, "instrumentId"),
                        number(line, "price"),
                        number(line, "quantity"),
                        half(line, "maker"),
                        half(line, "taker"));
            case "OrderCancelled" ->
                new JournalEvent.Cancelled(
                        sequence,
                        requestId,
                        number(line, "orderId"),
                        number(line, "account"),
                        number(line, "cancelledQuantity"),
                        "EXPIRED".equals(text(line, "status")),
                        number(line, "available"),
                        number(line, "held"));
            case "OrderAmended" ->
                new JournalEvent.Amended(
                        sequence,
                        requestId,
                        number(line, "orderId"),
                        number(line, "account"),
                        number(line, "newPrice"),
                        number(line, "newLeaves"),
                        number(line, "newQuantity"),
                        number(line, "available"),
                        number(line, "held"));
            case "OrderReduced" ->
                new JournalEvent.Reduced(
                        sequence,
                        requestId,
                        number(line, "orderId"),
                        number(line, "account"),
                        number(line, "quantity"),
                        number(line, "leaves"),
                        number(line, "available"),
                        number(line, "held"));
            case "OrderTriggered" ->
                new JournalEvent.Triggered(
                        sequence,
                        number(line, "orderId"),
                        number(line, "account"),
                        number(line, "price"),
                        number(line, "available"),
                        number(line, "held"));
            case "ConnectionChanged" ->
                "CLOSED".equals(text(line, "state"))
                        ? new JournalEvent.ConnectionClosed(
                                sequence, requestId, number(line, "account"), number(line, "connectionId"))
                        : new JournalEvent.Other(sequence, requestId, name);
            case "StateHashRecorded" -> new JournalEvent.StateHash(sequence, requestId, text(line, "stateHash"));
            default -> new JournalEvent.Other(sequence, requestId, name);
        };
    }

    private static JournalEvent balance(
            final JsonNode line, final long sequence, final String requestId, final long change) {
        return new JournalEvent.BalanceSet(
                sequence,
                requestId,
                number(line, "account"),
                (int) number(line, "assetId"),
                change,
                number(line, "available"),
                number(line, "held"));
    }

    private static Half half(final JsonNode line, final String side) {
        return new Half(
                number(line, side + "OrderId"),
                number(line, side + "Account"),
                number(line, side + "Leaves"),
                number(line, side + "Fee"),
                number(line, side + "BaseAvailable"),
                number(line, side + "BaseHeld"),
                number(line, side + "QuoteAvailable"),
                number(line, side + "QuoteHeld"));
    }

    private static long number(final JsonNode line, final String field) {
        return line.path(field).asLong();
    }

    private static String text(final JsonNode line, final String field) {
        return line.path(field).asText();
    }
}
