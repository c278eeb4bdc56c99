package io.unidatum.exchange.runtime.verdict;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Collects the checks of a drill, each of which has passed, has failed or is unknown. Not thread safe. */
public final class Verdict {
    private static final int SHOWN = 20;

    private final List<String> checks = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private final List<String> unknowns = new ArrayList<>();
    private long lost;
    private long doubled;
    private boolean isCounted;
    private boolean lacksCount;

    /**
     * Records a check.
     *
     * @param name a statement of the expected property.
     * @param wrong the violations; empty if the check passed.
     */
    public void check(final String name, final List<String> wrong) {
        add(wrong.isEmpty() ? DrillOutcome.PASSED : DrillOutcome.FAILED, name, wrong);
        violations.addAll(wrong);
    }

    /** Records a check of one condition; {@code otherwise} is the failure message. */
    public void check(final String name, final boolean holds, final String otherwise) {
        check(name, holds ? List.of() : List.of(otherwise));
    }

    /** Records a check that could not be completed, and so has neither passed nor failed. */
    public void unknown(final String name, final String reason) {
        add(DrillOutcome.UNKNOWN, name, List.of(reason));
        unknowns.add(name + ": " + reason);
    }

    /** Adds an informational note, unless the text is empty. */
    public void note(final String text) {
        if (!text.isEmpty()) {
            checks.add("note    " + text);
        }
    }

    /** Adds to the count of lost operations. */
    public void lost(final long count) {
        lost += count;
    }

    /** Adds to the count of operations that took effect twice. */
    public void doubled(final long count) {
        doubled += count;
    }

    /** States that the drill's main load has been searched for lost and doubled operations. */
    public void counted() {
        isCounted = true;
    }

    /** States that some operations could not be searched, so that both counts stay unknown. */
    public void uncounted() {
        lacksCount = true;
    }

    public DrillOutcome outcome() {
        if (!violations.isEmpty()) {
            return DrillOutcome.FAILED;
        }
        return unknowns.isEmpty() ? DrillOutcome.PASSED : DrillOutcome.UNKNOWN;
    }

    /** Returns true if every check has passed. */
    public boolean isClean() {
        return outcome() == DrillOutcome.PASSED;
    }

    /** Returns the number of lost operations; empty unless all were searched. */
    public OptionalLong lost() {
        return ifCounted(lost);
    }

    /** Returns the number of operations that took effect twice; empty unless all were searched. */
    public OptionalLong doubled() {
        return ifCounted(doubled);
    }

    /** Returns the number of violations found; empty if there is none, but an unfinished check may hide some. */
    public OptionalLong violationCount() {
        return outcome() == DrillOutcome.UNKNOWN ? OptionalLong.empty() : OptionalLong.of(violations.size());
    }

    /** Returns one line for each violation and each unfinished check. */
    public List<String> problems() {
        return Stream.concat(violations.stream(), unknowns.stream()).toList();
    }

    @Override
    public String toString() {
        return String.join("\n", checks);
    }

    private OptionalLong ifCounted(final long count) {
        return isCounted && !lacksCount ? OptionalLong.of(count) : OptionalLong.empty();
    }

    private void add(final DrillOutcome outcome, final String name, final List<String> details) {
        checks.add("%-8s%s".formatted(outcome.label(), name));
        details.stream().limit(SHOWN).forEach(detail -> checks.add("          " + detail));
        if (details.size() > SHOWN) {
            checks.add("          and " + (details.size() - SHOWN) + " more");
        }
    }
}
