package io.unidatum.exchange.gateway.protocol.spotapi.stream;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.protocol.spotapi.Timestamp;

/** A message shared by many clients. Its JSON is serialised lazily, once per time unit. */
public final class Message {
    private final String stream;
    private final JsonNode json;
    private String text;
    private String inMicroseconds;

    /** The JSON must not be modified afterwards. The stream name may be null. */
    public Message(final String stream, final JsonNode json) {
        this.stream = stream;
        this.json = json;
    }

    public String text(final boolean wantsMicroseconds) {
        if (wantsMicroseconds) {
            if (inMicroseconds == null) {
                inMicroseconds = Json.text(Timestamp.inMicroseconds(json.deepCopy()));
            }
            return inMicroseconds;
        }
        if (text == null) {
            text = Json.text(json);
        }
        return text;
    }

    /** Wraps the message with its stream name, for combined streams. */
    String combined(final boolean wantsMicroseconds) {
        return "{\"stream\":\"" + stream + "\",\"data\":" + text(wantsMicroseconds) + "}";
    }
}
