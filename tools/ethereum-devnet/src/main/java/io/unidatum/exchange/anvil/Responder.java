package io.unidatum.exchange.anvil;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;

/** Responds to JSON-RPC calls, as a node does. A {@link FaultyNode} calls it from several threads. */
@FunctionalInterface
public interface Responder {
    /** The code with which most nodes report errors that have no code of their own. */
    int SERVER_ERROR = -32_000;

    /** Returns a response with either a result or an error. */
    ObjectNode respond(String method, Object... parameters) throws IOException;

    static ObjectNode result(final JsonNode result) {
        return JsonNodeFactory.instance.objectNode().set("result", result);
    }

    static ObjectNode error(final int code, final String message) {
        final ObjectNode response = JsonNodeFactory.instance.objectNode();
        response.putObject("error").put("code", code).put("message", message);
        return response;
    }
}
