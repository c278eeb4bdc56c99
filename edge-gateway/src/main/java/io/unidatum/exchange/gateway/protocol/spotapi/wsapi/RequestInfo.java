package io.unidatum.exchange.gateway.protocol.spotapi.wsapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.protocol.spotapi.Rules;

/** The request details needed to build a response. {@code traderId} is the account charged for an order, or 0. */
record RequestInfo(JsonNode id, boolean wantsLimits, long traderId) {
    RequestInfo by(final long account) {
        return new RequestInfo(id, wantsLimits, account);
    }

    ObjectNode response(final int status) {
        final ObjectNode json = Json.object();
        json.set("id", id);
        return json.put("status", status);
    }

    /** Adds the rate limits that applied to the request. Only orders are limited. */
    void putLimits(final ObjectNode response, final Core core) {
        if (!wantsLimits) {
            return;
        }
        final ArrayNode limits = response.putArray("rateLimits");
        if (traderId != 0) {
            limits.add(Rules.ordersSent(core, traderId));
        }
    }
}
