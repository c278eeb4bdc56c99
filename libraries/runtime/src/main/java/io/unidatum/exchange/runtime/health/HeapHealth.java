package io.unidatum.exchange.runtime.health;

/**
 * The {@code heap} object of a health response.
 *
 * @param liveBytes the heap in use after the last garbage collection.
 * @param neededBytes the heap that the exchange's configured capacity requires; 0 if that is unknown or irrelevant.
 * @param setting the name of the setting that sizes the heap.
 * @param problem null if the heap is large enough.
 * @param profile the capacity profile that the process was started with; may be null.
 * @param model the process's memory model, which only the launcher interprets; may be null.
 */
public record HeapHealth(
        long maxBytes,
        long liveBytes,
        long neededBytes,
        boolean starved,
        String setting,
        String problem,
        String profile,
        Object model) {
    /** Whether the given status must be lowered from UP to DEGRADED because the process is starved of heap. */
    public boolean degrades(final HealthStatus status) {
        return starved && status == HealthStatus.UP;
    }
}
