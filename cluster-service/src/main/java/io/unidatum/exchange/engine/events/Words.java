package io.unidatum.exchange.engine.events;

/** Assembles the little-endian words of an event from fields that are shorter than a word, or straddle two. */
final class Words {
    private Words() {}

    /** A field that begins at a byte of a word. Whatever does not fit is left to the {@link #rest}. */
    static long at(final int firstByte, final long field) {
        return field << firstByte * Byte.SIZE;
    }

    /** The part of an eight-byte field that continues in the next word, given the byte at which it began. */
    static long rest(final int firstByte, final long field) {
        return field >>> Long.SIZE - firstByte * Byte.SIZE;
    }

    static long unsigned(final int field) {
        return Integer.toUnsignedLong(field);
    }
}
