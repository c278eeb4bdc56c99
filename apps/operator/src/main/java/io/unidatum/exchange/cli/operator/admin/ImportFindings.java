package io.unidatum.exchange.cli.operator.admin;

import io.unidatum.exchange.cli.operator.payments.PaymentRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The results of a check of a file's new payments.
 *
 * @param held the reason for each line that is left to the operator instead of being credited.
 */
record ImportFindings(Map<Long, String> held, List<String> warnings) {
    ImportFindings() {
        this(new HashMap<>(), new ArrayList<>());
    }

    boolean holds(final PaymentRow row) {
        return held.containsKey(row.line());
    }

    void warn(final PaymentRow row, final String text) {
        warnings.add("line " + row.line() + ": " + text);
    }
}
