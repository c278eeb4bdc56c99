package io.unidatum.exchange.ledger.rows;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * The fields of an administrative event as JSON. 64-bit numbers are strings, since readers may parse numbers as
 * doubles.
 */
public final class AuditDetails {

    private final String event;
    private final ObjectNode fields = JsonNodeFactory.instance.objectNode();

    public AuditDetails(final String event) {
        this.event = event;
    }

    public AuditDetails text(final String name, final String value) {
        fields.put(name, value);
        return this;
    }

    public AuditDetails number(final String name, final long value) {
        fields.put(name, value);
        return this;
    }

    public AuditDetails amount(final String name, final long value) {
        fields.put(name, Long.toString(value));
        return this;
    }

    public AuditDetails flag(final String name, final boolean value) {
        fields.put(name, value);
        return this;
    }

    String event() {
        return event;
    }

    String json() {
        return fields.toString();
    }
}
