package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.runtime.settings.EndpointList;
import java.util.List;

/** The host:port addresses of a component's instances, or the word {@code none} for an exchange without it. */
public record OptionalEndpoints(List<String> all) {
    public static final String NONE = "none";

    static final String ALLOWED = "HOST:PORT, or several, separated by commas, or none";

    /** Parses a setting's value. */
    public static OptionalEndpoints of(final String text) {
        return new OptionalEndpoints(
                NONE.equals(text) ? List.of() : EndpointList.of(text).all());
    }

    @Override
    public String toString() {
        return all.isEmpty() ? NONE : String.join(",", all);
    }
}
