package io.unidatum.exchange.testing.property;

import io.unidatum.exchange.testing.property.Choices.Choice;
import io.unidatum.exchange.testing.property.Choices.ListSpan;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** Simplifies a counterexample by removing list elements and lowering numbers for as long as the property fails. */
final class Shrinker {
    private final ThrowingConsumer<Inputs> property;
    private final long deadlineNs;
    private Counterexample simplest;

    Shrinker(final ThrowingConsumer<Inputs> property, final Counterexample original, final Duration timeLimit) {
        this.property = property;
        this.simplest = original;
        this.deadlineNs = System.nanoTime() + timeLimit.toNanos();
    }

    Counterexample shrink() {
        Counterexample previous;
        do {
            previous = simplest;
            for (int list = 0; list < choices().lists().size(); list++) {
                removeElements(list);
            }
            for (int index = 0; index < choices().made().size() && hasTime(); index++) {
                lower(index);
            }
        } while (simplest != previous);
        return simplest;
    }

    /**
     * Tries to remove ranges of elements from a list, longest first. It starts at the end of the list, because later
     * steps of a history depend on earlier ones.
     */
    private void removeElements(final int list) {
        for (int length = choices().lists().get(list).size(); length > 0; length /= 2) {
            for (int end = choices().lists().get(list).size(); end > 0 && hasTime(); end -= length) {
                tryWithout(choices().lists().get(list), Math.max(0, end - length), end);
            }
        }
    }

    private void tryWithout(final ListSpan list, final int from, final int to) {
        final long size = list.size() - (to - from);
        if (size >= list.minSize()) {
            final List<Long> script = choices().toScript();
            script.subList(list.boundaries().get(from), list.boundaries().get(to))
                    .clear();
            script.set(list.sizeIndex(), size);
            stillFails(script, list.sizeIndex());
        }
    }

    /** Bisects the interval between a number and its target. They never have opposite signs, so nothing overflows. */
    private void lower(final int index) {
        final Choice choice = choices().made().get(index);
        long failing = choice.value();
        long passing = choice.target();
        if (failing == passing || failsWith(index, passing)) {
            return;
        }
        while ((failing - passing) / 2 != 0 && hasTime()) {
            final long middle = passing + (failing - passing) / 2;
            if (failsWith(index, middle)) {
                failing = middle;
            } else {
                passing = middle;
            }
        }
    }

    private boolean failsWith(final int index, final long value) {
        final List<Long> script = choices().toScript();
        script.set(index, value);
        return stillFails(script, index);
    }

    /**
     * Replays a script, and keeps it as the simplest counterexample if the property still fails. An error of a
     * different type, or one thrown before the changed choice is drawn, has a different cause and is ignored.
     */
    private boolean stillFails(final List<Long> script, final int changedIndex) {
        final Optional<Counterexample> result = Counterexample.attempt(property, Choices.replaying(script))
                .filter(found -> found.error().getClass() == simplest.error().getClass())
                .filter(found -> found.inputs().choices().made().size() > changedIndex);
        result.ifPresent(found -> simplest = found);
        return result.isPresent();
    }

    private Choices choices() {
        return simplest.inputs().choices();
    }

    private boolean hasTime() {
        return System.nanoTime() - deadlineNs < 0;
    }
}
