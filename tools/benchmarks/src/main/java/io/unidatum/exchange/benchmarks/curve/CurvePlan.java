package io.unidatum.exchange.benchmarks.curve;

import io.unidatum.exchange.benchmarks.Schedule;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.path.Limits;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The timing of the curve benchmark, from its settings.
 *
 * @param givenRate the sustainable load in orders per second; 0 if it is to be measured.
 */
record CurvePlan(
        List<Protocol> protocols,
        long warmUpNs,
        long durationNs,
        long loadNs,
        long onsetNs,
        int restTurns,
        long givenRate) {
    /** Sending less often leaves more of the shared cores to the exchange, and is negligible in overload's latency. */
    static final long OVERLOAD_TICK_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long MAX_DELAY_NS = TimeUnit.SECONDS.toNanos(10);

    static CurvePlan of(final Settings settings) {
        return new CurvePlan(
                // REST is last because it takes longest to warm up, and the protocols share most of an order's path.
                settings.parts(List.of(Protocol.BINARY, Protocol.REST)),
                TimeUnit.SECONDS.toNanos(settings.number("WARMUP_S", 66, 0)),
                TimeUnit.SECONDS.toNanos(settings.number("DURATION_S", 4, 1)),
                Limits.loadNs(settings),
                TimeUnit.SECONDS.toNanos(settings.number("ONSET_S", 5, 0)),
                settings.count("TURNS", 5, 1),
                settings.number("RATE", 0, 1));
    }

    /** Half of a protocol's warm-up precedes all measurements, and half precedes its own. */
    long halfWarmUpNs(final Protocol protocol) {
        return (protocol == Protocol.REST ? warmUpNs : warmUpNs / 3) / 2;
    }

    Schedule schedule(final Protocol protocol, final int percent, final long intervalNs) {
        final long leadInNs = leadInNs(protocol, percent);
        final long tickNs = percent > 100 ? OVERLOAD_TICK_NS : TICK_NS;
        return new Schedule(
                Schedule.Spacing.EVEN, intervalNs, leadInNs + timedNs(percent), tickNs, leadInNs, MAX_DELAY_NS);
    }

    private long timedNs(final int percent) {
        return percent >= OverloadVerdict.PERCENT ? loadNs : durationNs;
    }

    /**
     * Overload of REST is timed only after a longer lead-in, because the gateway first queues the excess like a burst.
     */
    private long leadInNs(final Protocol protocol, final int percent) {
        return percent > 100 && protocol == Protocol.REST ? onsetFactor(percent) * onsetNs : durationNs / 8;
    }

    private static int onsetFactor(final int percent) {
        return percent >= OverloadVerdict.PERCENT ? 2 : 1;
    }
}
