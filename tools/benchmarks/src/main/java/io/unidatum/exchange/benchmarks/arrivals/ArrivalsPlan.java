package io.unidatum.exchange.benchmarks.arrivals;

import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.path.Limits;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * The settings of the arrivals benchmark.
 *
 * @param rates orders a second, in descending order.
 * @param durationNs the length of each load, and of the time at rest.
 */
record ArrivalsPlan(List<Protocol> protocols, List<Integer> rates, long warmUpNs, long durationNs) {
    /** A light load leaves most connections idle, and the gateway closes those after 75 s. */
    private static final long MAX_DURATION_S = 60;

    /** One measured load. */
    record Step(Protocol protocol, int rate) {
        /** Returns a name such as {@code binary_100}. */
        String name() {
            return protocol.name().toLowerCase(Locale.ROOT) + "_" + rate;
        }
    }

    /**
     * Reads the settings.
     *
     * @throws IllegalArgumentException if one is invalid.
     */
    static ArrivalsPlan of(final Settings settings) {
        final List<String> rates = settings.words("RATES", "100,2000,5000");
        if (rates.isEmpty() || !rates.stream().allMatch(rate -> rate.matches("[1-9][0-9]{0,4}"))) {
            throw new IllegalArgumentException("RATES must be orders per second from 1 to 99999, separated by commas");
        }
        final long seconds = settings.number("DURATION_S", Limits.LOAD_S, 1);
        if (seconds > MAX_DURATION_S) {
            throw new IllegalArgumentException("DURATION_S=" + seconds + " must be at most " + MAX_DURATION_S);
        }
        return new ArrivalsPlan(
                settings.parts(List.of(Protocol.values())).stream().distinct().toList(),
                rates.stream()
                        .map(Integer::valueOf)
                        .distinct()
                        .sorted(Comparator.reverseOrder())
                        .toList(),
                TimeUnit.SECONDS.toNanos(settings.number("WARMUP_S", 30, 0)),
                TimeUnit.SECONDS.toNanos(seconds));
    }

    /**
     * Returns the loads, the lightest last. Leftover work of the JIT compilers and of PostgreSQL would distort the
     * lightest load's cost per order most. That load then also runs just before the measurement at rest, which is
     * subtracted from it.
     */
    List<Step> steps() {
        return rates.stream()
                .flatMap(rate -> protocols.stream().map(protocol -> new Step(protocol, rate)))
                .toList();
    }

    /** REST has much more code to compile. */
    long warmUpNs(final Protocol protocol) {
        return protocol == Protocol.REST ? 2 * warmUpNs : warmUpNs;
    }
}
