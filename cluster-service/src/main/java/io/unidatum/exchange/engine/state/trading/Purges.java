package io.unidatum.exchange.engine.state.trading;

import io.unidatum.exchange.engine.base.EngineLimits;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;

/** The purges in progress, in the order in which they take turns. */
public final class Purges {
    private int threshold = EngineLimits.PURGE_THRESHOLD;
    private int sliceSize = EngineLimits.SLICE_SIZE;

    private final Queue<Purge> queue = new ArrayDeque<>();
    private final Deadlines deadlines;

    public Purges(final Deadlines deadlines) {
        this.deadlines = deadlines;
    }

    /** Tests lower this and the slice size, so that short histories have purges. */
    public int threshold() {
        return threshold;
    }

    public void threshold(final int value) {
        threshold = value;
    }

    public int sliceSize() {
        return sliceSize;
    }

    public void sliceSize(final int value) {
        sliceSize = value;
    }

    public boolean isEmpty() {
        return queue.isEmpty();
    }

    /** The purge whose turn it is. There must be one. */
    public Purge first() {
        return queue.element();
    }

    public void forEach(final Consumer<Purge> consumer) {
        queue.forEach(consumer);
    }

    /** Whether any market is closed by its purge. */
    public boolean closeAnyMarket() {
        return queue.stream().anyMatch(purge -> purge.instrument.isClosedByPurge());
    }

    /**
     * Returns an instrument's purge, which begins at the back of the queue unless it is already in progress.
     *
     * @param closesMarket whether the instrument refuses orders from now until the purge ends.
     */
    public Purge begin(final Instrument instrument, final boolean closesMarket) {
        if (instrument.purge() == null) {
            instrument.purge(new Purge(instrument), closesMarket);
            queue.add(instrument.purge());
            deadlines.scheduleExpiries(instrument);
        } else {
            instrument.purge(instrument.purge(), closesMarket);
        }
        return instrument.purge();
    }

    /** Moves the first purge to the back of the queue. */
    public void endTurn() {
        queue.add(queue.remove());
    }

    public void endFirst() {
        final Instrument instrument = queue.remove().instrument;
        instrument.purge(null, false);
        deadlines.scheduleExpiries(instrument);
    }
}
