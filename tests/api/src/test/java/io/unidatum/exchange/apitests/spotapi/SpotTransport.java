package io.unidatum.exchange.apitests.spotapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.gateway.EdgeGateway;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The two ways to send a request of the spot API. Each returns the result, or the error with its code. */
enum SpotTransport {
    REST {
        @Override
        JsonNode send(final EdgeGateway gateway, final SpotOperation operation, final Map<String, String> parameters) {
            final Map<String, String> query = new TreeMap<>(parameters);
            final String apiKey = query.remove("apiKey");
            final RestClient open = new RestClient(gateway.restPort());
            final RestClient rest = apiKey == null ? open : open.with("X-MBX-APIKEY", apiKey);
            final String path = "/api/v3/" + operation.path() + "?" + text(signed(query, apiKey));
            return rest.send(operation.verb(), path, null).json();
        }
    },
    WEB_SOCKET {
        @Override
        JsonNode send(final EdgeGateway gateway, final SpotOperation operation, final Map<String, String> parameters) {
            try (WsClient client = connect(gateway)) {
                return call(client, operation.method(), signed(parameters, parameters.get("apiKey")));
            }
        }
    };

    /** Signs the request if it has an apiKey and no signature. */
    abstract JsonNode send(EdgeGateway gateway, SpotOperation operation, Map<String, String> parameters);

    static WsClient connect(final EdgeGateway gateway) {
        return WsClient.connect(gateway.webSocketPort(), "/ws-api/v3");
    }

    static JsonNode call(final WsClient client, final String method, final Object parameters) {
        final ObjectNode request =
                RestClient.JSON.createObjectNode().put("id", 1).put("method", method);
        client.send(
                request.set("params", RestClient.JSON.valueToTree(parameters)).toString());
        final JsonNode response = client.next(message -> message.has("id"));
        return response.has("error") ? response.get("error") : response.get("result");
    }

    static Map<String, String> signed(final Map<String, String> parameters, final String apiKey) {
        final Map<String, String> sorted = new TreeMap<>(parameters);
        if (apiKey != null) {
            sorted.putIfAbsent("timestamp", Long.toString(System.currentTimeMillis()));
            sorted.putIfAbsent("signature", SpotApiClient.signature(Long.parseLong(apiKey), text(sorted)));
        }
        return sorted;
    }

    private static String text(final Map<String, String> parameters) {
        return parameters.entrySet().stream().map(Object::toString).collect(Collectors.joining("&"));
    }
}
