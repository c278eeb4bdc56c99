package io.unidatum.exchange.decoin.gate;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.decoin.node.GateCode;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** A response to the gate's client. {@code code} is null if the response is the node's. */
record GateResponse(int status, GateCode code, String contentType, byte[] body) {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final String JSON = "application/json";

    static GateResponse own(final GateCode code, final String message) {
        return new GateResponse(
                code.status(), code, JSON, json(Map.of("error", Map.of("code", code.name(), "message", message))));
    }

    /** Builds the equivalent of the node's success response, for a transfer that it already has. */
    static GateResponse accepted(final String id) {
        return new GateResponse(
                200,
                null,
                JSON,
                json(Map.of(
                        "success",
                        true,
                        "message",
                        "posted before",
                        "data",
                        Map.of("transaction_id", id, "status", "pending"))));
    }

    static GateResponse ofNode(final int status, final String contentType, final byte[] body) {
        return new GateResponse(status, null, contentType, body);
    }

    static GateResponse refused(final GateRecords.Posted posted) {
        return ofNode(posted.status(), JSON, posted.response().getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] json(final Map<String, ?> members) {
        try {
            return MAPPER.writeValueAsBytes(members);
        } catch (final JsonProcessingException ex) {
            throw new IllegalStateException(ex);
        }
    }
}
