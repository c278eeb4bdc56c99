package io.unidatum.exchange.network;

/**
 * The chain tip.
 *
 * @param height the height of the latest block.
 * @param finalHeight the height of the latest finalized block; -1 if no asset requires finality.
 * @param timeS the latest block's timestamp, in epoch seconds.
 */
public record Head(long height, String hash, long finalHeight, long timeS) {
    /** Combines the tips of two nodes by taking the lower heights and the earlier time. */
    public Head and(final Head other) {
        return new Head(
                Math.min(height, other.height),
                height <= other.height ? hash : other.hash,
                Math.min(finalHeight, other.finalHeight),
                Math.min(timeS, other.timeS));
    }
}
