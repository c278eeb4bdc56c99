package io.unidatum.exchange.cli.bank.plan;

import io.unidatum.exchange.cli.bank.statement.PaymentRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What is known so far about the payments of a file. A payment that is neither credited nor held is new. */
final class Outcomes {
    private final Set<Long> credited = new HashSet<>();
    private final Map<Long, String> held = new HashMap<>();

    /** The ids of the deposits that rows account for. */
    private final Set<String> explained = new HashSet<>();

    private final List<String> warnings = new ArrayList<>();

    /** Records that a row was credited before, as a deposit. */
    void recognise(final PaymentRow row, final Deposit deposit) {
        credited.add(row.line());
        explain(deposit);
    }

    /** Leaves a row to the operator. A row keeps its first reason. */
    void hold(final PaymentRow row, final String reason) {
        held.putIfAbsent(row.line(), reason);
    }

    void explain(final Deposit deposit) {
        explained.add(deposit.id());
    }

    boolean isExplained(final Deposit deposit) {
        return explained.contains(deposit.id());
    }

    boolean isCredited(final PaymentRow row) {
        return credited.contains(row.line());
    }

    boolean isNew(final PaymentRow row) {
        return !isCredited(row) && !held.containsKey(row.line());
    }

    String reason(final PaymentRow row) {
        return held.get(row.line());
    }

    /** Returns the facts about the file that the operator should look at. None of them is about a new row. */
    List<String> warnings() {
        return warnings;
    }
}
