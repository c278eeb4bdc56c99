package io.unidatum.exchange.drills.judge;

import java.util.ArrayList;
import java.util.List;

/** Collects the checks of a drill and their violations. Not thread safe. */
public final class Verdict {
    private static final int SHOWN = 20;

    private final List<String> checks = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private long lost;
    private long doubled;

    /**
     * Records a check.
     *
     * @param name a statement of the expected property.
     * @param wrong the violations; empty if the check passed.
     */
    public void check(final String name, final List<String> wrong) {
        checks.add((wrong.isEmpty() ? "ok      " : "FAILED  ") + name);
        for (int i = 0; i < Math.min(SHOWN, wrong.size()); i++) {
            checks.add("          " + wrong.get(i));
        }
        if (wrong.size() > SHOWN) {
            checks.add("          and " + (wrong.size() - SHOWN) + " more");
        }
        violations.addAll(wrong);
    }

    /** Records a check of one condition; {@code otherwise} is the failure message. */
    public void check(final String name, final boolean holds, final String otherwise) {
        check(name, holds ? List.of() : List.of(otherwise));
    }

    /** Adds an informational note, unless the text is empty. */
    public void note(final String text) {
        if (!text.isEmpty()) {
            checks.add("note    " + text);
        }
    }

    /** Adds to the count of lost operations. */
    void lost(final long count) {
        lost += count;
    }

    /** Adds to the count of operations that took effect twice. */
    void doubled(final long count) {
        doubled += count;
    }

    /** Returns true if there are no violations. */
    public boolean isClean() {
        return violations.isEmpty();
    }

    /** Returns the number of lost operations. */
    public long lost() {
        return lost;
    }

    /** Returns the number of operations that took effect twice. */
    public long doubled() {
        return doubled;
    }

    /** Returns one line per violation. */
    public List<String> violations() {
        return List.copyOf(violations);
    }

    @Override
    public String toString() {
        return String.join("\n", checks);
    }
}
