package io.unidatum.exchange.engine.events;

import io.unidatum.exchange.engine.base.Bytes32;
import io.unidatum.exchange.engine.base.FixedText;

/**
 * The fields of a BalanceChanged event that describe the cause of the change. Any of them may be empty.
 *
 * @param id the id under which the change was made at most once.
 * @param reason the operator's reason, for the audit trail.
 * @param reference for the customer's statements.
 * @param label the kind of a deposit.
 */
public record BalanceNote(Bytes32 id, FixedText reason, String reference, String label) {
    public static final BalanceNote NONE = new BalanceNote(Bytes32.ZERO, FixedText.EMPTY, "", "");

    /** Whether the event needs the fields of schema version 8. */
    boolean hasTexts() {
        return !reference.isEmpty() || !label.isEmpty();
    }

    BalanceNote withoutId() {
        return id.equals(Bytes32.ZERO) ? this : new BalanceNote(Bytes32.ZERO, reason, reference, label);
    }
}
