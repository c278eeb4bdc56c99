package io.unidatum.exchange.book;

/**
 * A node of {@link PriceTrie}: its children, a bitmap of them, and its place in its parent. A dense node has a slot for
 * every possible child. A packed node stores its few children side by side, which makes scattered prices cheap.
 */
abstract class TrieNode {
    private static final int MIN_PACKED = 2;
    private static final int MAX_PACKED = 8;

    long bitmap;
    TrieBranch parent;
    int indexInParent;

    private final boolean staysDense;
    private Object[] slots;

    TrieNode(final boolean staysDense) {
        this.staysDense = staysDense;
        slots = new Object[staysDense ? PriceTrie.FAN_OUT : MIN_PACKED];
    }

    /** Returns the child at an index, or null. */
    final Object get(final int index) {
        if (isDense()) {
            return slots[index];
        }
        return (bitmap >>> index & 1) == 0 ? null : slots[Long.bitCount(below(index))];
    }

    /** Adds a child at a free index. */
    final void add(final int index, final Object child) {
        if (isDense()) {
            slots[index] = child;
        } else {
            addPacked(index, child);
        }
        bitmap |= 1L << index;
    }

    /** Removes a child that is present. */
    final void remove(final int index) {
        bitmap &= ~(1L << index);
        if (!isDense()) {
            removePacked(index);
            return;
        }
        slots[index] = null;
        if (!staysDense && Long.bitCount(bitmap) <= MAX_PACKED / 2) {
            resize(MAX_PACKED);
        }
    }

    final boolean isDense() {
        return slots.length == PriceTrie.FAN_OUT;
    }

    /** Returns the bitmap of occupied slots after the given index. */
    final long above(final int index) {
        // Two shifts: a shift by 64 would be a shift by 0.
        return bitmap & ((-1L << index) << 1);
    }

    /** Returns the bitmap of occupied slots before the given index. */
    final long below(final int index) {
        return bitmap & ((1L << index) - 1);
    }

    private void addPacked(final int index, final Object child) {
        final int count = Long.bitCount(bitmap);
        if (count == MAX_PACKED) {
            resize(PriceTrie.FAN_OUT);
            slots[index] = child;
            return;
        }
        if (count == slots.length) {
            resize(MAX_PACKED);
        }
        final int place = Long.bitCount(below(index));
        System.arraycopy(slots, place, slots, place + 1, count - place);
        slots[place] = child;
    }

    private void removePacked(final int index) {
        final int remaining = Long.bitCount(bitmap);
        final int place = Long.bitCount(below(index));
        System.arraycopy(slots, place + 1, slots, place, remaining - place);
        slots[remaining] = null;
    }

    private void resize(final int length) {
        final Object[] resized = new Object[length];
        for (long rest = bitmap; rest != 0; rest &= rest - 1) {
            final int index = Long.numberOfTrailingZeros(rest);
            resized[length == PriceTrie.FAN_OUT ? index : Long.bitCount(below(index))] = get(index);
        }
        slots = resized;
    }
}
