package io.unidatum.exchange.cli.memory;

import io.unidatum.exchange.node.service.CapacityFacts;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.Resource;
import org.agrona.BitUtil;

/**
 * The heap that a process needs, as a linear function of the exchange's capacity. Each process publishes its model in
 * its health response, so that an operator's command need not know its settings or its build.
 *
 * @param fixedBytes the memory for caches, buffers and connections, which depends only on settings.
 * @param bytesPerVolume the additional bytes per account if fees depend on trading volume.
 * @param headroomPercent the room that the garbage collector needs in addition to the live data.
 */
public record HeapModel(
        long fixedBytes, long bytesPerMarket, long bytesPerVolume, Capacity bytesPerItem, int headroomPercent) {
    static final long KIB = 1024;
    static final long MIB = 1024 * KIB;

    private static final long ROUNDING_BYTES = 32 * MIB;

    /**
     * Returns the heap size in bytes that is needed if every limit is reached at once. Current usage is used instead
     * where it exceeds a lowered limit, or if the exchange has no limits.
     */
    public long neededBytes(final CapacityFacts facts) {
        final Capacity counts = facts.isLimited() ? facts.limits().max(facts.usage()) : facts.usage();
        long liveBytes = fixedBytes + bytesPerMarket * facts.markets();
        for (final Resource resource : Resource.values()) {
            liveBytes += bytesPerItem.get(resource) * counts.get(resource);
        }
        if (facts.volumeTiers()) {
            liveBytes += bytesPerVolume * counts.accounts();
        }
        return BitUtil.align(liveBytes + liveBytes * headroomPercent / 100, ROUNDING_BYTES);
    }
}
