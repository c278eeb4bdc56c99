package io.unidatum.exchange.drills.load;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The market makers of a drill: one that numbers its commands, and one that relies on request ids. Not thread safe. */
public final class Makers implements AutoCloseable {
    private static final long NUMBERING_ACCOUNT = 1_086;
    private static final long PLAIN_ACCOUNT = 1_087;

    private final List<Maker> makers = new ArrayList<>();

    /** Starts the makers, if the load uses the binary port. */
    public Makers(final RunningExchange exchange, final LoadSettings settings) {
        if (settings.binary()) {
            makers.add(new Maker(exchange, NUMBERING_ACCOUNT, true, settings.seed()));
            makers.add(new Maker(exchange, PLAIN_ACCOUNT, false, settings.seed()));
        }
    }

    /** Tells the makers to withdraw their quotes for the last time. */
    public void stop() {
        makers.forEach(Maker::stop);
    }

    /** Waits until each maker has done so, and returns their records. */
    public List<MakerRecord> finish(final Duration timeout) {
        return makers.stream().map(maker -> maker.finish(timeout)).toList();
    }

    @Override
    public void close() {
        makers.forEach(Maker::abort);
    }
}
