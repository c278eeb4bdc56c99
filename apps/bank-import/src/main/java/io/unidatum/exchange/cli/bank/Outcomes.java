package io.unidatum.exchange.cli.bank;

import io.unidatum.exchange.cli.bank.statement.PaymentRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What is known so far about the payments of a file. A payment that is neither credited nor held is new.
 *
 * @param credited the lines that were credited before.
 * @param held the reason for each line that is left to the operator.
 * @param explained the ids of the deposits that rows account for.
 */
record Outcomes(Set<Long> credited, Map<Long, String> held, Set<String> explained, List<String> warnings) {
    Outcomes() {
        this(new HashSet<>(), new HashMap<>(), new HashSet<>(), new ArrayList<>());
    }

    void recognise(final PaymentRow row, final Deposit deposit) {
        credited.add(row.line());
        explained.add(deposit.id());
    }

    /** A row keeps its first reason. */
    void hold(final PaymentRow row, final String reason) {
        held.putIfAbsent(row.line(), reason);
    }

    boolean isOpen(final Deposit deposit) {
        return deposit != null && !explained.contains(deposit.id());
    }

    boolean isCredited(final PaymentRow row) {
        return credited.contains(row.line());
    }

    boolean isNew(final PaymentRow row) {
        return !isCredited(row) && !held.containsKey(row.line());
    }
}
