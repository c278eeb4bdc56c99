package io.unidatum.exchange.testing.property;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.LongSupplier;

/** Makes and records the integer choices of one try, either at random or from a script that the shrinker supplies. */
public final class Choices {
    private static final int DRAWS_PER_EDGE_CASE = 20;

    private final List<Choice> made = new ArrayList<>();
    private final List<ListSpan> lists = new ArrayList<>();
    private final Random random;
    private final List<Long> script;
    private final boolean combinesEdgeCases;
    private int listDepth;

    /** A value, and the value towards which it shrinks. */
    record Choice(long value, long target) {}

    /** Locates a list: the choices of element {@code i} lie between boundaries {@code i} and {@code i + 1}. */
    record ListSpan(int sizeIndex, int minSize, List<Integer> boundaries) {
        int size() {
            return boundaries.size() - 1;
        }
    }

    private Choices(final Random random, final List<Long> script, final boolean combinesEdgeCases) {
        this.random = random;
        this.script = script;
        this.combinesEdgeCases = combinesEdgeCases;
    }

    /**
     * Creates random choices. If {@code combinesEdgeCases} is true, every number outside a list is an edge case. Such
     * combinations would rarely occur by chance.
     */
    static Choices random(final Random random, final boolean combinesEdgeCases) {
        return new Choices(random, null, combinesEdgeCases);
    }

    static Choices replaying(final List<Long> script) {
        return new Choices(null, script, false);
    }

    long uniform(final Range range) {
        return shrinkable(range, () -> range.uniform(random));
    }

    long biased(final Range range) {
        return shrinkable(range, () -> {
            final boolean isEdgeCase = (combinesEdgeCases && listDepth == 0) || isEdgeCaseDue();
            return isEdgeCase ? range.edgeCase(random) : range.anyMagnitude(random);
        });
    }

    long seed() {
        return unshrinkable(Range.ALL, () -> random.nextLong());
    }

    <T> List<T> list(final Generator<T> element, final Range sizes) {
        final ListSpan span = new ListSpan(made.size(), (int) sizes.min(), new ArrayList<>());
        lists.add(span);
        // The size is not shrunk on its own. The shrinker lowers it when it removes elements from the list.
        final long size = unshrinkable(sizes, () -> isEdgeCaseDue() ? sizes.edgeCase(random) : sizes.uniform(random));
        span.boundaries().add(made.size());

        final List<T> elements = new ArrayList<>();
        listDepth++;
        while (elements.size() < size) {
            elements.add(element.next(this));
            span.boundaries().add(made.size());
        }
        listDepth--;
        return Collections.unmodifiableList(elements);
    }

    List<Choice> made() {
        return made;
    }

    List<ListSpan> lists() {
        return lists;
    }

    /** Returns a modifiable script that repeats these choices. */
    List<Long> toScript() {
        return new ArrayList<>(made.stream().map(Choice::value).toList());
    }

    private boolean isEdgeCaseDue() {
        return random.nextInt(DRAWS_PER_EDGE_CASE) == 0;
    }

    private long shrinkable(final Range range, final LongSupplier draw) {
        final long value = next(range, draw);
        made.add(new Choice(value, range.simplest()));
        return value;
    }

    private long unshrinkable(final Range range, final LongSupplier draw) {
        final long value = next(range, draw);
        made.add(new Choice(value, value));
        return value;
    }

    private long next(final Range range, final LongSupplier draw) {
        if (script == null) {
            return draw.getAsLong();
        }
        return made.size() < script.size() ? range.clamp(script.get(made.size())) : range.simplest();
    }
}
