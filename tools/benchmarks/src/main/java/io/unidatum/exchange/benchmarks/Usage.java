package io.unidatum.exchange.benchmarks;

/**
 * The CPU time and wake-ups of a thread, a process or a group of them.
 *
 * @param wakeUps how often a thread was put on a core, whether it had slept or been preempted.
 */
public record Usage(double cpuMicros, double wakeUps) {
    public static final Usage NONE = new Usage(0, 0);

    public Usage plus(final Usage other) {
        return new Usage(cpuMicros + other.cpuMicros, wakeUps + other.wakeUps);
    }

    public Usage minus(final Usage other) {
        return new Usage(cpuMicros - other.cpuMicros, wakeUps - other.wakeUps);
    }

    public Usage times(final double factor) {
        return new Usage(cpuMicros * factor, wakeUps * factor);
    }
}
