package io.unidatum.exchange.benchmarks.ledger;

import io.unidatum.exchange.benchmarks.engine.JournalVenue;
import io.unidatum.exchange.benchmarks.engine.Traffic;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/** A flow's journal. It is generated while no clock runs, and then shown to the adapter one tick at a time. */
final class GeneratedJournal {
    static final int TICKS_PER_SECOND = 200;
    static final long TICK_NS = TimeUnit.SECONDS.toNanos(1) / TICKS_PER_SECOND;

    private final FrameStore frames = new FrameStore(false);
    private final Deque<Tick> hidden = new ArrayDeque<>();
    private final TraderFlow flow;
    private final JournalVenue venue;
    private final int rate;
    private long ticks;
    private Tick shown;

    /** Opens an exchange whose traders send {@code rate} orders in each second of cluster time. */
    GeneratedJournal(final TraderFlow flow, final int rate, final Traffic traffic, final long seed) {
        this.flow = flow;
        this.rate = rate;
        venue = new JournalVenue(frames, flow.accounts(), flow.markets(), traffic, seed);
        show(totals());
    }

    FrameStore frames() {
        return frames;
    }

    /** The totals of what the adapter can read. */
    Tick shown() {
        return shown;
    }

    /** Generates until at least this many ticks are hidden. */
    void prepareTicks(final long count) {
        while (hidden.size() < count) {
            generateTick();
        }
    }

    /** Generates until at least this many commands are hidden. */
    void prepareCommands(final long count) {
        while (venue.commands() - shown.commands() < count) {
            generateTick();
        }
    }

    /** Generates until the journal holds at least this many orders in all. */
    void prepareOrders(final long total) {
        while (venue.orders() < total) {
            generateTick();
        }
    }

    /** Generates a tick of one order. */
    void prepareLoneOrder() {
        generate(1);
    }

    boolean hasHidden() {
        return !hidden.isEmpty();
    }

    void showNext() {
        show(hidden.remove());
    }

    void showAll() {
        while (hasHidden()) {
            showNext();
        }
    }

    private void generateTick() {
        generate((ticks + 1) * rate / TICKS_PER_SECOND - ticks * rate / TICKS_PER_SECOND);
        ticks++;
    }

    private void generate(final long orders) {
        for (long i = 0; i < orders; i++) {
            flow.next(venue);
        }
        venue.advance(TICK_NS);
        hidden.add(totals());
    }

    private Tick totals() {
        return new Tick(frames.frames(), venue.lastSequence(), venue.commands(), venue.orders(), venue.trades());
    }

    private void show(final Tick tick) {
        shown = tick;
        frames.show(tick.frames());
    }
}
