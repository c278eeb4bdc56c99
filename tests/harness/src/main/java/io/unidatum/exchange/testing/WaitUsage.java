package io.unidatum.exchange.testing;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The largest share of its time limit that a wait has used in this process. A wait that comes close to its limit will
 * fail on a slower machine. Thread safe.
 */
final class WaitUsage {
    private static final List<String> WAITING_CODE =
            List.of(WaitUsage.class.getName(), Deadline.class.getName(), AwaitilityDefaults.class.getName());
    private static final Map<String, WaitUsage> ALL = new ConcurrentHashMap<>();

    private final String place;
    private long percent = -1;
    private Duration limit = Duration.ZERO;

    private WaitUsage(final String place) {
        this.place = place;
    }

    static WaitUsage of(final String place) {
        return ALL.computeIfAbsent(place, WaitUsage::new);
    }

    /** Identifies a wait by the line that starts it. Many waits are in fixtures, so the test class counts too. */
    static WaitUsage ofCaller() {
        final String line = StackWalker.getInstance()
                .walk(frames -> frames.filter(frame -> !isWaitingCode(frame.getClassName()))
                        .findFirst()
                        .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
                        .orElseThrow());
        return of(line + " in " + ThreadOwner.current().className());
    }

    static Collection<WaitUsage> all() {
        return ALL.values();
    }

    synchronized void record(final Duration used, final Duration allowed) {
        final long usedPercent = 100 * used.toMillis() / Math.max(1, allowed.toMillis());
        if (usedPercent > percent) {
            percent = usedPercent;
            limit = allowed;
        }
    }

    synchronized long percent() {
        return Math.max(0, percent);
    }

    /** Returns the limit and the place, or only the place if the condition held before the limit was consulted. */
    synchronized String description() {
        return percent < 0 ? place : place + ", limit " + limit.toMillis() + " ms";
    }

    private static boolean isWaitingCode(final String className) {
        return className.startsWith("org.awaitility.")
                || WAITING_CODE.contains(className.split("\\$")[0]);
    }
}
