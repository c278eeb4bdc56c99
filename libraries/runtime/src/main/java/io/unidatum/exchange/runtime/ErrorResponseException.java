package io.unidatum.exchange.runtime;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;

/** An error response to a {@link JsonClient}, as opposed to no response at all. */
public final class ErrorResponseException extends IOException {
    private static final long serialVersionUID = 1;

    private final transient JsonNode error;

    ErrorResponseException(final String endpoint, final int status, final JsonNode error) {
        super(endpoint + " answers: " + error.path("message").asText("HTTP " + status));
        this.error = error;
    }

    public boolean hasCode(final String code) {
        return code.equals(error.path("code").asText());
    }

    /** Returns an additional field of the error, or a missing node. */
    public JsonNode detail(final String name) {
        return error.path(name);
    }
}
