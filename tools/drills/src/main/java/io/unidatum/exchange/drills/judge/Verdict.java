package io.unidatum.exchange.drills.judge;

import java.util.ArrayList;
import java.util.List;

/** What a judge has found: what was checked, and what was wrong. Confined to one thread. */
public final class Verdict {
    private static final int SHOWN = 20;

    private final List<String> checks = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private long lost;
    private long doubled;

    /** Creates it: nothing checked, nothing wrong. */
    /**
     * Adds a check.
     *
     * @param name of the check, in words: what must be so.
     * @param wrong what is not so; empty if all is.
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

    /** A check of one fact, with what to say if it does not hold. */
    public void check(final String name, final boolean holds, final String otherwise) {
        check(name, holds ? List.of() : List.of(otherwise));
    }

    /**
     * Adds what should be known beside the checks.
     *
     * @param text in words; empty for nothing.
     */
    public void note(final String text) {
        if (!text.isEmpty()) {
            checks.add("note    " + text);
        }
    }

    /** Counts promises that were not kept. */
    void lost(final long count) {
        lost += count;
    }

    /** Counts what took effect twice. */
    void doubled(final long count) {
        doubled += count;
    }

    /** Whether nothing was wrong. */
    public boolean isClean() {
        return violations.isEmpty();
    }

    /** The number of promises that were not kept. */
    public long lost() {
        return lost;
    }

    /** How many things took effect twice. */
    public long doubled() {
        return doubled;
    }

    /** All that was wrong, one line each. */
    public List<String> violations() {
        return List.copyOf(violations);
    }

    @Override
    public String toString() {
        return String.join("\n", checks);
    }
}
