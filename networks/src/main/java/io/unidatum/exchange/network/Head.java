package io.unidatum.exchange.network;

/**
 * How far a chain is.
 *
 * @param height of its newest block.
 * @param finalHeight of its newest block that the network itself will never take back; -1 if nobody asks for it.
 * @param timeS when the newest block was made, seconds since 1970.
 */
public record Head(long height, String hash, long finalHeight, long timeS) {
    /** What several nodes agree on. */
    public Head and(final Head other) {
        return new Head(
                Math.min(height, other.height),
                height <= other.height ? hash : other.hash,
                Math.min(finalHeight, other.finalHeight),
                Math.min(timeS, other.timeS));
    }
}
