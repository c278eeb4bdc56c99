package io.unidatum.exchange.drills.load;

import java.util.List;
import java.util.function.IntFunction;

/**
 * Raises the request rate step by step to find the highest one that leaves enough CPU time for a process to restart.
 * Peak throughput would be a poor guide, because the exchange batches its work and saturates the CPUs long before it
 * reaches that peak.
 */
final class RateSearch {
    /**
     * The candidate rates in requests per second. The lowest is used even if it leaves no spare CPU time, because a
     * slower drill would prove little.
     */
    private static final List<Integer> RATES = List.of(50, 75, 110, 170, 250, 400, 700, 1_100);

    private static final double MAX_PROCESSOR_LOAD = 0.8;
    private static final double MIN_ANSWERED_SHARE = 0.9;
    private static final int GOOD_SECONDS = 2;
    private static final int MAX_SECONDS_PER_STEP = 5;

    /** The first step may take longer, because the newly started processes are still being JIT-compiled. */
    private static final int MAX_SECONDS_OF_FIRST_STEP = 15;

    /**
     * The measurements of one second.
     *
     * @param answered the number of requests per second that received their final response.
     * @param processorLoad the CPU load of the whole machine, from 0 to 1; negative if unknown.
     */
    record Sample(double answered, double processorLoad) {
        boolean sustains(final int rate) {
            return answered >= rate * MIN_ANSWERED_SHARE && processorLoad >= 0 && processorLoad <= MAX_PROCESSOR_LOAD;
        }
    }

    /** The chosen rate, and the last sample that was taken at it. */
    record Choice(int rate, boolean hasHeadroom, Sample sample) {
        String reason() {
            final String processors = sample.processorLoad() < 0
                    ? "processor load unknown"
                    : "processors " + Math.round(100 * sample.processorLoad()) + " % busy";
            return (hasHeadroom ? "measured: " : "the lowest rate, with little headroom: ") + processors;
        }
    }

    private RateSearch() {}

    /**
     * Chooses a rate.
     *
     * @param probe runs the load at the given rate for a second.
     */
    static Choice choose(final IntFunction<Sample> probe) {
        Choice best = tryRate(probe, RATES.get(0), MAX_SECONDS_OF_FIRST_STEP);
        if (!best.hasHeadroom()) {
            return best;
        }
        for (final int rate : RATES.subList(1, RATES.size())) {
            final Choice next = tryRate(probe, rate, MAX_SECONDS_PER_STEP);
            if (!next.hasHeadroom()) {
                break;
            }
            best = next;
        }
        return best;
    }

    private static Choice tryRate(final IntFunction<Sample> probe, final int rate, final int maxSeconds) {
        Sample sample = null;
        int goodInARow = 0;
        for (int second = 0; second < maxSeconds && goodInARow < GOOD_SECONDS; second++) {
            sample = probe.apply(rate);
            goodInARow = sample.sustains(rate) ? goodInARow + 1 : 0;
        }
        return new Choice(rate, goodInARow == GOOD_SECONDS, sample);
    }
}
