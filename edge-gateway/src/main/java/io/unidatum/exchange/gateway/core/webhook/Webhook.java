package io.unidatum.exchange.gateway.core.webhook;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.Times;
import io.unidatum.exchange.gateway.core.account.AccountChange;
import io.unidatum.exchange.gateway.core.history.OrderRows;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/** A row of {@code webhooks.endpoint}, whose comments explain the columns. */
record Webhook(
        long id,
        long account,
        String requestId,
        long apiKeyId,
        int keyGeneration,
        String url,
        List<String> events,
        long position,
        long firstTrade,
        String testId,
        long lease) {
    static Webhook of(final ResultSet row) throws SQLException {
        return new Webhook(
                row.getLong("webhook_id"),
                row.getLong("account_id"),
                row.getString("request_id"),
                row.getLong("api_key_id"),
                row.getInt("key_generation"),
                row.getString("url"),
                List.of((String[]) row.getArray("events").getArray()),
                row.getLong("position"),
                row.getLong("first_trade"),
                row.getString("test_id"),
                row.getLong("lease"));
    }

    /** Renders a row for the customer API. */
    static ObjectNode toJson(final ResultSet row) throws SQLException {
        final Webhook webhook = of(row);
        final String status = row.getString("status");
        final int failures = row.getInt("failures");
        return Json.object()
                .put("webhook_id", Long.toString(webhook.id))
                .put("url", webhook.url)
                .<ObjectNode>set("events", Json.array(webhook.events, TextNode::valueOf))
                .put("status", status)
                .put("api_key_id", webhook.apiKeyId == 0 ? null : Long.toUnsignedString(webhook.apiKeyId))
                .put("next_sequence", AccountChange.sequenceBefore(webhook.position) + 1)
                .put("failures", failures)
                .put("last_error", row.getString("last_error"))
                .put("last_error_at", time(row, "failed_at"))
                .put("last_delivered_at", time(row, "delivered_at"))
                .put("next_attempt_at", failures > 0 && status.equals("active") ? time(row, "due_at") : null)
                .put("created_at", time(row, "created_at"));
    }

    private static String time(final ResultSet row, final String column) throws SQLException {
        final long timeNs = OrderRows.epochNs(row, column);
        return timeNs == 0 ? null : Times.text(timeNs);
    }
}
