package io.unidatum.exchange.decoin.node;

/** A block producer as reported by a node. */
public record NodeValidator(String address, long stake) {
    private static final long MIN_STAKE = 1_000;
    private static final long CAPACITY_PER_STAKE = 100;

    /** Returns the maximum total amount in one of this validator's blocks, in base units, including the reward. */
    public long carries() {
        final long over = Math.max(0, stake - MIN_STAKE);
        return over > Long.MAX_VALUE / CAPACITY_PER_STAKE ? Long.MAX_VALUE : over * CAPACITY_PER_STAKE;
    }
}
