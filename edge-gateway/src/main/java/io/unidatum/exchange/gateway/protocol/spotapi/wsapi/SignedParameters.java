package io.unidatum.exchange.gateway.protocol.spotapi.wsapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.protocol.spotapi.Parameters;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Builds the signed text of a request: all parameters except the signature, sorted by name. Stateless. */
final class SignedParameters {
    private SignedParameters() {}

    /** Returns the texts that a client may have signed: with raw values and, if different, with URL-encoded values. */
    static List<String> texts(final ObjectNode parameters) {
        final Map<String, String> sorted = new TreeMap<>();
        parameters.properties().forEach(field -> {
            if (!field.getKey().equals("signature")) {
                sorted.put(field.getKey(), Parameters.textOf(field.getValue()));
            }
        });
        final StringBuilder plain = new StringBuilder();
        final StringBuilder encoded = new StringBuilder();
        sorted.forEach((name, value) -> {
            final String separator = plain.isEmpty() ? "" : "&";
            plain.append(separator).append(name).append('=').append(value);
            encoded.append(separator).append(name).append('=').append(URLEncoder.encode(value, StandardCharsets.UTF_8));
        });
        return plain.compareTo(encoded) == 0
                ? List.of(plain.toString())
                : List.of(plain.toString(), encoded.toString());
    }
}
